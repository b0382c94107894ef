"""The queue of outgoing mails.

A mail is queued in the same transaction as the change that causes it, so requests never wait for
the mail server.
"""

from collections.abc import Callable
from datetime import datetime, timedelta
from functools import partial

from django.conf import settings
from django.db.models import Exists, Q, QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.mail import broadcast, digest, dropped, pacing, texts
from accounts.mail.delivery import Outcome
from accounts.mail.membership_texts import ADMIN_ADDED, ADMIN_REMOVED, DATA_LINK
from accounts.mail.quotas import QuotaExceeded
from accounts.models import (
    BroadcastTurn,
    DroppedMails,
    LastUnreadMail,
    QueuedMail,
    ResetRequest,
    User,
)
from accounts.selectors.auth.identities import find_expired_ids
from accounts.selectors.former_emails import find_reclaimable
from common import lifecycle
from common.database.transactions import atomic, prune
from common.errors import TooMany
from common.http.throttling import count_ip_address, count_owner
from common.tokens.export_links import make_export_link
from common.tokens.unsubscribe_links import make_unsubscribe_url
from messaging import periodic
from messaging.watches import Now

# A mail that could not be sent for this long is dropped.
MAIL_RETENTION = timedelta(days=3)
_MIN_RETRY_DELAY, _MAX_RETRY_DELAY = timedelta(minutes=1), timedelta(minutes=30)
# The lease lasts longer than any delivery. If a relay is killed while it sends a mail, the mail is
# retried when the lease expires.
_LEASE_DURATION = timedelta(
    seconds=settings.EMAIL_CONFIRMATION_SECONDS + 20 * settings.EMAIL_TIMEOUT_SECONDS
)
_BATCH_SIZE = 100
# It is longer than `pacing.QUOTA_PAUSE`, so that one mail that is always refused blocks no others.
_QUOTA_RETRY_DELAY = timedelta(hours=1)

# These kinds of mail wait for a turn, and are composed only then.
_PREPARERS = dict.fromkeys(broadcast.KINDS, broadcast.prepare) | {digest.KIND: digest.prepare}

# The kind of mail, by whether mentions and whether direct messages are unread.
UNREAD_KINDS = {
    (True, False): "unread_mentions",
    (False, True): "unread_messages",
    (True, True): "unread_both",
}
_UNREAD_LIFETIME = timedelta(hours=1)
# The notifications service waits an hour between mails. This limit holds even if it is killed after
# each call. It is shorter, because the clocks of two hosts may differ.
_MIN_UNREAD_PAUSE = timedelta(minutes=55)
# These mails invite their reader to use the account, so a member who has left does not get them.
_MEMBERS_KINDS = {
    *("registered", "corrected", "confirm", "approved", "approved_verified", "unlinked"),
    *UNREAD_KINDS.values(),
}
# The texts that replace these mails if the mailbox can take the account back.
_RECLAIMING_KINDS = {"changed": "reclaimable", "two_factor_on": "factor_reclaimable"}


def check_mail_rate(*, email: str, username: str, ip_address: str | None) -> None:
    """Raises `TooMany` if the client, the account or the recipient has had too many mails.

    Without `ip_address`, the client is not counted.
    """
    for count, scope, owner in (
        (count_ip_address, "confirm", ip_address),
        (count_owner, "confirm_account", username.lower()),
        (count_owner, "confirm_account", email.lower()),
    ):
        verdict = count(scope, owner) if owner is not None else None
        if verdict and verdict.wait:
            raise TooMany(_("too many e-mails; try again later"), retry_after=verdict.wait)


def queue_mail(
    kind: str, *, email: str, username: str, user_id: int | None = None, page_language: str = ""
) -> None:
    """Queues a mail, unless the site is not configured to send e-mail."""
    if texts.can_send():
        QueuedMail.objects.create(
            kind=kind, email=email, username=username, user_id=user_id, page_language=page_language
        )


def warn_owner(kind: str, user: User) -> None:
    """Queues a mail about the account's security, unless its address may be a stranger's."""
    if user.has_trusted_email:
        queue_mail(kind, email=user.email, username=user.username, user_id=user.id)


