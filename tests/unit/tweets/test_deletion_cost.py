"""Deleting an account costs a fixed number of queries for each batch of its tweets."""

from contextlib import ExitStack

import pytest
from django.db import connections
from django.test.utils import CaptureQueriesContext

from accounts.models import User
from accounts.services.users import delete_user
from common.database.transactions import alias, aliases
from common.redis.client import redis_client
from feed.storage import keys
from tests.support.factories import TweetFactory, UserFactory
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tweets import services
from tweets.models import Like
from tweets.services import deletion


def count_queries_of_deleting(author: Person, drain: Drain) -> int:
    with ExitStack() as stack:
        captures = [stack.enter_context(CaptureQueriesContext(connections[a])) for a in aliases()]
        delete_user(user_id=author.id)
        drain()
    return sum(map(len, captures))


def test_followed_hashtags_add_no_queries_and_their_timelines_are_cleaned(
    bob: User, drain: Drain
) -> None:
    reader, counts = Person(bob), []
    reader.feed()
    for tag_count in (2, 12):
        author = Person(UserFactory.create())
        for number in range(tag_count):
            reader.follow_tag(f"topic{tag_count}x{number}")
            author.post(f"about #topic{tag_count}x{number}")
        drain()
        assert len(reader.feed_ids()) == tag_count

        counts.append(count_queries_of_deleting(author, drain))

        assert redis_client().lrange(keys.timeline(bob.id), 0, -1) == [b"0"]  # only its end
    assert counts[0] == counts[1]


def test_deleted_tweets_without_reactions_need_one_query(alice: User) -> None:
    authors = {tweet.id: alice.id for tweet in TweetFactory.create_batch(3, user_id=alice.id)}
    services.remove_tweets(authors)

    with CaptureQueriesContext(connections[alias("tweets")]) as queries:
        services.delete_dependent_rows(authors, batches=2)

    assert len(queries) == 1


def test_leftover_likes_are_found_without_a_query_for_each_tweet(
    alice: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    counts = []
    for tweet_count in (4, 20):
        tweets = TweetFactory.create_batch(tweet_count, user_id=alice.id)
        authors = {tweet.id: alice.id for tweet in tweets}
        services.remove_tweets(authors)
        Like.objects.bulk_create(Like(tweet_id=id, user_id=1) for id in authors)
        with monkeypatch.context() as patch:
            patch.setattr(deletion, "BATCH_SIZE", 1)
            with CaptureQueriesContext(connections[alias("tweets")]) as queries:
                services.delete_dependent_rows(authors, batches=1)
        counts.append(len(queries))

    assert counts[0] == counts[1]
