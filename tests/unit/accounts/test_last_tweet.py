"""The day of a user's last tweet."""

from datetime import date

import pytest

from accounts.models import User
from grpc_services.clients import accounts, tweet_counts
from grpc_services.clients.tweet_counts import TweetIncrement
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tweets.models import Tweet

pytestmark = pytest.mark.embedded

MONDAY, TUESDAY = date(2026, 11, 23), date(2026, 11, 24)


def read_day(person: Person) -> str | None:
    return person.client.get(f"/users/{person.id}").json()["user"]["last_tweeted_on"]


def test_a_tweet_sets_it_and_a_message_does_not(alice: User, bob: User, drain: Drain) -> None:
    author = Person(alice)
    author.post("@bob psst", visibility="mentioned")
    drain()
    assert read_day(author) is None

    tweet = Tweet.objects.get(id=author.post())
    drain()

    assert read_day(author) == tweet.created_at.date().isoformat()


@pytest.mark.parametrize("size", [1, 3], ids=["one by one", "in a batch"])
def test_a_late_event_and_a_deletion_leave_it(alice: User, size: int) -> None:
    increments = [
        TweetIncrement(user_id=alice.id, delta=1, idempotency_key="new", tweeted_on=TUESDAY),
        TweetIncrement(user_id=alice.id, delta=1, idempotency_key="late", tweeted_on=MONDAY),
        TweetIncrement(user_id=alice.id, delta=-1, idempotency_key="deleted"),
    ]

    for first in range(0, 3, size):
        tweet_counts.increment_tweets(increments[first : first + size])

    user = accounts.get_users([alice.id])[alice.id]
    assert (user.num_tweets, user.last_tweeted_on) == (1, TUESDAY)
