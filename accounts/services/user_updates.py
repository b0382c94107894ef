"""Saves a user's changed profile, and announces the change to the cache and the other services.

Both functions run in the transaction that has locked the user.
"""

from accounts.models import User
from hydration.invalidate import Change, drop_after_commit
from messaging import outbox
from messaging.events import UserUpdated


def save_and_announce(user: User, *columns: str) -> None:
    user.save(update_fields=columns)
    announce_update(user)


def announce_update(user: User) -> None:
    """Publishes `UserUpdated`, and drops the cached profile after the commit."""
    drop_after_commit("accounts", Change(users=[user.id]))
    event = UserUpdated(id=user.id, username=user.public_name, display_name=user.name_for_display)
    outbox.publish(event, service="accounts")