def warn_other_administrators(user: User, *, is_administrator: bool) -> None:
    """Queues the mails which say that the user has become an administrator, or ceased to be one."""
    kind = ADMIN_ADDED if is_administrator else ADMIN_REMOVED
    for other in User.objects.members().filter(is_staff=True, is_superuser=True):
        if other.id != user.id and other.has_trusted_email:
            queue_mail(kind, email=other.email, username=user.username, user_id=other.id)


def queue_unread_mail(kind: str, *, user_id: int, notification_id: int) -> None:
    """Ignores a repeated call, and raises `TooMany` for a new one that comes too soon."""
    now = timezone.now()
    with atomic("accounts"):
        user = User.objects.local().lock(user_id).get(user_id)
        last_mail = LastUnreadMail.objects.filter(user_id=user_id).first()
        if user is None or (last_mail and last_mail.notification_id >= notification_id):
            return
        if last_mail and last_mail.queued_at > now - _MIN_UNREAD_PAUSE:
            # Only programs get this error.
            raise TooMany("the user has had such a mail within the last hour")
        LastUnreadMail(user_id=user_id, notification_id=notification_id, queued_at=now).save()
        queue_mail(kind, email=user.email, username=user.username, user_id=user_id)


def _select_due[Queued: (QueuedMail, ResetRequest)](
    model: type[Queued], now: datetime | Now
) -> QuerySet[Queued]:
    """Leaves out the mails of broadcasts and digests, which wait for their turn."""
    rows = model.objects.filter(try_at__lte=now).order_by("try_at")
    return rows.filter(~Q(kind__in=_PREPARERS)) if model is QueuedMail else rows


def _select_due_paced_mails(now: datetime | Now) -> QuerySet[QueuedMail]:
    """A digest takes no turn that a broadcast's mail will need."""
    of_broadcasts = Q(kind__in=broadcast.KINDS)
    is_needed = Exists(QueuedMail.objects.filter(of_broadcasts, try_at__lte=now + pacing.get_gap()))
    mails = QueuedMail.objects.filter(
        of_broadcasts | Q(~is_needed, kind=digest.KIND), try_at__lte=now
    )
    return mails.filter(~Exists(pacing.select_future_turn(now))).order_by("try_at")


def _select_due_turn(now: Now) -> QuerySet[BroadcastTurn]:
    """Wakes the relay at the end of the gap, instead of at its next tick."""
    has_mail = Exists(_select_due_paced_mails(now))
    return BroadcastTurn.objects.filter(has_mail, next_at__lte=now).order_by("next_at")


@periodic.when(lambda now: _select_due(QueuedMail, now), _select_due_paced_mails, _select_due_turn)
def send_mails() -> None:
    """Sends a batch of the queue. The relay calls it, and concurrent relays share the work."""
    send_due(QueuedMail, _send)
    _send_paced_mail()


def _send_paced_mail() -> None:
    """Sends one broadcast's mail or digest, if the gap has passed and no other mail is due."""
    now = timezone.now()
    if _select_due(QueuedMail, now).exists() or _select_due(ResetRequest, now).exists():
        return
    for mail in _select_due_paced_mails(now).order_by("created_at")[:_BATCH_SIZE]:
        if send := _PREPARERS[mail.kind](mail):
            _send_in_turn(mail, send)
            return
        QueuedMail.objects.filter(pk=mail.pk).delete()


def _send_in_turn(mail: QueuedMail, send: Callable[[], Outcome]) -> None:
    if not pacing.take_turn():
        return
    try:
        _lease_and_send(mail, lambda _mail: send())
    except QuotaExceeded:
        pacing.pause_for_quota()
        QueuedMail.objects.filter(pk=mail.pk).update(try_at=timezone.now() + _QUOTA_RETRY_DELAY)
        raise


def _send(mail: QueuedMail) -> Outcome:
    with texts.in_language_of(mail.user_id, fallback=mail.page_language):
        return _send_by_kind(mail)


