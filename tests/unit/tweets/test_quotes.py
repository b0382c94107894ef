"""Quotes, and the numbers of quotes."""

from typing import Any

import pytest
from rest_framework.test import APIClient

from accounts import services as accounts_services
from accounts.models import User
from tests.support.factories import TweetFactory
from tests.support.responses import assert_refused
from tweets import selectors, services
from tweets.models import Tweet


def quote(client: APIClient, tweet_id: int, **fields: str) -> Any:
    """The response to a quote of the tweet."""
    return client.post("/tweet", {"content": "look", "quote_of": str(tweet_id), **fields})


def num_quotes(tweet: Tweet) -> int:
    tweet.refresh_from_db()
    return tweet.num_quotes


@pytest.mark.core
def test_a_quote_shows_the_quoted_tweet(as_bob: APIClient, tweet: Tweet) -> None:
    shown = quote(as_bob, tweet.id).json()["tweet"]

    assert shown["quote_of"] == shown["quoted"]["id"] == str(tweet.id)
    assert shown["quoted"]["content"] == tweet.content
    assert shown["quoted"]["author"]["username"] == "alice"
    assert as_bob.get(f"/tweet/{shown['id']}").json()["tweet"] == shown
    assert num_quotes(tweet) == 1


def test_a_quote_of_a_quote_shows_one_level(as_bob: APIClient, tweet: Tweet) -> None:
    inner = quote(as_bob, tweet.id).json()["tweet"]
    outer = quote(as_bob, int(inner["id"])).json()["tweet"]
    assert outer["quoted"]["quote_of"] == str(tweet.id)
    assert "quoted" not in outer["quoted"]


def test_the_id_of_a_repost_quotes_its_original(
    as_bob: APIClient, tweet: Tweet, carol: User
) -> None:
    services.repost(tweet_id=tweet.id, user_id=carol.id)
    entry = Tweet.objects.reposts().get()
    assert quote(as_bob, entry.id).json()["tweet"]["quote_of"] == str(tweet.id)
    assert num_quotes(tweet) == 1


def test_an_author_may_quote_their_own_tweet(as_alice: APIClient, tweet: Tweet) -> None:
    assert quote(as_alice, tweet.id).status_code == 200
    assert num_quotes(tweet) == 1


def test_a_reply_may_quote_its_parent_or_another_tweet(as_bob: APIClient, tweet: Tweet) -> None:
    other: Tweet = TweetFactory.create(user_id=tweet.user_id)
    for quoted in (tweet, other):
        body = {"content": "look", "quote_of": str(quoted.id)}
        answer = as_bob.post(f"/tweet/{tweet.id}/reply", body).json()["tweet"]
        assert (answer["parent_id"], answer["quote_of"]) == (str(tweet.id), str(quoted.id))
    assert (num_quotes(tweet), tweet.num_replies, num_quotes(other)) == (1, 2, 1)


@pytest.mark.core
def test_a_deleted_quote_counts_no_more(as_bob: APIClient, tweet: Tweet) -> None:
    shown = quote(as_bob, tweet.id).json()["tweet"]
    as_bob.delete(f"/tweet/{shown['id']}")
    assert num_quotes(tweet) == 0
    assert selectors.find_counter_drift().items == []


@pytest.mark.django_db(transaction=True)  # the cache is invalidated after the commit
@pytest.mark.parametrize("gone", ["delete_tweet", "suspend"])
def test_a_quote_of_what_is_gone_shows_null(as_bob: APIClient, tweet: Tweet, gone: str) -> None:
    shown = quote(as_bob, tweet.id).json()["tweet"]
    as_bob.get("/feed")
    if gone == "suspend":
        accounts_services.suspend(user_id=tweet.user_id)
    else:
        services.delete_tweet(tweet_id=tweet.id, user_id=tweet.user_id)

    expected = shown | {"quoted": None}
    assert as_bob.get(f"/tweet/{shown['id']}").json()["tweet"] == expected
    assert as_bob.get("/tweet").json()["tweets"] == [expected]
    assert as_bob.get("/feed").json()["tweets"] == [expected]


@pytest.mark.parametrize("quoted", ["7", "nonsense", "007"])
def test_quoting_no_tweet_is_not_found(as_bob: APIClient, db: None, quoted: str) -> None:
    assert_refused(as_bob.post("/tweet", {"content": "look", "quote_of": quoted}), 404)
    assert not Tweet.objects.exists()


def test_quotes_are_listed_newest_first(as_bob: APIClient, tweet: Tweet) -> None:
    made = [quote(as_bob, tweet.id).json()["tweet"]["id"] for _ in range(3)]
    first = as_bob.get(f"/tweet/{tweet.id}/quotes?limit=2").json()
    second = as_bob.get(f"/tweet/{tweet.id}/quotes?limit=2&cursor={first['next']}").json()
    assert [one["id"] for one in first["tweets"] + second["tweets"]] == made[::-1]
    assert second["next"] is None
