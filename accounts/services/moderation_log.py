"""Publishes entries for the moderators' log."""

from django.utils import timezone

from common.ids import new_id
from messaging import outbox
from messaging.events import StaffAdministered


def publish_log_entry(kind: str, detail: str = "", *, user_id: int | None, moderator: str) -> None:
    """Runs in the caller's transaction, and does nothing without a `moderator`.

    `kind` has at most 16 characters. The log outlives accounts, so add no name to `detail`.
    """
    if moderator:
        event = StaffAdministered(
            id=new_id(),
            user_id=user_id,
            moderator=moderator,
            kind=kind,
            detail=detail,
            at=timezone.now(),
        )
        outbox.publish(event, service="accounts")
