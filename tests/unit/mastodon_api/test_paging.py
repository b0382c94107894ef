"""Each list is walked in both directions, past hidden items and across ids of two lengths."""

import re
from typing import Any

import pytest
from pytest_django import Settings

from accounts import services
from accounts.models import User
from tests.support.factories import FollowFactory, TweetFactory, UserFactory
from tests.support.fixture_types import Drain
from tests.support.visitors.third_party import AppClient, app_of
from tests.unit.mastodon_api.conftest import upload
from tweets import services as tweets
from tweets.models import TweetTag

# The first tweets' ids have 18 digits, and the others 19.
IDS = range(10**18 - 6, 10**18 + 6)


def walk(app: AppClient, url: str, relation: str) -> list[list[Any]]:
    pages = []
    while url:
        response = app.ask("GET", url)
        pages.append(response.json())
        links = {
            name: to for to, name in re.findall(r'<(.*?)>; rel="(\w+)"', response.get("Link", ""))
        }
        url = links.get(relation, "")
    return [page for page in pages if page]


def check_both_ways(
    app: AppClient, path: str, expected: list[str], name: Any = lambda item: item["id"]
) -> None:
    downwards, upwards = (
        walk(app, f"{path}?limit=3", "next"),
        walk(app, f"{path}?limit=3&min_id=0", "prev"),
    )

    assert [name(item) for page in downwards for item in page] == expected
    assert [name(item) for page in reversed(upwards) for item in page] == expected
    assert {len(page) for page in downwards[:-1] + upwards[:-1]} == {3}


@pytest.fixture
def shown(alice: User, bob: User, carol: User) -> list[str]:
    """Bob follows both. He mutes carol, who wrote every third tweet, and one is deleted."""
    for id in IDS:
        TweetFactory.create(id=id, user_id=(carol if id % 3 == 0 else alice).id, content="#snow")
        TweetTag.objects.create(tag="snow", tweet_id=id)
    for author in (alice, carol):
        FollowFactory.create(follower=bob, following=author)
    services.mute(user_id=bob.id, target_id=carol.id)
    tweets.delete_tweet(tweet_id=10**18, user_id=alice.id)
    return [str(id + 2 * 10**18) for id in reversed(IDS) if id % 3 and id != 10**18]


@pytest.mark.parametrize(
    "path", ["timelines/home", "timelines/public", "timelines/tag/Snow", "accounts/{}/statuses"]
)
def test_a_timeline_is_whole(path: str, shown: list[str], alice: User, bobs: AppClient) -> None:
    check_both_ways(bobs, path.format(alice.id), shown)


def test_the_feed_goes_on_below_its_list_in_redis(
    shown: list[str], bobs: AppClient, settings: Settings
) -> None:
    settings.FEED_SHOWN = 4

    check_both_ways(bobs, "timelines/home", shown)


def test_a_list_of_people_is_whole(
    shown: list[str], alice: User, carol: User, bobs: AppClient
) -> None:
    id = bobs.post("lists", title="Near")["id"]
    bobs.post(f"lists/{id}/accounts", account_ids=[alice.id, carol.id])

    check_both_ways(bobs, f"timelines/list/{id}", shown)


@pytest.mark.parametrize(
    ("path", "action"), [("bookmarks", "bookmark"), ("favourites", "favourite")]
)
def test_marks_are_in_the_order_of_marking(
    path: str, action: str, shown: list[str], bobs: AppClient
) -> None:
    for id in shown:
        bobs.post(f"statuses/{id}/{action}")

    check_both_ways(bobs, path, shown[::-1])


@pytest.mark.core
def test_notifications_and_chats_are_whole(alice: User, alices: AppClient, drain: Drain) -> None:
    senders = UserFactory.create_batch(8)
    for sender in senders:
        tweets.post_tweet(user_id=sender.id, content="@alice hi", visibility="mentioned")
        drain()
    services.suspend(user_id=senders.pop(3).id)

    names = [sender.username for sender in reversed(senders)]
    check_both_ways(alices, "notifications", names, lambda item: item["account"]["acct"])
    check_both_ways(alices, "conversations", names, lambda item: item["accounts"][0]["acct"])


def test_a_gap_is_filled_from_either_side(shown: list[str], bobs: AppClient) -> None:
    def read(**bounds: str) -> list[str]:
        return [status["id"] for status in bobs.get("timelines/home", limit=2, **bounds)]

    assert read(max_id=shown[0], since_id=shown[5]) == shown[1:3]
    assert read(max_id=shown[0], min_id=shown[5]) == shown[3:5]
    assert read(since_id=shown[1]) == shown[:1]
    assert read(max_id="0") == read(min_id="9" * 25) == []


@pytest.mark.parametrize("form", ["{}", "{:019}"], ids=["plain", "with zeros"])
def test_a_bound_may_be_the_id_of_a_tweet(form: str, shown: list[str], bobs: AppClient) -> None:
    newer, older = (form.format(int(shown[place]) - 2 * 10**18) for place in (3, 6))

    page = bobs.get("timelines/home", max_id=newer, since_id=older)

    assert [status["id"] for status in page] == shown[4:6]


def test_a_profile_and_a_hashtag_can_be_narrowed(
    alice: User, alices: AppClient, bobs: AppClient
) -> None:
    other = bobs.post("statuses", status="other #a #c")["id"]
    ids = {"tagged": alices.post("statuses", status="#a #b")["id"]}
    ids["thread"] = alices.post("statuses", status="#b", in_reply_to_id=ids["tagged"])["id"]
    ids["reply"] = alices.post(
        "statuses", status="#a", in_reply_to_id=other, media_ids=[upload(alices)["id"]]
    )["id"]
    ids["boost"] = alices.post(f"statuses/{other}/reblog")["id"]
    names = {id: name for name, id in ids.items()} | {other: "other"}

    def read(path: str, **params: Any) -> set[str]:
        return {names[status["id"]] for status in app_of(None).get(path, **params)}

    profile = f"accounts/{alice.id}/statuses"
    assert read(profile, exclude_replies="true") == {"tagged", "thread", "boost"}
    assert read(profile, exclude_replies="1", exclude_reblogs="1", tagged="A") == {"tagged"}
    assert (
        read(profile, only_media="true") == read("timelines/tag/a", only_media="true") == {"reply"}
    )
    assert read("timelines/tag/c", any=["b"]) == {"other", "tagged", "thread"}
    assert read("timelines/tag/a", all=["b"]) == {"tagged"}
    assert read("timelines/tag/a", none=["b", "c"]) == {"reply"}


def test_a_link_keeps_other_parameters_as_text_and_no_token(alices: AppClient) -> None:
    id = alices.post("statuses", status="Hello")["id"]
    query = f"limit=1&x=<é>,%2C&access%5Ftoken={alices.token}&since_id[]=1"

    link = alices.ask("GET", f"timelines/public?{query}")["Link"]

    url = f"http://testserver/api/v1/timelines/public?limit=1&x=%3C%C3%A9%3E%2C%2C&min_id={id}"
    assert link == f'<{url}>; rel="prev"'
