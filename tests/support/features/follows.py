"""Helpers that check the follow counters, and remove the follows of deleted accounts."""

from accounts import selectors, services
from accounts.models import User


def assert_counters_equal_rows() -> None:
    assert selectors.find_follow_drift().items == []


def remove_all_follows(user: User) -> None:
    """Removes every batch of the follows that a deleted account left."""
    while services.remove_relations(user_id=user.id):
        pass
