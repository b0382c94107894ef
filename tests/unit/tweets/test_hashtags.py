"""The lists of strangers' tweets: hashtags, trends, and the newest of all."""

# ruff: noqa: RUF001
from datetime import timedelta
from typing import Any
from urllib.parse import quote

import pytest
from django.core.cache import caches
from django.utils import timezone
from rest_framework.test import APIClient

from accounts import services as accounts_services
from accounts.models import User
from common.ids import first_id_at
from tests.support.factories import UserFactory
from tests.support.features.timelines import Person
from tests.support.features.tweets import write
from tests.support.responses import assert_refused
from tweets import services, trends
from tweets.models import TweetTag
from tweets.trends import Trend


def tagged(client: APIClient, tag: str, **query: Any) -> list[str]:
    """The contents of the tweets with the hashtag."""
    answer = client.get(f"/tags/{quote(tag, safe='')}/tweets", query)
    assert answer.status_code == 200, answer.content
    return [tweet["content"] for tweet in answer.json()["tweets"]]


# Pages of hashtags


@pytest.mark.parametrize(
    ("content", "tags"),
    [
        ("#Café", ["café", "CAFE", "Cafe\u0301", "ｃａｆｅ"]),
        ("#cafe", ["café"]),
        ("＃東京タワー", ["東京タワー"]),
        ("#ｶﾀｶﾅ", ["カタカナ"]),
        ("#서울", ["서울", "\u1109\u1165\u110b\u116e\u11af"]),
        ("#خانه\u200cها", ["خانه\u200cها", "خانهها"]),
        ("#snow2026", ["snow2026", "SNOW2026"]),
        ("#snow❄️", ["snow"]),
        ("#2_fast", ["2_fast"]),
        ("#" + "e\u0301" * 279, ["é" * 279, "e" * 279]),
    ],
)
def test_a_hashtag_is_found_however_it_is_spelled(
    api: APIClient, alice: User, content: str, tags: list[str]
) -> None:
    services.post_tweet(user_id=alice.id, content=content)
    for tag in tags:
        assert tagged(api, tag) == [content], ascii(tag)


def test_the_page_of_each_hashtag_in_an_answer_exists(as_alice: APIClient) -> None:
    for content in ("#" + "e\u0301" * 279, "#" + "ﬃ" * 139, "#a\u200db\u200d"):
        tweet = as_alice.post("/tweet", {"content": content}).json()["tweet"]
        assert content in tagged(as_alice, tweet["entities"]["hashtags"][0]["tag"])


@pytest.mark.parametrize(
    "text",
    ["2026", "", " ", "#snow", "snow ", "a b", "a-b", "❄️", "😀", "\u200d", "e" * 300, "\0", "a\0",
     "%", "\ud7ff", "a/b"],
)  # fmt: skip
def test_a_text_that_is_no_hashtag_is_not_found(api: APIClient, db: None, text: str) -> None:
    assert_refused(api.get(f"/tags/{quote(text, safe='')}/tweets"), 404)


@pytest.mark.core
def test_a_hashtags_page_is_newest_first_with_replies(
    api: APIClient, alice: User, bob: User
) -> None:
    first = services.post_tweet(user_id=alice.id, content="#snow 1")
    services.reply(parent_id=first.id, user_id=bob.id, content="#Snow 2 #snow")
    services.post_tweet(user_id=bob.id, content="snow 3")
    services.post_tweet(user_id=bob.id, content="#snow 4")
    assert tagged(api, "snow") == ["#snow 4", "#Snow 2 #snow", "#snow 1"]
    assert tagged(api, "snow", limit=1) == ["#snow 4"]


# Trends


def use(tag: str, *authors: User, age: timedelta = timedelta(), **fields: Any) -> None:
    for author in authors:
        tweet = write(author, id=first_id_at(timezone.now() - age), **fields)
        TweetTag.objects.create(tag=tag, tweet_id=tweet.id)


@pytest.fixture
def people(db: None) -> list[User]:
    return UserFactory.create_batch(4)


@pytest.mark.core
def test_a_trend_counts_authors_and_not_tweets(api: APIClient, people: list[User]) -> None:
    use("snow", *people)
    use("ice", *people[:3], *people[:3])
    assert api.get("/trends").json() == {
        "trends": [
            {"tag": "snow", "name": "snow", "num_authors": 4},
            {"tag": "ice", "name": "ice", "num_authors": 3},
        ]
    }


def test_trends_leave_out_the_hashtags_that_the_viewer_mutes(
    api: APIClient, people: list[User]
) -> None:
    for tag in ("Snow", "WorldCup", "ice", "rain"):
        use(tag, *people)
    reader = Person(people[0])
    reader.mute_word("#snow")
    reader.mute_word("world cup", action="warn")
    reader.mute_word("ice", contexts=["home"])

    assert {one["tag"] for one in reader.client.get("/trends").json()["trends"]} == {"ice", "rain"}
    assert len(api.get("/trends").json()["trends"]) == 4


def test_two_people_make_no_trend_and_hide_none(people: list[User]) -> None:
    use("snow", *people, age=timedelta(hours=5))
    for number in range(trends.MAX_TRENDS):
        use(f"buy{number}", *people[:2], *people[:2])
    assert trends.calculate() == [Trend("snow", 4)]


def test_new_uses_count_more_than_old_ones(people: list[User]) -> None:
    use("old", *people, age=timedelta(hours=13))
    use("new", *people[:3])
    use("ancient", *people, age=timedelta(days=8))
    assert trends.calculate() == [Trend("new", 3), Trend("old", 4)]


def test_sensitive_tweets_and_suspended_authors_make_no_trend(
    people: list[User], accounts_down: Any
) -> None:
    spammers = UserFactory.create_batch(3)
    use("snow", *people, spammers[0])
    use("nude", *people, sensitive=True)
    for number in range(trends.MAX_TRENDS + 1):
        use(f"spam{number}", *people[:2], *spammers)
    for user in spammers:
        accounts_services.suspend(user_id=user.id)
    assert trends.calculate() == [Trend("snow", 4)]
    accounts_down()
    assert trends.read() == {}


def test_one_request_a_minute_calculates_the_trends(
    api: APIClient, people: list[User], django_assert_num_queries: Any
) -> None:
    use("snow", *people)
    first = api.get("/trends").json()
    use("rain", *people)
    with django_assert_num_queries(0):
        assert api.get("/trends").json() == first
    caches["default"].delete("shown-trends:fresh")  # as after a minute
    assert len(api.get("/trends").json()["trends"]) == 2
    with django_assert_num_queries(0):
        assert len(api.get("/trends").json()["trends"]) == 2


# The newest of all


def test_the_public_list_has_no_replies_and_reposts(api: APIClient, alice: User, bob: User) -> None:
    first = services.post_tweet(user_id=alice.id, content="1")
    services.reply(parent_id=first.id, user_id=bob.id, content="2")
    services.repost(tweet_id=first.id, user_id=bob.id)
    services.post_tweet(user_id=bob.id, content="3")
    page = api.get("/public", {"limit": 1}).json()
    rest = api.get("/public", {"limit": 1, "cursor": page["next"]}).json()
    assert [tweet["content"] for tweet in page["tweets"] + rest["tweets"]] == ["3", "1"]
    assert rest["next"] is None
