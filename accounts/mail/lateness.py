"""Counts the mails that are overdue, for `doctor` and for the pages that warn of them."""

from datetime import timedelta

from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from accounts.mail import digest
from accounts.models import QueuedMail, ResetRequest

LATE_MINUTES = 15
MAX_COUNT = 1000  # no query reads more rows


def count_late() -> int:
    """Counts a broadcast's mail as waiting from its planned turn, which is its `created_at`.

    Digests do not count, because they wait for all other mails.
    """
    since = timezone.now() - timedelta(minutes=LATE_MINUTES)
    mails = (
        QueuedMail.objects.filter(created_at__lt=since)
        .exclude(kind=digest.KIND)
        .order_by("created_at")
    )
    requests = ResetRequest.objects.filter(asked_at__lt=since)
    return mails[:MAX_COUNT].count() + requests[:MAX_COUNT].count()


def format_count(count: int) -> str:
    return str(count) if count < MAX_COUNT else f"{MAX_COUNT} or more"


def format_late(count: int) -> str:
    if count < MAX_COUNT:
        text = ngettext(
            "%(num)s e-mail has waited for over %(minutes)s minutes.",
            "%(num)s e-mails have waited for over %(minutes)s minutes.",
            count,
        )
    else:
        text = _("%(num)s or more e-mails have waited for over %(minutes)s minutes.")
    return text % {"num": min(count, MAX_COUNT), "minutes": LATE_MINUTES}
