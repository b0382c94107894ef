"""The notifications of direct messages, which are read in their chats."""

from datetime import timedelta
from typing import Any

import pytest
from django.utils import timezone
from rest_framework.test import APIClient

from accounts.models import User
from common.ids import first_id_at
from messaging.events import ChatRead
from notifications import audit, handlers, selectors, services
from notifications.expected import Key
from notifications.models import Notification, ReadChat
from notifications.services import chats
from tests.support.fixture_types import Drain, SignIn
from tests.unit.notifications.conftest import Notified

LIST = "/users/me/notifications"
CHATS = "/users/me/conversations"


@pytest.fixture
def as_bob(sign_in: SignIn, bob: User) -> APIClient:
    return sign_in(bob)


def send(client: APIClient, *to: User) -> Any:
    body = {"content": "psst", "recipient_ids": [str(user.id) for user in to]}
    return client.post("/tweet", body).json()["tweet"]


def read(client: APIClient, message: Any) -> None:
    path = f"{CHATS}/{message['conversation_id']}/read"
    assert client.post(path, {"up_to": message["id"]}).status_code == 200


def unread(client: APIClient) -> tuple[int, int]:
    """All, and those that are not of messages."""
    return (
        client.get(f"{LIST}/unread").json()["unread"],
        client.get(f"{LIST}/unread?messages=false").json()["unread"],
    )


def find_wrong() -> dict[Key, str]:
    keys = [key for batch in (*audit.iter_stored(), *audit.iter_recent()) for key in batch]
    assert audit.find_miscounted({key.user_id for key in keys}) == {}
    return audit.find_wrong(keys)


@pytest.mark.parametrize("grouped", ["true", "false"])
def test_lists_and_counts_leave_out_messages_only_on_request(
    alice: User, bob: User, as_alice: APIClient, as_bob: APIClient, notified: Notified, grouped: str
) -> None:
    own = send(as_alice, bob)["id"]
    as_bob.post(f"/tweet/{own}/like")
    notified(alice)
    as_bob.post("/tweet", {"content": "Hello @alice"})
    notified(alice)
    as_bob.post(f"/tweet/{own}/reply", {"content": "psst"})
    send(as_bob, alice)

    assert len(notified(alice)) == 4
    assert notified(alice, messages="false", grouped=grouped) == ["mention by bob", "like by bob"]
    assert unread(as_alice) == (4, 2)


def test_reading_a_chat_marks_its_notifications_up_to_that_message(
    alice: User,
    carol: User,
    as_alice: APIClient,
    as_bob: APIClient,
    drain: Drain,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(chats, "BATCH_SIZE", 2)
    send(as_bob, alice, carol)
    *_, seen, _ = (send(as_bob, alice) for _ in range(4))
    drain()

    read(as_alice, seen)
    drain()

    assert unread(as_alice) == (2, 0)
    assert find_wrong() == {}


def test_a_notification_that_is_written_after_the_reading_is_read(
    alice: User, as_alice: APIClient, as_bob: APIClient, drain: Drain
) -> None:
    first, seen, _ = (send(as_bob, alice) for _ in range(3))
    chat_id, now = int(seen["conversation_id"]), timezone.now()

    for message in (seen, seen, first):
        event = ChatRead(user_id=alice.id, chat_id=chat_id, up_to=int(message["id"]), at=now)
        handlers.mark_chats_read([event])
    drain()

    assert unread(as_alice) == (1, 0)
    assert find_wrong() == {}


def test_a_hidden_notification_is_read_when_it_is_shown_again(
    alice: User, bob: User, as_alice: APIClient, as_bob: APIClient, notified: Notified
) -> None:
    as_alice.post("/users/bob/mute")
    message = send(as_bob, alice)
    assert notified(alice) == []
    read(as_alice, message)
    notified(alice)

    as_alice.delete("/users/bob/mute")

    assert notified(alice) == ["mention by bob"]
    assert unread(as_alice) == (0, 0)


@pytest.mark.parametrize(("by", "left"), [("relay", (3, 1)), ("reading", (2, 1))])
def test_notifications_of_older_versions_get_their_chats(
    alice: User, as_alice: APIClient, as_bob: APIClient, drain: Drain, by: str, left: object
) -> None:
    as_bob.post("/tweet", {"content": "Hello @alice"})
    seen, _ = (send(as_bob, alice) for _ in range(2))
    drain()
    Notification.objects.update(chat_id=None)
    assert find_wrong() == {}

    {"relay": services.file_in_chats, "reading": lambda: read(as_alice, seen)}[by]()
    drain()

    assert unread(as_alice) == left
    assert selectors.find_unfiled(user_id=None, limit=1) == []


def test_an_edit_of_its_mentions_moves_a_notification_to_the_other_chat(
    carol: User, as_alice: APIClient, as_bob: APIClient, drain: Drain
) -> None:
    body = {"content": "@alice psst", "visibility": "mentioned"}
    id = as_bob.post("/tweet", body).json()["tweet"]["id"]
    drain()
    moved = as_bob.patch(f"/tweet/{id}", {"content": "@alice @carol psst"}).json()["tweet"]
    drain()

    read(as_alice, moved)
    drain()

    assert unread(as_alice) == (0, 0)


def test_a_muted_chat_makes_no_notification(
    alice: User, carol: User, as_alice: APIClient, as_bob: APIClient, notified: Notified
) -> None:
    chat_id = send(as_bob, alice, carol)["conversation_id"]
    notified(alice)
    as_alice.patch(f"{CHATS}/{chat_id}", {"muted": True})

    send(as_bob, alice, carol)

    assert (len(notified(alice)), len(notified(carol))) == (1, 2)
    as_alice.patch(f"{CHATS}/{chat_id}", {"muted": False})
    assert find_wrong() == {}


@pytest.mark.parametrize(
    ("damage", "problem"),
    [({"chat_id": 7}, "a misfiled"), ({"marked_read": False}, "a wrongly unread")],
)
def test_the_audit_finds_a_wrong_chat_or_mark_and_a_refresh_repairs_it(
    alice: User, as_alice: APIClient, as_bob: APIClient, drain: Drain, damage: Any, problem: str
) -> None:
    read(as_alice, send(as_bob, alice))
    drain()
    Notification.objects.update(**damage)
    audit.recount(alice.id)

    wrong = find_wrong()
    services.refresh(wrong)

    assert list(wrong.values()) == [problem]
    assert find_wrong() == {}


def test_marks_go_with_their_account_and_with_age(alice: User, bob: User, carol: User) -> None:
    now = timezone.now()
    for user, days in ((alice, 179), (bob, 181), (carol, 0)):
        up_to = first_id_at(now - timedelta(days=days))
        services.mark_chat_read(user_id=user.id, chat_id=7, up_to=up_to)

    services.prune_read_chats()
    services.delete_received(carol.id)

    assert ReadChat.objects.get().user_id == alice.id
