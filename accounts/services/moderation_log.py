"""Publishes entries for the moderators' log."""

from django.utils import timezone

from accounts.selectors.roles import format_role
from common.ids import new_id
from common.languages import in_english
from messaging import outbox
from messaging.events import StaffAdministered


def publish_log_entry(
    kind: str,
    detail: str = "",
    *,
    user_id: int | None,
    moderator: str,
    roles: tuple[str, str] | None = None,
    tweet_id: int | None = None,
) -> None:
    """Runs in the caller's transaction, and does nothing without a `moderator`.

    `kind` has at most 16 characters. The log outlives accounts, so add no name to `detail`.
    `roles` are the member's old and new role.
    """
    if moderator:
        with in_english():
            old_role, new_role = map(format_role, roles) if roles else ("", "")
        event = StaffAdministered(
            id=new_id(),
            user_id=user_id,
            moderator=moderator,
            kind=kind,
            detail=detail,
            old_role=old_role,
            new_role=new_role,
            tweet_id=tweet_id,
            at=timezone.now(),
        )
        outbox.publish(event, service="accounts")
