"""Reads lists of people from the accounts service."""

from collections.abc import Sequence

from grpc_services.clients.accounts import SERVICE, stub
from grpc_services.clients.calls import call
from grpc_services.generated import user_service_pb2 as pb

MAX_MEMBERS = 500  # per list


def get_member_ids(*, list_id: int, user_id: int) -> Sequence[int]:
    """Returns the list's members, without suspended and deleted users.

    Raises `NotFound` unless the user owns the list.
    """
    request = pb.GetListMemberIdsReq(list_id=str(list_id), user_id=str(user_id))
    return call(stub().GetListMemberIds, request, SERVICE).member_ids
