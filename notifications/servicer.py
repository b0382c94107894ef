"""The gRPC service `Notification`: translates between protobuf and selectors."""

import grpc

from grpc_services.generated import notification_service_pb2 as pb
from grpc_services.generated.notification_service_pb2_grpc import NotificationServicer as Base
from grpc_services.generated.own_data_pb2 import OwnDataReq, OwnDataRes
from grpc_services.own_data import serve_own_data
from grpc_services.requests import read_ids
from notifications import selectors
from notifications.own_data import OWN_DATA
from notifications.pages import serialize_for_recipients


class NotificationServicer(Base):
    def GetUnread(self, request: pb.GetUnreadReq, context: grpc.ServicerContext) -> pb.GetUnreadRes:
        unread = selectors.count_unread(read_ids("user_ids", request.user_ids))
        return pb.GetUnreadRes(
            unread=[
                pb.UnreadStruct(user_id=str(id), num_unread=total, num_messages=messages)
                for id, (total, messages) in unread.items()
                if total
            ]
        )

    def SerializeNotifications(
        self, request: pb.SerializeNotificationsReq, context: grpc.ServicerContext
    ) -> pb.SerializeNotificationsRes:
        """Returns the JSON of each notification, as its recipient sees it."""
        json_by_id = serialize_for_recipients(read_ids("ids", request.ids))
        return pb.SerializeNotificationsRes(
            notifications=[
                pb.SerializedNotification(id=str(id), json=json) for id, json in json_by_id.items()
            ]
        )

    def FindAddressed(
        self, request: pb.FindAddressedReq, context: grpc.ServicerContext
    ) -> pb.FindAddressedRes:
        """Returns the given users who have a notification of a tweet addressed to them."""
        user_ids = selectors.find_recipients_of_posts(read_ids("user_ids", request.user_ids))
        return pb.FindAddressedRes(user_ids=map(str, user_ids))

    def GetOwnData(self, request: OwnDataReq, context: grpc.ServicerContext) -> OwnDataRes:
        """Returns the data that this service stores about a user, for the user's export."""
        return serve_own_data(request, OWN_DATA)
