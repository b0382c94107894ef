"""Asks the accounts service which followers want a notification of each new tweet."""

from collections.abc import Collection
from typing import NamedTuple

from grpc_services.clients import accounts
from grpc_services.clients.calls import call
from grpc_services.generated import user_service_pb2 as pb

MAX_BELLS = 1000  # in one response


class Bell(NamedTuple):
    author_id: int
    follower_id: int


def list_bells(author_ids: Collection[int], *, after_id: int = 0) -> list[Bell]:
    """Returns the first bells of up to 1,000 authors, in order, for followers above `after_id`."""
    if not author_ids:
        return []
    request = pb.GetBellsReq(user_ids=map(str, author_ids), cursor=after_id)
    response = call(accounts.stub().GetBells, request, accounts.SERVICE)
    return list(map(Bell, response.user_ids, response.follower_ids, strict=True))
