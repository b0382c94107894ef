"""The queue of mails. A mail commits with its cause, and no request waits for the mail server."""

from datetime import timedelta

from django.utils import timezone

from accounts import mails
from accounts.models import QueuedMail
from common.db import prune
from common.errors import TooMany
from common.http.throttling import count_address, count_owner

# A mail that could not be sent for so long is dropped.
KEPT = timedelta(days=3)
_RETRY = timedelta(minutes=1)
_BATCH = 100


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
    due = QueuedMail.objects.filter(try_at__lte=timezone.now()).order_by("try_at")
    for mail in due[:_BATCH]:
        unchanged = QueuedMail.objects.filter(id=mail.id, try_at=mail.try_at)
        if not unchanged.update(try_at=timezone.now() + _RETRY):
            continue  # another relay sends it
        link = mails.make_link(mail.user_id, mail.email) if mail.user_id else ""
        if mails.send(mail.kind, email=mail.email, username=mail.username, link=link):
            mail.delete()


def prune_mails() -> int:
    """Deletes a batch of mails that could not be sent. Returns their number."""
    return prune(QueuedMail.objects.filter(created_at__lt=timezone.now() - KEPT), by="created_at")
