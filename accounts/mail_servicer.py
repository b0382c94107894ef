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
