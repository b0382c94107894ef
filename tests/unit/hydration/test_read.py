"""Tweets as several viewers see them, from the services and then from the cache."""

import pytest

from accounts.models import User
from hydration.read import load
from tests.support.factories import FollowFactory
from tweets import services

pytestmark = pytest.mark.embedded


@pytest.mark.core
@pytest.mark.parametrize("first", ["alice", "bob", "carol", None])
def test_no_viewer_gets_the_cached_answer_of_another(
    alice: User, bob: User, carol: User, first: str | None
) -> None:
    """Bob is mentioned and carol is not; otherwise they stand to alice in the same way."""
    tweets = [
        services.post_tweet(user_id=alice.id, content="@bob hello", visibility=visibility).id
        for visibility in ("followers", "mentioned")
    ]
    quotes = [
        services.post_tweet(user_id=alice.id, content="look", quote_of=tweets[0]).id
        for _ in range(2)
    ]
    viewers = {"alice": alice.id, "bob": bob.id, "carol": carol.id, None: None}
    order = sorted(viewers, key=lambda name: name != first)

    for name in [*order, *order]:
        seen = load([*tweets, *quotes], viewer_id=viewers[name])
        may_see = name in ("alice", "bob")
        assert [tweet.is_visible for tweet in seen] == [may_see, may_see, True, True], name
        assert [b'"quoted":null' in tweet.json for tweet in seen[2:]] == [not may_see] * 2, name


@pytest.mark.core
def test_a_follower_and_a_stranger_get_answers_of_their_own(
    alice: User, bob: User, carol: User
) -> None:
    tweet = services.post_tweet(user_id=alice.id, content="hello", visibility="followers")
    FollowFactory.create(follower=bob, following=alice)
    for _ in range(2):
        assert [one.is_visible for one in load([tweet.id], viewer_id=bob.id)] == [True]
        assert [one.is_visible for one in load([tweet.id], viewer_id=carol.id)] == [False]
