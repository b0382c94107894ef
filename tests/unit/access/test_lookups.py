"""`GET /users`, `GET /tweets` and a user's public tweets. The visibility table has their rules."""

from collections.abc import Callable
from typing import Any

import pytest
from rest_framework.test import APIClient

from accounts import services
from accounts.models import User
from common.ids import new_id
from tests.support.factories import TweetFactory, UserFactory
from tests.support.features.tweets import write
from tests.support.fixture_types import SignIn
from tweets.selectors import profiles

BEYOND_ALL_IDS = "9" * 19


def usernames(response: Any) -> list[str]:
    return [user["username"] for user in response.json()["users"]]


def contents(response: Any) -> list[str]:
    return [tweet["content"] for tweet in response.json()["tweets"]]


def test_users_come_once_and_in_the_order_given(
    api: APIClient, alice: User, bob: User, carol: User
) -> None:
    query = {
        "ids": f"{carol.id},{new_id()},{BEYOND_ALL_IDS},{carol.id}",
        "usernames": "BOB,nobody,carol,alice",
    }

    assert usernames(api.get("/users", query)) == ["carol", "bob", "alice"]
    assert usernames(api.get("/users")) == []


@pytest.mark.core
def test_a_username_does_not_find_a_blocker(
    sign_in: SignIn, alice: User, bob: User, carol: User
) -> None:
    services.block(user_id=alice.id, target_id=bob.id)

    assert usernames(sign_in(bob).get("/users?usernames=alice,carol")) == ["carol"]


def test_an_outage_does_not_look_like_unknown_users(
    api: APIClient, alice: User, accounts_down: Callable[[], None]
) -> None:
    accounts_down()

    assert api.get("/users", {"ids": alice.id}).status_code == 503


def test_tweets_come_once_and_in_the_order_given(api: APIClient, alice: User) -> None:
    first, second = write(alice, "first"), write(alice, "second")
    ids = f"{second.id},{new_id()},{BEYOND_ALL_IDS},{first.id},{second.id}"

    assert contents(api.get("/tweets", {"ids": ids})) == ["second", "first"]


@pytest.mark.parametrize("path", ["/users", "/tweets"])
@pytest.mark.parametrize("ids", ["", "a", "1,", "1, 2", "1\n", "007", ",".join(["1"] * 101)])
def test_a_bad_list_is_refused_by_its_name(api: APIClient, path: str, ids: str) -> None:
    response = api.get(path, {"ids": ids})

    assert response.status_code == 400
    assert list(response.json()["error"]["fields"]) == ["ids"]


def test_a_hundred_tweets_take_as_many_queries_as_one(
    api: APIClient, db: None, django_assert_num_queries: Any
) -> None:
    authors = UserFactory.create_batch(10)
    tweets = [TweetFactory.create(user_id=author.id) for author in authors * 10]

    with django_assert_num_queries(2):  # the tweets, and their authors
        response = api.get("/tweets", {"ids": ",".join(str(tweet.id) for tweet in tweets)})

    assert len(contents(response)) == 100


def test_a_users_public_tweets_have_replies_but_no_reposts_or_imports(
    api: APIClient, alice: User, bob: User
) -> None:
    of_bob = write(bob)
    write(alice, "own")
    write(alice, "imported", imported=True)
    write(alice, "", repost_of_id=of_bob.id)
    write(alice, "reply", parent_id=of_bob.id)

    first = api.get("/users/alice/tweets/public?limit=1")
    rest = api.get("/users/alice/tweets/public", {"cursor": first.json()["next"]})

    assert (contents(first), contents(rest)) == (["reply"], ["own"])
    assert api.get("/users/nobody/tweets/public").status_code == 404


def test_public_tweets_are_sought_among_the_newest_entries_only(
    api: APIClient, alice: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(profiles, "PUBLIC_DEPTH", 2)
    write(alice, "too deep")
    write(alice, "found")
    write(alice, "unlisted", visibility="unlisted")

    assert contents(api.get("/users/alice/tweets/public")) == ["found"]
