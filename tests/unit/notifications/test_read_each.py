"""Notifications that are marked as read by their own ids."""

from collections.abc import Callable

import pytest

from accounts.models import User
from notifications import audit
from tests.support.fixture_types import SignIn

LIST = "/users/me/notifications"


@pytest.mark.parametrize("then", ["again", "delete", "delete_tweet", "read_older"])
def test_a_read_notification_leaves_the_count_once(
    alice: User, bob: User, sign_in: SignIn, notified: Callable[..., list[str]], then: str
) -> None:
    reader, writer = sign_in(alice), sign_in(bob)
    for number in range(3):
        writer.post("/tweet", {"content": f"@alice {number}"})
    reader.post("/tweet", {"content": "@bob hello"})
    notified(alice)
    newest, _, oldest = reader.get(LIST).json()["notifications"]
    assert writer.post(f"{LIST}/read-each", {"ids": [oldest["id"]]}).json() == {"unread": 1}
    assert reader.post(f"{LIST}/read-each", {"ids": [newest["id"]]}).json() == {"unread": 2}

    answer = {
        "again": lambda: reader.post(f"{LIST}/read-each", {"ids": [newest["id"]]}),
        "delete": lambda: reader.delete(f"{LIST}/{newest['id']}"),
        "delete_tweet": lambda: writer.delete(f"/tweet/{newest['tweet']['id']}"),
        "read_older": lambda: reader.post(f"{LIST}/read", {"up_to": oldest["id"]}),
    }[then]()

    assert answer.status_code in (200, 204)
    notified(alice)  # compares the count with the list
    assert audit.find_miscounted([alice.id, bob.id]) == {}
