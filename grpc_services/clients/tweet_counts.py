"""The calls by which the tweets service keeps `num_tweets` in the accounts service."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date

from common.drift import Drift
from common.errors import NotFound
from grpc_services.clients import accounts
from grpc_services.clients.calls import call, call_batches
from grpc_services.generated import user_service_pb2 as pb


@dataclass(frozen=True, slots=True, kw_only=True)
class TweetIncrement:
    """A change of a user's number of tweets. It is applied once per idempotency key."""

    user_id: int
    delta: int
    idempotency_key: str
    tweeted_on: date | None = None  # the day of a new tweet, in UTC


def increment_tweets(increments: Collection[TweetIncrement]) -> set[int]:
    """Applies each increment once per idempotency key. Returns the ids of unknown users.

    A single increment is sent with the public method `IncrementTweets`, and several with one
    `IncrementTweetsBatch`.
    """
    requests = [
        pb.IncrementTweetsReq(
            user_id=str(increment.user_id),
            delta=increment.delta,
            idempotency_key=increment.idempotency_key,
            tweeted_on=increment.tweeted_on.isoformat() if increment.tweeted_on else "",
        )
        for increment in increments
    ]
    if len(requests) != 1:
        responses = call_batches(
            accounts.stub().IncrementTweetsBatch,
            lambda batch: pb.IncrementTweetsBatchReq(increments=batch),
            requests,
            accounts.SERVICE,
        )
        return {int(id) for response in responses for id in response.unknown_user_ids}
    try:
        call(accounts.stub().IncrementTweets, requests[0], accounts.SERVICE)
    except NotFound:
        return {increment.user_id for increment in increments}
    return set()


def list_stored(*, after_id: int, limit: int) -> dict[int, int]:
    """Returns `num_tweets` of the users above `after_id`, in order, suspended users included."""
    request = pb.ListTweetCountsReq(after_id=str(after_id or ""), limit=limit)
    response = call(accounts.stub().ListTweetCounts, request, accounts.SERVICE)
    return {int(count.user_id): count.stored for count in response.counts}


def correct(drift: Collection[Drift]) -> set[int]:
    """Corrects each counter that still equals `stored`. Returns the users that it skipped."""
    responses = call_batches(
        accounts.stub().CorrectTweetCounts,
        lambda batch: pb.TweetCounts(counts=batch),
        [
            pb.TweetCountStruct(
                user_id=str(counter.id), stored=counter.stored, counted=counter.counted
            )
            for counter in drift
        ],
        accounts.SERVICE,
    )
    return {int(count.user_id) for response in responses for count in response.counts}
