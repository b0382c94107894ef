"""The calls of the gRPC service `User` by which other services send mails and pushes."""

import grpc

from accounts.models import User
from accounts.selectors.preferences import find_page_languages
from accounts.services import mailing
from common.ids import parse_id
from grpc_services.generated import user_service_pb2 as pb
from grpc_services.requests import read_ids


class MailServicer:
    def WarnOfDeletion(
        self, request: pb.WarnOfDeletionReq, context: grpc.ServicerContext
    ) -> pb.MailRes:
        for user in User.objects.local().filter(id=parse_id(request.user_id) or 0):
            mailing.warn_owner("auto_deletion", user)
        return pb.MailRes()

    def MailAppealResult(
        self, request: pb.MailAppealResultReq, context: grpc.ServicerContext
    ) -> pb.MailRes:
        kind = "appeal_granted" if request.is_granted else "appeal_refused"
        for user in User.objects.local().filter(id=parse_id(request.user_id) or 0, left_at=None):
            mailing.warn_owner(kind, user)
        return pb.MailRes()

    def MailUnread(self, request: pb.MailUnreadReq, context: grpc.ServicerContext) -> pb.MailRes:
        if kind := mailing.UNREAD_KINDS.get((request.has_mentions, request.has_messages)):
            mailing.queue_unread_mail(
                kind,
                user_id=parse_id(request.user_id) or 0,
                notification_id=parse_id(request.notification_id) or 0,
            )
        return pb.MailRes()

    def GetPageLanguages(
        self, request: pb.GetPageLanguagesReq, context: grpc.ServicerContext
    ) -> pb.GetPageLanguagesRes:
        languages = find_page_languages(read_ids("user_ids", request.user_ids))
        return pb.GetPageLanguagesRes(languages={str(id): code for id, code in languages.items()})
