"""Reads lists of people from the accounts service."""

from grpc_services.clients.accounts import SERVICE
from grpc_services.rpcs import rpc

MAX_MEMBERS = 500  # per list


@rpc(SERVICE, idempotent=True)
def get_member_ids(list_id: int, *, user_id: int) -> list[int]:
    """Returns the list's members, without suspended and deleted users.

    Raises `NotFound` unless the user owns the list.
    """
