"""Mails moderators when reports, appeals or applications arrive, at most once in ten minutes."""

from collections.abc import Collection
from datetime import timedelta

from django.conf import settings
from django.db.models import F, Value
from django.db.models.functions import Coalesce, Greatest
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext_lazy

from accounts.mail import texts
from accounts.mail.delivery import Outcome
from accounts.models import Alert, User
from accounts.selectors.waiting import APPROVE_PERMISSION, VIEW_CASE_PERMISSION, count_waiting
from messaging import periodic

MIN_INTERVAL = timedelta(minutes=10)
_BATCH_SIZE = 100
# For each field of `QueueCounts`, in order: its text in the mail, and the admin page.
_WORK_KINDS = (
    (
        ngettext_lazy("%(num)s reported account", "%(num)s reported accounts", "num"),
        "moderation/case/",
    ),
    (ngettext_lazy("%(num)s appeal", "%(num)s appeals", "num"), "moderation/case/?state=answered"),
    (ngettext_lazy("%(num)s application", "%(num)s applications", "num"), "accounts/application/"),
)


def alert_of_cases(user_ids: Collection[int]) -> None:
    """Alerts moderators to reports or appeals about these users, except for their own cases."""
    moderators = _find_staff(VIEW_CASE_PERMISSION)
    _alert([id for id in moderators if set(user_ids) - {id}])


def alert_of_application() -> None:
    _alert(_find_staff(APPROVE_PERMISSION))


@periodic.when(lambda now: Alert.objects.filter(due_at__lte=now).order_by("due_at"))
def send_alerts() -> None:
    """Sends the alerts that are due.

    If sending fails or the relay dies, the mail is retried after `MIN_INTERVAL`.
    """
    for alert in Alert.objects.filter(due_at__lte=timezone.now()).order_by("due_at")[:_BATCH_SIZE]:
        row, now = Alert.objects.filter(user_id=alert.user_id), timezone.now()
        if not row.filter(due_at=alert.due_at).update(due_at=now + MIN_INTERVAL):
            continue  # another relay has leased it
        with texts.in_language_of(alert.user_id):
            outcome = _send(alert.user_id)
        if outcome is not Outcome.DEFERRED:
            if outcome is not None:
                row.update(sent_at=now)
            row.filter(asked_at=alert.asked_at).update(due_at=None)  # unless new work arrived


def _find_staff(permission: str) -> list[int]:
    if not texts.can_send():
        return []
    staff = User.objects.staff_with(permission)
    return list(staff.values_list("id", flat=True).distinct())


def _alert(user_ids: Collection[int]) -> None:
    now = timezone.now()
    Alert.objects.bulk_create((Alert(user_id=id) for id in sorted(user_ids)), ignore_conflicts=True)
    after_pause = Greatest(Coalesce(F("sent_at") + MIN_INTERVAL, Value(now)), Value(now))
    rows = Alert.objects.filter(user_id__in=user_ids)
    rows.update(asked_at=now, due_at=Coalesce("due_at", after_pause))


def _send(user_id: int) -> Outcome | None:
    """Mails the moderator a summary of the pending work, or returns None if no mail is needed.

    The mail contains only counts, and never text written by users.
    """
    user = User.objects.active().filter(id=user_id, is_staff=True).first()
    if user is None or not user.has_trusted_email:
        return None
    work = {
        text % {"num": number}: f"{settings.SITE_URL}/{settings.ADMIN_PATH}{page}"
        for number, (text, page) in zip(count_waiting(user), _WORK_KINDS, strict=True)
        if number
    }
    if not work:
        return None
    return texts.send(
        "waiting",
        email=user.email,
        username=user.username,
        summary=", ".join(work),
        links="\n".join(
            _("%(work)s: %(url)s") % {"work": label, "url": url} for label, url in work.items()
        ),
    )
