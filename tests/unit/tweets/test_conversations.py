"""`GET /tweet/{id}?depth=3`."""

from typing import Any

import pytest
from django.db import connections
from django.test.utils import CaptureQueriesContext
from rest_framework.test import APIClient

from accounts.models import User
from common.database.transactions import alias
from common.redis.client import redis_client
from deploy.local import claims
from tweets import services
from tweets.models import Gap, Tweet


def say(author: User, parent_id: int, text: str = "hi", **options: Any) -> int:
    return services.reply(parent_id=parent_id, user_id=author.id, content=text, **options).id


def talk(parent_id: int, *authors: User) -> list[int]:
    """Each answers the one before. The texts count from 1."""
    return [parent_id := say(one, parent_id, str(n)) for n, one in enumerate(authors, start=1)]


def read(api: APIClient, tweet_id: int, **query: Any) -> Any:
    return api.get(f"/tweet/{tweet_id}", {"depth": 3, **query}).json()


def outline(tweet: Any) -> str:
    below = [f"{one['content']}({outline(one)})".removesuffix("()") for one in tweet["replies"]]
    return " ".join([*below, f"+{tweet['more']}"] if tweet["more"] else below)


@pytest.mark.core
def test_depth_is_the_number_of_levels(
    api: APIClient, tweet: Tweet, alice: User, bob: User
) -> None:
    talk(tweet.id, bob, alice, bob, alice)

    assert outline(read(api, tweet.id)) == "1(2(3(+1)))"
    assert outline(read(api, tweet.id, depth=1)) == "1(+1)"
    assert "depth" in read(api, tweet.id, depth=4)["error"]["fields"]
    plain = api.get(f"/tweet/{tweet.id}").json()
    assert "more" not in plain | plain["replies"][0]


@pytest.mark.parametrize(("sort", "order"), [("oldest", "ab"), ("newest", "ba"), ("top", "ab")])
def test_the_authors_parts_come_first_and_once(
    api: APIClient, tweet: Tweet, alice: User, bob: User, sort: str, order: str
) -> None:
    say(bob, tweet.id, "a")
    parts = talk(tweet.id, alice, alice, alice, alice)
    say(bob, parts[0])
    say(bob, say(alice, tweet.id, "PS"), "thanks")
    say(bob, tweet.id, "b")

    first = read(api, tweet.id, sort=sort, limit=1)

    assert outline(first) == f"1(2(3(4)) +1) PS(thanks) {order[0]} +1"
    assert outline(read(api, tweet.id, sort=sort, cursor=first["next"])) == order[1]


def test_hidden_replies_are_left_out_on_each_level(
    as_alice: APIClient, tweet: Tweet, alice: User, bob: User
) -> None:
    say(alice, tweet.id, "part", visibility="followers")
    for id in talk(tweet.id, bob, alice):
        say(alice, id, "secret", visibility="mentioned")

    assert outline(read(APIClient(), tweet.id)) == "1(2)"
    assert outline(read(as_alice, tweet.id)) == "part 1(2(secret) secret)"


@pytest.mark.parametrize("deleted", [(1, 2), (2, 1)])
def test_a_conversation_goes_on_across_deleted_replies(
    api: APIClient, tweet: Tweet, bob: User, deleted: tuple[int, int]
) -> None:
    ids = talk(tweet.id, bob, bob, bob, bob)
    for position in deleted:
        services.delete_tweet(tweet_id=ids[position], user_id=bob.id)

    above = read(api, ids[3])["ancestors"]

    assert [one and int(one["id"]) for one in above] == [tweet.id, ids[0], None, None]
    assert outline(read(api, tweet.id)) == "1(4)"
    assert outline(read(api, tweet.id, depth=1)) == "1(+1)"
    assert outline(read(api, ids[0])) == "4"


def test_the_first_tweet_is_above_a_deletion_of_an_earlier_version(
    api: APIClient, tweet: Tweet, bob: User
) -> None:
    middle, last = talk(tweet.id, bob, bob)
    services.delete_tweet(tweet_id=middle, user_id=bob.id)
    Gap.objects.all().delete()

    assert [one and int(one["id"]) for one in read(api, last)["ancestors"]] == [tweet.id, None]


@pytest.mark.in_process  # counts queries
def test_queries_do_not_grow_with_the_conversation(
    api: APIClient, tweet: Tweet, alice: User, bob: User
) -> None:
    counts = set()
    for size in (1, 6):
        talk(tweet.id, *[alice] * size)
        for _ in range(size):
            talk(tweet.id, bob, alice, bob)
        claims.empty_redis(redis_client())
        with CaptureQueriesContext(connections[alias("tweets")]) as ran:
            read(api, tweet.id)
        counts.add(len([query for query in ran if "tweets_" in query["sql"]]))
    assert counts == {10}


def test_a_busy_branch_leaves_room_for_others(api: APIClient, tweet: Tweet, bob: User) -> None:
    busy = say(bob, tweet.id)
    for _ in range(30):
        say(bob, busy)
    talk(tweet.id, bob, bob)

    replies = read(api, tweet.id)["replies"]

    assert [(len(one["replies"]), one["more"]) for one in replies] == [(21, 9), (1, 0)]
