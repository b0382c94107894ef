"""Counting tweets by the accounts client, one by one and in batches, over both transports."""

from itertools import batched

import pytest

from accounts import services
from accounts.models import User as UserRow
from common.errors import Malformed
from grpc_services.clients import accounts, tweet_counts
from grpc_services.clients.tweet_counts import TweetIncrement

SERVICES = (accounts.SERVICE,)

pytestmark = pytest.mark.usefixtures("transport")


def increment(user_id: int, *, delta: int = 1, key: str) -> TweetIncrement:
    return TweetIncrement(user_id=user_id, delta=delta, idempotency_key=key)


@pytest.mark.parametrize("size", [1, 2, 5])
def test_increment_tweets_counts_once_per_key(alice: UserRow, size: int) -> None:
    pairs = [("1", 1), ("1", 1), ("2", -1), ("3", 5), ("3", 7)]
    for batch in batched(pairs, size):
        assert (
            tweet_counts.increment_tweets(
                [increment(alice.id, delta=delta, key=key) for key, delta in batch]
            )
            == set()
        )
    alice.refresh_from_db()
    assert alice.num_tweets == 5


def test_increment_tweets_by_zero_counts_one(alice: UserRow) -> None:
    tweet_counts.increment_tweets([increment(alice.id, delta=0, key="1")])
    alice.refresh_from_db()
    assert alice.num_tweets == 1


def test_a_deletion_may_be_counted_before_its_creation(alice: UserRow) -> None:
    tweet_counts.increment_tweets([increment(alice.id, delta=-1, key="1")])
    user = accounts.find_user(user_id=alice.id)
    assert user is not None
    assert user.num_tweets == 0
    tweet_counts.increment_tweets([increment(alice.id, key="2")])
    alice.refresh_from_db()
    assert alice.num_tweets == 0


@pytest.mark.parametrize("others", [(), ("2",)])
def test_increment_tweets_of_an_unknown_user_does_not_use_the_key(
    alice: UserRow, bob: UserRow, others: tuple[str, ...]
) -> None:
    services.delete_user(user_id=bob.id)
    counted = [increment(alice.id, key=key) for key in others]
    for unknown_id in (7, bob.id):
        unknown = tweet_counts.increment_tweets([increment(unknown_id, key="1"), *counted])
        assert unknown == {unknown_id}
    tweet_counts.increment_tweets([increment(alice.id, key="1")])
    alice.refresh_from_db()
    assert alice.num_tweets == 1 + len(others)


def test_tweets_of_a_suspended_user_are_counted(alice: UserRow) -> None:
    services.suspend(user_id=alice.id)
    assert tweet_counts.increment_tweets([increment(alice.id, key=key) for key in "12"]) == set()
    alice.refresh_from_db()
    assert alice.num_tweets == 2


@pytest.mark.parametrize("key", ["", "x" * 65, "a\x00b"])
def test_increment_tweets_needs_valid_keys(alice: UserRow, key: str) -> None:
    for others in ([], [increment(alice.id, key="1")]):
        with pytest.raises(Malformed):
            tweet_counts.increment_tweets([*others, increment(alice.id, key=key)])
    alice.refresh_from_db()
    assert alice.num_tweets == 0


@pytest.mark.parametrize("delta", [2**31, -(2**31), 2**63 - 1, -(2**63)])
def test_increment_tweets_refuses_huge_deltas(alice: UserRow, delta: int) -> None:
    with pytest.raises(Malformed):
        tweet_counts.increment_tweets([increment(alice.id, delta=delta, key="1")])


def test_any_number_of_increments_is_counted(alice: UserRow) -> None:
    increments = [increment(alice.id, key=str(number)) for number in range(1001)]
    assert tweet_counts.increment_tweets(increments) == set()
    alice.refresh_from_db()
    assert alice.num_tweets == 1001
    assert tweet_counts.increment_tweets([]) == set()
