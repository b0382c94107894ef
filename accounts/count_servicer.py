"""The RPCs of `user_service.proto` that maintain the numbers of tweets."""

from collections.abc import Iterable
from datetime import date

import grpc

from accounts import selectors, services
from accounts.models import MAX_KEY_LENGTH
from common.errors import Malformed, NotFound
from common.ids import parse_id
from grpc_services.clients.calls import MAX_IDS
from grpc_services.clients.tweet_counts import TweetIncrement
from grpc_services.generated import user_service_pb2 as pb
from grpc_services.requests import (
    check_size,
    read_cursor,
    read_limit,
)

MAX_DELTA = 2**31 - 1


class CountServicer:
    def IncrementTweets(
        self, request: pb.IncrementTweetsReq, context: grpc.ServicerContext
    ) -> pb.IncrementTweetsRes:
        if _increment([request]):
            raise NotFound(f"no user {request.user_id!r}")
        return pb.IncrementTweetsRes(success=True)

    def IncrementTweetsBatch(
        self, request: pb.IncrementTweetsBatchReq, context: grpc.ServicerContext
    ) -> pb.IncrementTweetsBatchRes:
        check_size("increments", request.increments)
        return pb.IncrementTweetsBatchRes(unknown_user_ids=_increment(request.increments))

    def ListTweetCounts(
        self, request: pb.ListTweetCountsReq, context: grpc.ServicerContext
    ) -> pb.TweetCounts:
        stored = selectors.list_num_tweets(
            after_id=read_cursor("after_id", request.after_id) or 0,
            limit=read_limit(request.limit, default=MAX_IDS, maximum=MAX_IDS),
        )
        return pb.TweetCounts(
            counts=(pb.TweetCountStruct(user_id=str(id), stored=number) for id, number in stored)
        )

    def CorrectTweetCounts(
        self, request: pb.TweetCounts, context: grpc.ServicerContext
    ) -> pb.TweetCounts:
        check_size("counts", request.counts)
        changed = [
            count
            for count in request.counts
            if not services.repair_num_tweets(
                user_id=parse_id(count.user_id) or 0, stored=count.stored, counted=count.counted
            )
        ]
        return pb.TweetCounts(counts=changed)


def _increment(requests: Iterable[pb.IncrementTweetsReq]) -> set[str]:
    """Applies the increments to `num_tweets`. Returns the unknown or malformed user ids."""
    user_ids = {request.user_id: parse_id(request.user_id) for request in requests}
    unknown = services.increment_tweets(
        TweetIncrement(
            user_id=user_id,
            delta=_read_delta(request),
            idempotency_key=_read_key(request),
            tweeted_on=_read_day(request),
        )
        for request in requests
        if (user_id := user_ids[request.user_id]) is not None
    )
    return {text for text, id in user_ids.items() if id is None or id in unknown}


def _read_key(request: pb.IncrementTweetsReq) -> str:
    key = request.idempotency_key
    if not key or len(key) > MAX_KEY_LENGTH or not key.isprintable():
        raise Malformed(f"idempotency_key: must be 1 to {MAX_KEY_LENGTH} printable characters")
    return key


def _read_delta(request: pb.IncrementTweetsReq) -> int:
    if abs(request.delta) > MAX_DELTA:
        raise Malformed(f"delta: must be between -{MAX_DELTA} and {MAX_DELTA}")
    return request.delta or 1


def _read_day(request: pb.IncrementTweetsReq) -> date | None:
    try:
        return date.fromisoformat(request.tweeted_on) if request.tweeted_on else None
    except ValueError:
        raise Malformed("tweeted_on: must be a date, such as 2026-11-23") from None
