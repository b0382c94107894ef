"""Pages that mark something as read still open when the visitor may not write any more."""

import pytest

from accounts.models import User
from tests.support.features.messages import send
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain, Rates
from tests.unit.web.conftest import Visit


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("/notifications", "a mention"),
        ("/notifications?kinds=mention", "a mention"),
        ("/messages/@bob", "a message"),
    ],
)
def test_a_page_opens_after_the_write_limit_is_used_up(
    alice: User, bob: User, visit: Visit, drain: Drain, rates: Rates, path: str, text: str
) -> None:
    reader, author = Person(alice), Person(bob)
    author.post("@alice a mention")
    send(author, "a message", reader)
    drain()
    browser = visit(alice)
    rates(write="1/day")
    assert reader.client.post("/users/bob/follow").status_code == 200
    assert reader.client.delete("/users/bob/follow").status_code == 429

    page = browser.get(path, follow=True)

    assert page.status_code == 200
    assert text in page.text
