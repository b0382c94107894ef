"""Resets forgotten passwords by a mailed link.

A request only stores the e-mail address, so its response time does not reveal whether the address
has an account. The relay mails the links later. Pending mails therefore survive a restart, and
requests never wait for the mail server.
"""

from django.conf import settings
from django.core import signing
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import passwords, permissions, selectors
from accounts.mail import dropped, texts
from accounts.mail.delivery import Outcome
from accounts.models import EmailState, Method, QueuedMail, ResetRequest, User
from accounts.selectors.former_emails import select_former_emails
from accounts.selectors.unused import is_unused
from accounts.services.auth.factor_checks import Proof, check_second_step
from accounts.services.auth.password_links import find_password_link_owner, has_exclusive_link
from accounts.services.auth.sessions import Session, set_password, start_session
from accounts.services.mailing import queue_mail, send_due
from common.errors import NotFound, TooMany, Unauthenticated, Unavailable
from common.http.throttling import count_owner
from common.limits.periods import RESET_LINK_LIFETIME
from messaging import periodic

_SALT = "accounts.recovery"
_MAX_RECLAIM_MAILS = 10


def forgot_password(*, email: str) -> None:
    """Queues a reset link, without revealing whether the e-mail address has an account."""
    if not texts.can_send():
        raise Unavailable(_("this site sends no e-mail; ask its operators for a new password"))
    email = email.lower()
    verdict = count_owner("forgot_account", email)
    if verdict and verdict.wait:
        raise TooMany(
            _("too many links for this address; use one of them, or try again later"),
            retry_after=verdict.wait,
        )
    ResetRequest.objects.bulk_create([ResetRequest(email=email)], ignore_conflicts=True)


@periodic.when(lambda now: ResetRequest.objects.filter(try_at__lte=now).order_by("try_at"))
def mail_links() -> None:
    """Mails the links for the pending password reset requests. The relay calls it.

    Concurrent relays share the work. A mail that fails is tried again until the request expires.
    """
    expired = ResetRequest.objects.filter(asked_at__lt=timezone.now() - RESET_LINK_LIFETIME)
    count, _counts = expired.delete()
    dropped.record_expired(count)
    send_due(ResetRequest, _mail)


def reset_password(
    *, link: str, new_password: str, proof: Proof, ip_address: str, device: str
) -> Session:
    """Checks the second factor, sets the password, ends all sessions and starts a new one.

    `link` is the token at the end of the URL. Ending all sessions also invalidates the link, so
    only one of several concurrent requests succeeds.
    """
    helped_user = find_password_link_owner(link)
    user = helped_user or _get_mailed_link_owner(link)
    method = Method.PASSWORD_LINK if helped_user else Method.RESET_LINK
    if user.two_factor:
        passwords.check_new(new_password, user)  # before a code is spent
        method = check_second_step(user, proof, ip_address=ip_address)
    try:
        user = set_password(user_id=user.id, new_password=new_password, of_epoch=user.session_epoch)
    except NotFound, Unauthenticated:
        raise texts.outdated_link_error() from None
    # An administrator's link proves nothing about the mailbox.
    unconfirmed = User.objects.filter(id=user.id, email_state=EmailState.UNCONFIRMED)
    if helped_user is None and unconfirmed.update(email_state=EmailState.CONFIRMED):
        user.email_state = EmailState.CONFIRMED
    return start_session(user, method=method, device=device)


def get_link_owner(link: str) -> User:
    """Returns the user whose password the link resets. Raises `Invalid` if it is outdated."""
    return find_password_link_owner(link) or _get_mailed_link_owner(link)


def _get_mailed_link_owner(link: str) -> User:
    try:
        user_id, epoch = signing.loads(link, salt=_SALT, max_age=RESET_LINK_LIFETIME)
        user = selectors.get_account(user_id)
    except signing.BadSignature, NotFound, Unauthenticated:
        raise texts.outdated_link_error() from None
    # The account may have been used, or its address released, since the mail was sent.
    if user.session_epoch != epoch or not _may_reset(user):
        raise texts.outdated_link_error()
    return user


def make_link(user: User) -> str:
    return signing.dumps([user.id, user.session_epoch], salt=_SALT)


def _may_reset(user: User) -> bool:
    return selectors.may_use_password(user) and permissions.reset_password.allows(
        has_trusted_email=user.has_trusted_email,
        is_unused=user.email_state == EmailState.UNCONFIRMED and is_unused(user),
        is_members_only=settings.MEMBERS_ONLY,
    )


def _mail(request: ResetRequest) -> Outcome:
    """Sends the mail that fits the account's state, if any.

    The owner of an unconfirmed address always gets a link to remove it from the account, even if
    the account is suspended: spammers register with other people's addresses.
    """
    _queue_reclaim_links(request.email)
    user = User.objects.local().with_email(request.email).first()
    if user is None or user.has_left or (user.has_trusted_email and not user.is_active):
        return Outcome.DONE
    if has_exclusive_link(user):  # the mailbox may be the thief's
        return Outcome.DONE
    if user.is_active and _may_reset(user):
        kind = "reset" if user.has_trusted_email else "first_reset"
    elif selectors.may_use_password(user):
        kind = "no_reset"
    else:
        kind = "sso_only" if user.has_trusted_email else "sso_only_unconfirmed"
    links = {"link": texts.make_link(user.id, user.email), "reset_link": make_link(user)}
    with texts.in_language_of(user.id):
        return texts.send(kind, email=user.email, username=user.username, **links)


def _queue_reclaim_links(email: str) -> None:
    """Repeats the mail about a change of address, for each account that the mailbox can reclaim."""
    user_ids = select_former_emails(email).filter(has_link=True).values("user_id")
    users = User.objects.members().filter(id__in=user_ids)
    for user in users[:_MAX_RECLAIM_MAILS]:
        is_queued = QueuedMail.objects.filter(kind="changed", user_id=user.id, email=email).exists()
        if user.email.lower() != email and not is_queued:
            queue_mail("changed", email=email, username=user.username, user_id=user.id)
