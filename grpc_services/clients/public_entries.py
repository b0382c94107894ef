"""Lists the members' public tweets, from the tweets service."""

from grpc_services.clients.tweets import SERVICE
from grpc_services.rpcs import rpc


@rpc(SERVICE, idempotent=True)
def get_author_ids(*, before_id: int, limit: int) -> dict[int, int]:
    """Maps the newest public tweets and replies below `before_id` to their authors."""
