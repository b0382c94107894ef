"""The calls that maintain each user's number of tweets."""

from collections.abc import Collection
from dataclasses import replace

from accounts import selectors, services
from accounts.models import MAX_KEY_LENGTH
from common.drift import Drift
from common.errors import Malformed
from grpc_services.clients import tweet_counts
from grpc_services.clients.tweet_counts import TweetIncrement

MAX_DELTA = 2**31 - 1


@tweet_counts.apply_increment.implement
def apply_increment(increment: TweetIncrement) -> set[int]:
    return apply_increments([increment])


@tweet_counts.apply_increments.implement
def apply_increments(increments: Collection[TweetIncrement]) -> set[int]:
    for increment in increments:
        key = increment.idempotency_key
        if not key or len(key) > MAX_KEY_LENGTH or not key.isprintable():
            raise Malformed(f"idempotency_key: must be 1 to {MAX_KEY_LENGTH} printable characters")
        if abs(increment.delta) > MAX_DELTA:
            raise Malformed(f"delta: must be between -{MAX_DELTA} and {MAX_DELTA}")
    return services.increment_tweets(
        replace(increment, delta=increment.delta or 1) for increment in increments
    )


@tweet_counts.list_stored.implement
def list_stored(*, after_id: int, limit: int) -> dict[int, int]:
    return dict(selectors.list_num_tweets(after_id=after_id, limit=limit))


@tweet_counts.correct.implement
def correct(drift: Collection[Drift]) -> set[int]:
    return {
        counter.id
        for counter in drift
        if not services.repair_num_tweets(
            user_id=counter.id, stored=counter.stored, counted=counter.counted
        )
    }
