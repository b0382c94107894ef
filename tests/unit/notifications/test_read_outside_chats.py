"""Marking as read with `"messages": false`, as a list without direct messages does."""

import pytest

from notifications import audit
from notifications.models import Inbox
from notifications.services import recipients
from tests.support.features.messages import send
from tests.support.features.timelines import Person

LIST = "/users/me/notifications"


@pytest.fixture
def receive(alice, bob, as_alice, drain):
    """A function that sends mentions and messages, and returns their notifications' ids."""

    def receive(*texts):
        for text in texts:
            if "message" in text:
                send(Person(bob), text, Person(alice))
            else:
                Person(bob).post(f"@alice {text}")
            drain()
        return [item["id"] for item in reversed(as_alice.get(LIST).json()["notifications"])]

    return receive


def mark(client, up_to):
    """Returns the ids that stay unread, the oldest first."""
    response = client.post(f"{LIST}/read", {"up_to": up_to, "messages": False})
    ids = [item["id"] for item in client.get(LIST).json()["notifications"] if not item["read"]]
    assert response.json() == {"unread": len(ids)}
    return ids[::-1]


def test_messages_and_newer_notifications_stay_unread(alice, as_alice, receive):
    _, message, seen, unseen = receive("old", "message", "seen", "unseen")

    assert mark(as_alice, seen) == [message, unseen]
    assert mark(as_alice, seen) == [message, unseen]
    assert audit.find_miscounted([alice.id]) == {}


def test_the_position_moves_on_when_the_message_is_read(alice, as_alice, receive):
    message, seen = receive("message", "seen")
    mark(as_alice, seen)
    as_alice.post(f"{LIST}/read-each", {"ids": [message]})

    assert mark(as_alice, seen) == []
    assert Inbox.objects.get(user_id=alice.id).read_up_to == int(seen)


def test_a_message_far_behind_does_not_hold_the_position_back(as_alice, receive, monkeypatch):
    monkeypatch.setattr(recipients, "MAX_LAG", 2)
    *_, new_message, seen = receive("old message", "one", "two", "new message", "seen")

    assert mark(as_alice, seen) == [new_message]
