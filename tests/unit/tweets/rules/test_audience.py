"""The visibility of a new tweet that names none."""

from typing import Any

import pytest
from rest_framework.test import APIClient

from accounts.models import User
from common.redis.client import redis_client
from deploy.local import claims
from tests.support.features.tweets import write


@pytest.fixture
def locked(bob: User) -> User:
    User.objects.filter(id=bob.id).update(locked=True)
    return bob


def visibility(answer: Any) -> str:
    return str(answer.json()["tweet"]["visibility"])


@pytest.mark.core
def test_a_locked_account_posts_for_its_followers(as_bob: APIClient, locked: User) -> None:
    assert visibility(as_bob.post("/tweet", {"content": "hello"})) == "followers"
    public = {"content": "hello", "visibility": "public"}
    assert visibility(as_bob.post("/tweet", public)) == "public"


@pytest.mark.core
def test_after_locking_no_tweet_is_public_even_if_the_cached_profile_was_not_dropped(
    as_bob: APIClient,
) -> None:
    """The writer drops it after the commit, which this test's transaction never has."""
    assert visibility(as_bob.post("/tweet", {"content": "hello"})) == "public"
    as_bob.patch("/users/me", {"locked": True})
    assert visibility(as_bob.post("/tweet", {"content": "hello"})) == "followers"


@pytest.mark.core
@pytest.mark.parametrize(
    ("parent", "reply", "reply_of_locked"),
    [
        ("public", "public", "followers"),
        ("unlisted", "unlisted", "followers"),
        ("followers", "followers", "followers"),
        ("mentioned", "mentioned", "mentioned"),
    ],
)
def test_a_reply_is_not_wider_than_its_parent(
    as_bob: APIClient, bob: User, parent: str, reply: str, reply_of_locked: str
) -> None:
    tweet = write(bob, visibility=parent)
    assert visibility(as_bob.post(f"/tweet/{tweet.id}/reply", {"content": "hi"})) == reply
    User.objects.update(locked=True)
    claims.empty_redis(redis_client())
    answer = as_bob.post(f"/tweet/{tweet.id}/reply", {"content": "hi"})
    assert visibility(answer) == reply_of_locked


@pytest.mark.core
def test_whom_a_reply_answers_may_see_it(as_alice: APIClient, as_bob: APIClient, bob: User) -> None:
    tweet = write(bob)
    for name in ("followers", "mentioned"):
        body = {"content": "hi", "visibility": name}
        reply = as_alice.post(f"/tweet/{tweet.id}/reply", body).json()["tweet"]
        assert as_bob.get(f"/tweet/{reply['id']}").status_code == 200
