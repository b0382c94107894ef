"""Home draws a line where the member stopped reading, at the marker that apps have."""

import re
from html import unescape

import pytest
from pytest_django.fixtures import Settings

from accounts.models import Preferences, User
from accounts.services import follow, save_position
from common.http.pagination import DEFAULT_LIMIT
from tests.support.fixture_types import Drain
from tests.unit.web.conftest import Visit
from tweets.services import delete_tweet, post_tweet

LINE = "line"


def list_items(page: str) -> list[str]:
    """Returns the numbers of the feed's posts, with the line in its place."""
    feed = page.partition('id="others"')[0]
    return [number or LINE for number in re.findall(r'Post (\d+)\.|class="read-line"', feed)]


def post(author: User, count: int) -> list[int]:
    return [post_tweet(user_id=author.id, content=f"Post {number}.").id for number in range(count)]


@pytest.fixture(autouse=True)
def _bob_follows_alice(alice: User, bob: User) -> None:
    follow(follower_id=bob.id, following_id=alice.id)


@pytest.mark.parametrize("is_members_only", [False, True])
def test_the_line_stands_below_the_new_posts(
    alice: User, bob: User, visit: Visit, drain: Drain, settings: Settings, is_members_only: bool
) -> None:
    settings.MEMBERS_ONLY = is_members_only
    ids, client = post(alice, 3), visit(bob)
    drain()
    assert list_items(client.get("/home").text) == ["2", "1", "0"]

    assert client.post("/home/position", {"entry_id": ids[0]}).status_code == 204
    assert list_items(client.get("/home").text) == ["2", "1", LINE, "0"]
    assert Preferences.objects.get(user_id=bob.id).read_entry_id == ids[0]  # Home saves nothing

    save_position(user_id=bob.id, entry_id=ids[2])  # as an app does
    assert list_items(client.get("/home").text) == ["2", "1", "0"]


def test_the_line_outlasts_its_post(alice: User, bob: User, visit: Visit, drain: Drain) -> None:
    ids = post(alice, 3)
    save_position(user_id=bob.id, entry_id=ids[1])
    delete_tweet(user_id=alice.id, tweet_id=ids[1])
    drain()

    assert list_items(visit(bob).get("/home").text) == ["2", LINE, "0"]


def test_the_tab_following_neither_shows_nor_moves_the_line(
    alice: User, bob: User, visit: Visit, drain: Drain, settings: Settings
) -> None:
    settings.MEMBERS_ONLY = True
    save_position(user_id=bob.id, entry_id=post(alice, 2)[0])
    drain()

    page = visit(bob).get("/home?tab=following").text

    assert list_items(page) == ["1", "0"]
    assert "read_position" not in page


def test_an_own_post_is_no_news(bob: User, visit: Visit, drain: Drain) -> None:
    save_position(user_id=bob.id, entry_id=post(bob, 2)[0])
    drain()

    assert list_items(visit(bob).get("/home").text) == ["1", "0"]


@pytest.mark.parametrize(("read_index", "items"), [(0, ["1", LINE, "0"]), (1, [LINE, "1", "0"])])
def test_a_later_page_has_the_line_although_the_first_has_moved_the_marker(
    alice: User, bob: User, visit: Visit, drain: Drain, read_index: int, items: list[str]
) -> None:
    ids, client = post(alice, DEFAULT_LIMIT + 2), visit(bob)
    save_position(user_id=bob.id, entry_id=ids[read_index])
    drain()
    first_page = client.get("/home").text
    client.post("/home/position", {"entry_id": ids[-1]})

    url = unescape(re.search(r'href="(/home\?[^"]*cursor=[^"]*)"', first_page)[1])

    assert LINE not in list_items(first_page)
    assert list_items(client.get(url, headers={"HX-Request": "true"}).text) == items


def test_a_position_must_be_an_id(bob: User, visit: Visit) -> None:
    assert visit(bob).post("/home/position", {"entry_id": "x"}).status_code in (400, 422)
    assert not Preferences.objects.filter(user_id=bob.id, read_at__isnull=False).exists()
