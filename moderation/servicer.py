"""The gRPC service `Moderation`."""

import grpc

from common.ids import parse_id
from grpc_services.generated import moderation_service_pb2 as pb
from grpc_services.generated.moderation_service_pb2_grpc import ModerationServicer as Base
from grpc_services.generated.own_data_pb2 import OwnDataReq, OwnDataRes
from grpc_services.own_data import serve_own_data
from grpc_services.requests import read_ids
from moderation import selectors


class ModerationServicer(Base):
    def FindReportedMedia(
        self, request: pb.FindReportedMediaReq, context: grpc.ServicerContext
    ) -> pb.FindReportedMediaRes:
        media_ids = selectors.find_reported_media(read_ids("media_ids", request.media_ids))
        return pb.FindReportedMediaRes(media_ids=map(str, media_ids))

    def CountWaiting(
        self, request: pb.CountWaitingReq, context: grpc.ServicerContext
    ) -> pb.CountWaitingRes:
        reported, appeals = selectors.count_waiting(except_id=parse_id(request.except_id))
        return pb.CountWaitingRes(num_reported=reported, num_appeals=appeals)

    def GetOwnData(self, request: OwnDataReq, context: grpc.ServicerContext) -> OwnDataRes:
        return serve_own_data(request, selectors.OWN_DATA)
