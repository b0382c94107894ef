"""The calls by which the tweets service corrects `num_tweets` in the accounts service."""

from collections.abc import Collection

from common.drift import Drift
from grpc_services.clients import accounts
from grpc_services.clients.calls import call, call_batches
from grpc_services.generated import user_service_pb2 as pb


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
