"""Counters, index and cache equal the tables, in whatever order events are handled.

The workers of tweets and search get each message twice or more, in any order, in batches of any
size, and two workers at once. tests/unit/feed/test_properties.py tests the workers of feed.
"""

import random
from typing import Any

import hypothesis
import pytest
from django.test import TestCase
from hypothesis import Phase, given
from hypothesis import strategies as st
from rest_framework.test import APIClient

from accounts import services as accounts
from accounts.auth import tokens
from accounts.models import TweetCount, User
from common.http.revocation import revocations
from common.redis.client import redis_client
from deploy.local import claims
from hydration.read import load
from messaging.models import OutboxEvent
from search.handlers import WORKER as SEARCH
from search.index import index
from tests.support.deliveries import Backlog, shufflers
from tests.support.factories import UserFactory
from tweets import services as tweets
from tweets.handlers import WORKER as TWEETS
from tweets.models import Like, Tweet
from upkeep.auditing import cache, counters
from upkeep.auditing import index as index_audit

WORKERS = (TWEETS, SEARCH)
PEOPLE = 3
person = st.integers(0, PEOPLE - 1)
which = st.integers(0, 20)

# Users write more often than they delete.
action = st.one_of(
    *[st.tuples(st.just("post"), person)] * 3,
    *[st.tuples(st.just(name), person, which) for name in ("reply", "like", "repost", "read")],
    st.tuples(st.just("unlike"), person, which),
    st.tuples(st.just("undo_repost"), person, which),
    st.tuples(st.just("delete"), which),
    st.tuples(st.just("suspend"), person),
    st.tuples(st.just("restore"), person),
    st.tuples(st.just("go"), person),
    st.tuples(st.just("write_late"), person, which),
    st.tuples(st.just("handle_some"), shufflers),
)
actions = st.lists(action, min_size=4, max_size=25)


class Scenario:
    """Three people, their actions, and the messages that these publish."""

    def __init__(self) -> None:
        claims.empty_redis(redis_client())
        revocations.reset()
        index().clear()
        for model in (OutboxEvent, Like, Tweet, TweetCount, User):
            model.objects.all().delete()
        self.people = [UserFactory.create(username=f"person_{n}") for n in range(PEOPLE)]
        self.suspended: set[int] = set()
        self.gone: set[int] = set()
        self.backlog = Backlog(*WORKERS)

    def do(self, action: tuple[Any, ...]) -> None:
        name, *arguments = action
        getattr(self, name)(*arguments)

    def post(self, who: int) -> None:
        if user_id := self._acting(who):
            tweets.post_tweet(user_id=user_id, content="hello")

    def reply(self, who: int, number: int) -> None:
        if (user_id := self._acting(who)) and (tweet := self._tweet(number)):
            tweets.reply(user_id=user_id, parent_id=tweet.id, content="hi")

    def like(self, who: int, number: int) -> None:
        self._to_a_tweet(tweets.like, who, number)

    def unlike(self, who: int, number: int) -> None:
        self._to_a_tweet(tweets.unlike, who, number)

    def repost(self, who: int, number: int) -> None:
        self._to_a_tweet(tweets.repost, who, number)

    def undo_repost(self, who: int, number: int) -> None:
        self._to_a_tweet(tweets.undo_repost, who, number)

    def read(self, who: int, number: int) -> None:
        """Reads the tweet, which caches it."""
        if (user_id := self._acting(who)) and (tweet := self._tweet(number)):
            load([tweet.id], viewer_id=user_id)
            token = tokens.issue(User.objects.get(id=user_id)).token
            answer = APIClient().get(
                f"/tweet/{tweet.id}", headers={"authorization": f"Bearer {token}"}
            )
            assert answer.status_code in (200, 404)

    def delete(self, number: int) -> None:
        if tweet := self._tweet(number):
            tweets.remove_tweets([tweet.id])

    def suspend(self, who: int) -> None:
        if user_id := self._acting(who):
            accounts.suspend(user_id=user_id)
            self.suspended.add(who)

    def restore(self, who: int) -> None:
        if who in self.suspended:
            accounts.restore(user_id=self.people[who].id)
            self.suspended.remove(who)

    def go(self, who: int) -> None:
        if user_id := self._acting(who):
            accounts.delete_user(user_id=user_id)
            self.gone.add(who)

    def write_late(self, who: int, number: int) -> None:
        """Writes with a token that is valid longer than its account exists."""
        if who in self.gone and (tweet := self._tweet(number)):
            user_id = self.people[who].id
            tweets.post_tweet(user_id=user_id, content="late")
            tweets.reply(user_id=user_id, parent_id=tweet.id, content="late")
            tweets.like(user_id=user_id, tweet_id=tweet.id)
            tweets.repost(user_id=user_id, tweet_id=tweet.id)

    def handle_some(self, chance: random.Random) -> None:
        self.backlog.handle_some(chance)

    def _acting(self, who: int) -> int | None:
        return None if who in self.suspended | self.gone else int(self.people[who].id)

    def _tweet(self, number: int) -> Tweet | None:
        """One of the tweets whose authors are visible."""
        hidden = [self.people[who].id for who in self.suspended | self.gone]
        found = list(Tweet.objects.tweets().exclude(user_id__in=hidden).order_by("id"))
        return found[number % len(found)] if found else None

    def _to_a_tweet(self, do: Any, who: int, number: int) -> None:
        if (user_id := self._acting(who)) and (tweet := self._tweet(number)):
            do(user_id=user_id, tweet_id=tweet.id)


def expect_no_differences() -> None:
    checks = (counters.CHECK, index_audit.CHECK, cache.CHECK)
    assert [f for check in checks for page in check.find() for f in page.findings] == []
    users = set(User.objects.values_list("id", flat=True))
    existing = dict(Tweet.objects.tweets().values_list("id", "user_id"))
    reposts = list(Tweet.objects.reposts())
    likes = list(Like.objects.all())
    assert {*existing.values()} <= users
    assert {row.user_id for row in reposts} | {row.user_id for row in likes} <= users
    assert {row.repost_of_id for row in reposts} | {row.tweet_id for row in likes} <= {*existing}
    published = list(OutboxEvent.objects.values_list("routing_key", flat=True))
    assert published.count("tweet.created") - published.count("tweet.deleted") == len(existing)
    assert published.count("tweet.reposted") - published.count("tweet.unreposted") == len(reposts)


@pytest.mark.core
@given(actions=actions, chance=shufflers)
def test_handling_in_any_order_ends_without_differences(
    db: None, actions: list[tuple[Any, ...]], chance: random.Random
) -> None:
    with TestCase.captureOnCommitCallbacks(execute=True):
        scenario = Scenario()
    for action in actions:
        with TestCase.captureOnCommitCallbacks(execute=True):  # they invalidate the cache
            scenario.do(action)
    scenario.backlog.handle_all(chance)
    expect_no_differences()


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
@given(actions=actions, chances=st.tuples(shufflers, shufflers))
@hypothesis.settings(phases=[Phase.reuse, Phase.generate])  # a race may not recur in shrinking
def test_two_workers_at_once_end_without_differences(
    actions: list[tuple[Any, ...]], chances: tuple[random.Random, random.Random]
) -> None:
    """Both handle all messages, each in an order of its own, and start at the same moment."""
    scenario = Scenario()
    for action in actions:
        scenario.do(action)
    scenario.backlog.handle_all_at_once(chances)
    expect_no_differences()
