"""The client of notifications. Lists of ids may have any length."""

from collections.abc import Collection
from functools import cache
from typing import NamedTuple

from grpc_services.channels import channel
from grpc_services.clients.calls import call, call_batches
from grpc_services.generated import notification_service_pb2 as pb
from grpc_services.generated.notification_service_pb2_grpc import NotificationStub
from grpc_services.words import NotificationKind

SERVICE = "notifications"

Kind = NotificationKind


class Unread(NamedTuple):
    """The numbers of a user's unread notifications."""

    total: int = 0
    messages: int = 0  # those among them that are of direct messages


def get_unread(user_ids: Collection[int]) -> dict[int, Unread]:
    answers = call_batches(
        stub().GetUnread, lambda ids: pb.GetUnreadReq(user_ids=map(str, ids)), user_ids, SERVICE
    )
    unread = {
        int(one.user_id): Unread(one.num_unread, one.num_messages)
        for answer in answers
        for one in answer.unread
    }
    return dict.fromkeys(user_ids, Unread()) | unread


def show_notifications(ids: Collection[int]) -> dict[int, bytes]:
    """The API's JSON for their recipients, without hidden ones."""
    answers = call_batches(
        stub().ShowNotifications,
        lambda batch: pb.ShowNotificationsReq(ids=map(str, batch)),
        ids,
        SERVICE,
    )
    return {int(shown.id): shown.json for answer in answers for shown in answer.notifications}


def was_addressed(user_id: int) -> bool:
    """Whether the user has a notification of a mention, a reply or a quote."""
    request = pb.FindAddressedReq(user_ids=[str(user_id)])
    return bool(call(stub().FindAddressed, request, SERVICE).user_ids)


@cache
def stub() -> NotificationStub:
    return NotificationStub(channel(SERVICE))
