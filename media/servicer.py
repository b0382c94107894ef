"""The gRPC service `Media`: translates between protobuf, and services and selectors."""

import grpc

from common.ids import parse_id
from grpc_services.clients.media import dump
from grpc_services.generated import media_service_pb2 as pb
from grpc_services.generated.media_service_pb2_grpc import MediaServicer as Base
from grpc_services.requests import check_size, read_ids, read_option
from media import selectors
from media.services import claims


class MediaServicer(Base):
    def Claim(self, request: pb.ClaimReq, context: grpc.ServicerContext) -> pb.AttachmentsRes:
        check_size("ids", request.ids)
        claimed = claims.claim(
            [parse_id(text) or 0 for text in request.ids],
            owner_id=parse_id(request.owner_id) or 0,
            purpose=read_option("purpose", request.purpose, claims.FIELDS),
        )
        return pb.AttachmentsRes(attachments=dump([*map(selectors.attachment_of, claimed)]))

    def GetAttachments(
        self, request: pb.GetAttachmentsReq, context: grpc.ServicerContext
    ) -> pb.AttachmentsRes:
        found = selectors.get_attachments(read_ids("ids", request.ids))
        return pb.AttachmentsRes(attachments=dump(found))
