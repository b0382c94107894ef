"""Each function of the notifications client, over both transports."""

import json

import pytest

from accounts.models import User
from grpc_services.clients import notifications
from notifications.models import Group, Inbox, Notification, State

SERVICES = ("accounts", "tweets", "notifications")

pytestmark = pytest.mark.usefixtures("transport")


def notify(
    user: User,
    kind: str,
    subject_id: int,
    id: int,
    state: State = State.SHOWN,
    actor_id: int = 7,
) -> None:
    """Writes a notification without the services, which would call others."""
    group = Group.objects.create(user_id=user.id, kind=kind, subject_id=subject_id)
    Notification.objects.create(
        id=id, user_id=user.id, kind=kind, group=group, actor_id=actor_id, state=state
    )


def test_get_unread_returns_a_number_for_each_user(alice: User, bob: User) -> None:
    Inbox.objects.create(user_id=alice.id, num_unread=3)
    assert notifications.get_unread([alice.id, bob.id]) == {alice.id: (3, 0), bob.id: (0, 0)}
    assert notifications.get_unread([]) == {}


def test_show_notifications_leaves_hidden_ones_out(alice: User, bob: User) -> None:
    notify(alice, "follow", 0, 1, actor_id=bob.id)
    notify(alice, "like", 50, 2, actor_id=bob.id)  # of a tweet that is gone
    notify(alice, "follow_request", bob.id, 3, State.HIDDEN, actor_id=bob.id)
    shown = notifications.serialize_notifications([1, 2, 3, 4])
    assert list(shown) == [1]
    assert json.loads(shown[1])["actors"][0]["username"] == "bob"
    assert notifications.serialize_notifications([]) == {}


def test_the_client_takes_lists_of_any_length(alice: User, bob: User) -> None:
    Inbox.objects.create(user_id=alice.id, num_unread=3)
    notify(alice, "follow", 0, 1002, actor_id=bob.id)
    assert notifications.get_unread([*range(1, 1002), alice.id])[alice.id].total == 3
    assert list(notifications.serialize_notifications(range(1, 1003))) == [1002]
