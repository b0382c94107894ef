"""The calls by which the tweets service keeps `num_tweets` in the accounts service."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date

from common.drift import Drift
from common.errors import NotFound
from grpc_services.clients import accounts
from grpc_services.clients.calls import MAX_IDS, call
from grpc_services.generated import user_service_pb2 as pb
from grpc_services.rpcs import rpc


@dataclass(frozen=True, slots=True, kw_only=True)
class TweetIncrement:
    """A change of a user's number of tweets. It is applied once per idempotency key."""

    user_id: int
    delta: int  # 0 means 1, as in the public method
    idempotency_key: str
    tweeted_on: date | None = None  # the day of a new tweet, in UTC


def increment_tweets(increments: Collection[TweetIncrement]) -> set[int]:
    """Applies each increment once per idempotency key. Returns the ids of unknown users.

    A single increment goes to the public method `IncrementTweets`, which the guide's tests expect.
    """
    if len(increments) == 1:
        return apply_increment(*increments)
    return apply_increments(increments)


@rpc(accounts.SERVICE, idempotent=True, protobuf="user_service.User/IncrementTweets")
def apply_increment(increment: TweetIncrement) -> set[int]:
    request = pb.IncrementTweetsReq(
        user_id=str(increment.user_id),
        delta=increment.delta,
        idempotency_key=increment.idempotency_key,
        tweeted_on=increment.tweeted_on.isoformat() if increment.tweeted_on else "",
    )
    try:
        call(accounts.stub().IncrementTweets, request, accounts.SERVICE)
    except NotFound:
        return {increment.user_id}
    return set()


@rpc(accounts.SERVICE, idempotent=True, batch=MAX_IDS)
def apply_increments(increments: Collection[TweetIncrement]) -> set[int]:
    """Works like `increment_tweets`."""


@rpc(accounts.SERVICE, idempotent=True)
def list_stored(*, after_id: int, limit: int) -> dict[int, int]:
    """Returns `num_tweets` of the users above `after_id`, in order, suspended users included."""


@rpc(accounts.SERVICE, idempotent=True, batch=MAX_IDS)
def correct(drift: Collection[Drift]) -> set[int]:
    """Corrects each counter that still equals `stored`. Returns the users that it skipped."""
