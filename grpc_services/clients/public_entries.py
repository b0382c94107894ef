"""Lists the members' public tweets, from the tweets service."""

from grpc_services.clients.calls import call
from grpc_services.clients.tweets import SERVICE, stub
from grpc_services.generated import tweet_service_pb2 as pb


def get_author_ids(*, before_id: int, limit: int) -> dict[int, int]:
    """Maps the newest public tweets and replies below `before_id` to their authors."""
    request = pb.GetPublicEntriesReq(before_id=str(before_id), limit=limit)
    response = call(stub().GetPublicEntries, request, SERVICE)
    return dict(zip(response.ids, response.author_ids, strict=True))
