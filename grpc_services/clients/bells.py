"""Asks the accounts service which followers want a notification of each new tweet."""

from collections.abc import Collection
from typing import NamedTuple

from grpc_services.clients import accounts
from grpc_services.rpcs import rpc

MAX_BELLS = 1000  # in one response


class Bell(NamedTuple):
    author_id: int
    follower_id: int


@rpc(accounts.SERVICE, idempotent=True)
def list_bells(author_ids: Collection[int], *, after_id: int = 0) -> list[Bell]:
    """Returns the first bells of up to 1,000 authors, in order, for followers above `after_id`."""
