"""Records the mails that were dropped, so that `doctor` can report them."""

from datetime import timedelta

from accounts.models import DroppedMails

RECORD_RETENTION = timedelta(days=3)


def record_refused() -> None:
    DroppedMails.objects.create(cause=DroppedMails.Cause.REFUSED)


def record_expired(count: int) -> None:
    if count:
        DroppedMails.objects.create(cause=DroppedMails.Cause.EXPIRED, count=count)
