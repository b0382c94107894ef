"""The calls of the gRPC service `User` by which other services send mail."""

import grpc

from accounts.models import User
from accounts.services import mailing
from common.ids import parse_id
from grpc_services.generated import user_service_pb2 as pb


class MailServicer:
    def WarnOfDeletion(
        self, request: pb.WarnOfDeletionReq, context: grpc.ServicerContext
    ) -> pb.MailRes:
        for user in User.objects.local().filter(id=parse_id(request.user_id) or 0):
            mailing.warn_owner("auto_deletion", user)
        return pb.MailRes()

    def MailUnread(self, request: pb.MailUnreadReq, context: grpc.ServicerContext) -> pb.MailRes:
        if kind := mailing.UNREAD_KINDS.get((request.has_mentions, request.has_messages)):
            mailing.queue_unread_mail(
                kind,
                user_id=parse_id(request.user_id) or 0,
                notification_id=parse_id(request.notification_id) or 0,
            )
        return pb.MailRes()
