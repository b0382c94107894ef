"""The charts of the last twelve weeks."""

from datetime import timedelta
from typing import Any

import pytest
from django.test import Client
from django.utils import timezone
from selectolax.lexbor import LexborHTMLParser

from accounts.models import User
from common.ids import first_id_at
from tests.support.factories import TweetFactory
from tests.support.features.moderation import make_moderator
from tweets.selectors import activity

ACTIVITY = "/admin/activity/"
EMPTY = ["0", "0"]

pytestmark = pytest.mark.usefixtures("empty_redis")


def read_rows(browser: Client) -> list[list[str]]:
    page = LexborHTMLParser(browser.get(ACTIVITY).text)
    return [[cell.text() for cell in row.css("td")] for row in page.css("#activity tbody tr")]


def first_id_of_week(*, age: int) -> int:
    midnight = timezone.now().replace(hour=0, minute=0, second=0, microsecond=0)
    return first_id_at(midnight - timedelta(days=midnight.weekday(), weeks=age))


def test_a_new_site_has_twelve_empty_weeks(browser: Client) -> None:
    assert read_rows(browser) == [EMPTY] * 12


def test_a_week_counts_its_authors_and_posts(browser: Client, alice: User, bob: User) -> None:
    first = TweetFactory.create(id=first_id_of_week(age=0), user_id=alice.id)
    TweetFactory.create(user_id=alice.id, visibility="group", group_id=1)
    TweetFactory.create(user_id=bob.id, parent_id=first.id)
    TweetFactory.create(id=first.id - 1, user_id=bob.id)
    TweetFactory.create(id=first_id_of_week(age=11), user_id=bob.id)
    TweetFactory.create(id=first_id_of_week(age=11) - 1, user_id=alice.id)

    assert read_rows(browser) == [["1", "1"], *[EMPTY] * 9, ["1", "1"], ["2", "3"]]


@pytest.mark.parametrize(
    "fields",
    [
        {"visibility": "mentioned"},
        {"imported": True},
        {"url": "https://example.org/1"},
        {"repost_of_id": 1, "content": ""},
    ],
)
def test_other_entries_do_not_count(browser: Client, fields: dict[str, Any]) -> None:
    TweetFactory.create(**fields)

    assert read_rows(browser)[-1] == EMPTY


def test_a_week_beyond_the_limit_says_so(browser: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(activity, "MAX_TWEETS_PER_WEEK", 2)
    TweetFactory.create_batch(3)

    assert read_rows(browser)[-2:] == [EMPTY, ["2+", "2+"]]


def test_the_counts_are_cached(db: None, django_assert_num_queries: Any) -> None:
    weeks = activity.list_weeks()

    with django_assert_num_queries(0):
        assert activity.list_weeks() == weeks


def test_the_first_page_counts_nothing(browser: Client) -> None:
    assert f'href="{ACTIVITY}"' in browser.get("/admin/").text
    TweetFactory.create()

    assert read_rows(browser)[-1] == ["1", "1"]


def test_moderators_do_not_see_the_charts(db: None) -> None:
    client = Client()
    client.force_login(make_moderator("mona"))

    assert ACTIVITY not in client.get("/admin/").text
    assert client.get(ACTIVITY).status_code == 403
