"""A prefetched page may never be opened, so its request changes nothing."""

import pytest

from accounts.models import User
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.unit.web.conftest import Visit

PREFETCH = {"Sec-Purpose": "prefetch"}
# The pages of web/static/web/prefetch_rules.json.
PAGES = [
    "/home", "/@bob", "/@bob/replies", "/@bob/media", "/@bob/{mention}", "/@bob/{message}",
    "/tags/bread",
]  # fmt: skip


@pytest.mark.parametrize("path", PAGES)
def test_a_prefetch_marks_nothing_as_read(
    alice: User, bob: User, visit: Visit, drain: Drain, path: str
) -> None:
    client = visit(alice)
    client.post("/@bob/follow")
    mention = Person(bob).post("Fresh #bread for @alice")
    message = Person(bob).post("A secret", recipient_ids=[str(alice.id)])
    drain()

    response = client.get(path.format(mention=mention, message=message), headers=PREFETCH)
    drain()

    assert (response.status_code, response.cookies) == (200, {})
    assert client.get("/notifications/unread").json() == {"unread": 1}
    assert client.get("/messages/unread").json()["unread"]


def test_a_prefetch_leaves_a_confirmation_for_the_next_page(
    alice: User, bob: User, visit: Visit
) -> None:
    client = visit(alice)
    client.post("/@bob/mute")

    client.get("/home", headers=PREFETCH)

    assert "You muted @bob." in client.get("/home").text
