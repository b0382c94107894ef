"""The gRPC client of the notifications service. Lists of ids may have any length."""

from collections.abc import Collection
from functools import cache
from typing import NamedTuple

from grpc_services.channels import channel
from grpc_services.clients.calls import call, call_batches
from grpc_services.domain.constants import NotificationKind
from grpc_services.generated import notification_service_pb2 as pb
from grpc_services.generated.notification_service_pb2_grpc import NotificationStub

SERVICE = "notifications"
NOTIFICATIONS_PER_CALL = 45  # each may have a tweet of up to 340 kB

Kind = NotificationKind


class Unread(NamedTuple):
    """The numbers of a user's unread notifications."""

    total: int = 0
    messages: int = 0  # how many of them are about direct messages


def get_unread(user_ids: Collection[int]) -> dict[int, Unread]:
    responses = call_batches(
        stub().GetUnread, lambda ids: pb.GetUnreadReq(user_ids=map(str, ids)), user_ids, SERVICE
    )
    unread = {
        int(counts.user_id): Unread(counts.num_unread, counts.num_messages)
        for response in responses
        for counts in response.unread
    }
    return dict.fromkeys(user_ids, Unread()) | unread


def serialize_notifications(ids: Collection[int]) -> dict[int, bytes]:
    """Returns each notification as the API's JSON for its recipient. Omits hidden ones."""
    responses = call_batches(
        stub().SerializeNotifications,
        lambda batch: pb.SerializeNotificationsReq(ids=map(str, batch)),
        ids,
        SERVICE,
        size=NOTIFICATIONS_PER_CALL,
    )
    return {
        int(notification.id): notification.json
        for response in responses
        for notification in response.notifications
    }


def was_addressed(user_id: int) -> bool:
    """Returns whether the user has a notification of a mention, a reply or a quote."""
    request = pb.FindAddressedReq(user_ids=[str(user_id)])
    return bool(call(stub().FindAddressed, request, SERVICE).user_ids)


@cache
def stub() -> NotificationStub:
    return NotificationStub(channel(SERVICE))
