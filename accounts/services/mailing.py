"""The queue of mails. A mail commits with its cause, and no request waits for the mail server."""

from collections.abc import Iterator
from datetime import timedelta
from typing import TypeVar

from django.utils import timezone

from accounts import mails
from accounts.models import QueuedMail, ResetRequest
from common.db import prune
from common.errors import TooMany
from common.http.throttling import count_address, count_owner

# A mail that could not be sent for so long is dropped.
KEPT = timedelta(days=3)
# The pause before a mail is tried again.
_RETRY = timedelta(minutes=1)
_BATCH = 100

Queued = TypeVar("Queued", QueuedMail, ResetRequest)


def count_mail(*, email: str, username: str, address: str) -> None:
    """Raises `TooMany` if the client, the account or the recipient has had too many mails."""
    for count, scope, owner in (
        (count_address, "confirm", address),
        (count_owner, "confirm_account", username.lower()),
        (count_owner, "confirm_account", email.lower()),
    ):
        verdict = count(scope, owner)
        if verdict and verdict.wait:
            raise TooMany("too many e-mails; try again later", retry_after=verdict.wait)


def queue_mail(kind: str, *, email: str, username: str, user_id: int | None = None) -> None:
    """Does nothing on a site that sends no e-mail."""
    if mails.can_send():
        QueuedMail.objects.create(kind=kind, email=email, username=username, user_id=user_id)


def send_mails() -> None:
    """Sends a batch of the queue. The relay calls it, and two relays share the work."""
    for mail in take_due(QueuedMail):
        link = mails.make_link(mail.user_id, mail.email) if mail.user_id else ""
        if mails.send(mail.kind, email=mail.email, username=mail.username, link=link):
            mail.delete()


def take_due(model: type[Queued]) -> Iterator[Queued]:
    """A batch of due rows. Each is put off until its next try, so no other relay takes it."""
    due = model.objects.filter(try_at__lte=timezone.now()).order_by("try_at")
    for row in due[:_BATCH]:
        unchanged = model.objects.filter(pk=row.pk, try_at=row.try_at)
        if unchanged.update(try_at=timezone.now() + _RETRY):
            yield row


def prune_mails() -> int:
    """Deletes a batch of mails that could not be sent. Returns their number."""
    return prune(QueuedMail.objects.filter(created_at__lt=timezone.now() - KEPT), by="created_at")
