"""Hashtags that begin with what somebody types."""

from typing import Any

import pytest
from rest_framework.test import APIClient

from accounts.models import User
from accounts.services import block, suspend
from tests.support.factories import TweetFactory, UserFactory
from tests.support.fixture_types import SignIn
from tweets.models import Tweet, TweetTag
from tweets.services import post_tweet

pytestmark = pytest.mark.embedded


def find(client: APIClient, q: str, **query: Any) -> list[str]:
    tags: list[str] = client.get("/search/tags", {"q": q, **query}).json()["tags"]
    return tags


def test_trends_come_first(sign_in: SignIn, alice: User, empty_redis: None) -> None:
    post_tweet(user_id=alice.id, content="#snail #Snow #rain")
    for _ in range(2):
        post_tweet(user_id=UserFactory.create().id, content="#snow")
    client = sign_in(alice)

    assert find(client, "sn") == ["snow", "snail"]
    assert find(client, "#SNÖ", limit=1) == ["snow"]
    assert find(client, "x") == []


def test_popular_hashtags_cost_as_much_as_others(
    sign_in: SignIn, alice: User, django_assert_num_queries: Any, empty_redis: None
) -> None:
    ids = range(1, 500)
    Tweet.objects.bulk_create(TweetFactory.build(id=id, user_id=alice.id) for id in ids)
    TweetTag.objects.bulk_create(
        TweetTag(tag=f"new{tag}", tweet_id=id) for tag in "abc" for id in ids
    )
    client = sign_in(alice)
    assert find(client, "new") == ["newa", "newb", "newc"]

    with django_assert_num_queries(2):
        find(client, "new")


@pytest.mark.django_db(transaction=True)  # the cache is invalidated after the commit
def test_only_hashtags_of_people_whom_one_may_see_are_suggested(
    sign_in: SignIn, alice: User, bob: User, carol: User, empty_redis: None
) -> None:
    post_tweet(user_id=alice.id, content="#snow")
    for hidden in (bob, carol):
        for _ in range(3):
            post_tweet(user_id=hidden.id, content="#snow #sneer")
    client = sign_in(alice)
    assert set(find(client, "sn")) == {"sneer", "snow"}

    suspend(user_id=carol.id)
    assert set(find(client, "sn")) == {"sneer", "snow"}
    block(user_id=alice.id, target_id=bob.id)
    assert find(client, "sn") == ["snow"]