def _send_by_kind(mail: QueuedMail) -> Outcome:
    user = User.objects.filter(id=mail.user_id or 0).first()
    if user and user.has_left and mail.kind in _MEMBERS_KINDS:
        return Outcome.DONE
    if mail.kind in (ADMIN_ADDED, ADMIN_REMOVED):
        if user is None:
            return Outcome.DONE
        return texts.send(mail.kind, email=mail.email, username=user.username, member=mail.username)
    if mail.kind == DATA_LINK:
        if user is None or user.email != mail.email or (user.is_active and not user.has_left):
            return Outcome.DONE
        link = make_export_link(user.id, mail.email)
        return texts.send(mail.kind, email=mail.email, username=user.username, link=link)
    if mail.kind in UNREAD_KINDS.values():
        return _send_unread(mail)
    if (kind := _RECLAIMING_KINDS.get(mail.kind)) and (
        former := find_reclaimable(
            user_id=mail.user_id or 0, email=mail.email, is_for_factor=mail.kind != "changed"
        )
    ):
        link = texts.make_reclaim_link(former.id)
        return texts.send(kind, email=mail.email, username=mail.username, link=link)
    purpose = texts.LINKING if mail.kind == "linking" else texts.CONFIRMING
    link = texts.make_link(mail.user_id, mail.email, purpose) if mail.user_id else ""
    return texts.send(mail.kind, email=mail.email, username=mail.username, link=link)


def _send_unread(mail: QueuedMail) -> Outcome:
    """Drops the mail if it is outdated, or if its user is suspended, unconfirmed or expired."""
    user = User.objects.active().filter(id=mail.user_id or 0).first()
    if user is None or not user.has_trusted_email or find_expired_ids([user.id]):
        return Outcome.DONE
    if mail.created_at < timezone.now() - _UNREAD_LIFETIME:
        dropped.record_expired(1)
        return Outcome.DONE
    url = make_unsubscribe_url(user.id)
    return texts.send(mail.kind, email=user.email, username=user.username, unsubscribe_url=url)


def send_due[Queued: (QueuedMail, ResetRequest)](
    model: type[Queued], send: Callable[[Queued], Outcome]
) -> None:
    """Sends a batch of due rows, except for the mails that wait for a turn."""
    for row in _select_due(model, timezone.now())[:_BATCH_SIZE]:
        _lease_and_send(row, send)


def _lease_and_send[Queued: (QueuedMail, ResetRequest)](
    row: Queued, send: Callable[[Queued], Outcome]
) -> None:
    """Leases the row first, so that no other relay takes it.

    A mail that the server did not confirm is sent only once more, since a retry may duplicate it.
    """
    if lifecycle.is_stopping():
        return
    queryset = type(row).objects.filter(pk=row.pk)
    if not queryset.filter(try_at=row.try_at).update(try_at=timezone.now() + _LEASE_DURATION):
        return
    try:
        with lifecycle.releasing_if_given_up(partial(queryset.update, try_at=row.try_at)):
            outcome = send(row)
    except Exception:
        queryset.update(try_at=_choose_next_try(row))
        raise
    if outcome is Outcome.DEFERRED:
        queryset.update(try_at=_choose_next_try(row))
    elif outcome is Outcome.UNCONFIRMED and not row.was_unconfirmed:
        queryset.update(try_at=_choose_next_try(row), was_unconfirmed=True)
    else:
        queryset.delete()


def _choose_next_try[Queued: (QueuedMail, ResetRequest)](row: Queued) -> datetime:
    """Returns the time of the next try. The delay is a quarter of the mail's age, within bounds."""
    now = timezone.now()
    age = now - (row.created_at if isinstance(row, QueuedMail) else row.asked_at)
    return now + min(max(age / 4, _MIN_RETRY_DELAY), _MAX_RETRY_DELAY)


def prune_mails() -> int:
    """Deletes a batch of mails that could not be sent. Returns their number."""
    expired_mails = QueuedMail.objects.filter(created_at__lt=timezone.now() - MAIL_RETENTION)
    count = prune(expired_mails, by="created_at")
    dropped.record_expired(count)
    return count


def prune_dropped_mails() -> int:
    """Deletes a batch of each cause's records that `doctor` no longer reports."""
    records = DroppedMails.objects.filter(dropped_at__lt=timezone.now() - dropped.RECORD_RETENTION)
    return sum(prune(records.filter(cause=cause), by="dropped_at") for cause in DroppedMails.Cause)
