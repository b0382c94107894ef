"""Responses have the shapes that the OpenAPI description gives them."""

from typing import Any

import pytest
from rest_framework import serializers
from rest_framework.test import APIClient

from accounts.models import User
from tests.support.factories import UserFactory
from tests.support.responses import assert_shaped
from tweets import serializers as shapes
from tweets import services
from tweets.models import Tweet

CONTENT = "The first #snow, @bob: example.com/snow"


@pytest.fixture
def tweet(alice: User, bob: User) -> Tweet:
    """A reply with a reply, a quote and a repost. All contents have all kinds of entities."""
    first = services.post_tweet(user_id=alice.id, content=CONTENT)
    made = services.reply(
        user_id=alice.id, parent_id=first.id, content=CONTENT, poll={"options": ["a", "b"]}
    )
    services.repost(tweet_id=made.id, user_id=bob.id)
    services.like(tweet_id=made.id, user_id=bob.id)
    services.reply(parent_id=made.id, user_id=bob.id, content=CONTENT)
    services.post_tweet(user_id=bob.id, content=CONTENT, quote_of=made.id)
    services.pin(tweet_id=made.id, user_id=alice.id)
    return Tweet.objects.get(id=made.id)


@pytest.mark.parametrize(
    ("address", "shape"),
    [
        ("/tweet", shapes.OwnTweetsAnswer),
        ("/tweet/{tweet}", shapes.ThreadAnswer),
        ("/tweet/{tweet}/quotes", shapes.QuotesAnswer),
        ("/tweet/{tweet}/history", shapes.VersionsAnswer),
        ("/users/alice/tweets", shapes.ProfileTweetsAnswer),
        ("/tags/SNOW/tweets", shapes.TweetsAnswer),
        ("/public", shapes.TweetsAnswer),
        ("/trends", shapes.TrendsAnswer),
    ],
)
def test_responses_to_reads_have_their_shapes(
    as_alice: APIClient,
    api: APIClient,
    tweet: Tweet,
    address: str,
    shape: type[serializers.Serializer[Any]],
) -> None:
    for user in UserFactory.create_batch(3):
        services.post_tweet(user_id=user.id, content=CONTENT)  # makes a trend
    for client in (as_alice, api) if address != "/tweet" else (as_alice,):
        assert_shaped(client.get(address.format(tweet=tweet.id)).json(), shape())


@pytest.mark.parametrize(
    ("method", "address"),
    [
        ("post", "/tweet"),
        ("post", "/tweet/{tweet}/reply"),
        ("post", "/tweet/{tweet}/like"),
        ("delete", "/tweet/{tweet}/like"),
        ("post", "/tweet/{tweet}/repost"),
        ("delete", "/tweet/{tweet}/repost"),
        ("post", "/tweet/{tweet}/bookmark"),
        ("delete", "/tweet/{tweet}/bookmark"),
        ("post", "/tweet/{tweet}/pin"),
        ("delete", "/tweet/{tweet}/pin"),
        ("post", "/tweet/{tweet}/mute"),
        ("delete", "/tweet/{tweet}/mute"),
    ],
)
def test_responses_to_writes_have_their_shapes(
    as_alice: APIClient, tweet: Tweet, method: str, address: str
) -> None:
    body = {"content": CONTENT} if address.endswith(("tweet", "reply")) else None
    answer = getattr(as_alice, method)(address.format(tweet=tweet.id), body)
    is_repost = method == "post" and address.endswith("repost")
    assert_shaped(answer.json(), shapes.RepostAnswer() if is_repost else shapes.TweetAnswer())


def test_the_response_to_a_deletion_has_its_shape(as_alice: APIClient, tweet: Tweet) -> None:
    assert_shaped(as_alice.delete(f"/tweet/{tweet.id}").json(), shapes.MessageAnswer())
