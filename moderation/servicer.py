"""The gRPC service `Moderation`."""

import grpc

from common.ids import parse_id, require_id
from grpc_services.clients.moderation import MAX_REPORTS
from grpc_services.generated import moderation_service_pb2 as pb
from grpc_services.generated.moderation_service_pb2_grpc import ModerationServicer as Base
from grpc_services.generated.own_data_pb2 import OwnDataReq, OwnDataRes
from grpc_services.own_data import serve_own_data
from grpc_services.requests import check_no_nul, check_size, read_ids
from moderation import selectors
from moderation.services import reporting


class ModerationServicer(Base):
    def FindReportedMedia(
        self, request: pb.FindReportedMediaReq, context: grpc.ServicerContext
    ) -> pb.FindReportedMediaRes:
        media_ids = selectors.find_reported_media(read_ids("media_ids", request.media_ids))
        return pb.FindReportedMediaRes(media_ids=map(str, media_ids))

    def FindReportedTweets(
        self, request: pb.FindReportedReq, context: grpc.ServicerContext
    ) -> pb.FindReportedRes:
        ids = selectors.find_reported_tweets(read_ids("ids", request.ids))
        return pb.FindReportedRes(ids=map(str, ids))

    def FindReportedUsers(
        self, request: pb.FindReportedReq, context: grpc.ServicerContext
    ) -> pb.FindReportedRes:
        ids = selectors.find_reported_users(read_ids("ids", request.ids))
        return pb.FindReportedRes(ids=map(str, ids))

    def ReceiveReport(
        self, request: pb.ReceiveReportReq, context: grpc.ServicerContext
    ) -> pb.ReceiveReportRes:
        check_no_nul("host", [request.host])
        reporting.receive_report(
            host=request.host,
            key=request.key,
            user_id=require_id(request.user_id, "user"),
            tweet_ids=read_ids("tweet_ids", request.tweet_ids),
            comment=request.comment,
        )
        return pb.ReceiveReportRes()

    def GetForwardedReports(
        self, request: pb.GetForwardedReportsReq, context: grpc.ServicerContext
    ) -> pb.GetForwardedReportsRes:
        check_size("ids", request.ids, MAX_REPORTS)
        reports = selectors.find_forwarded_reports(read_ids("ids", request.ids))
        return pb.GetForwardedReportsRes(
            reports=(
                pb.ForwardedReportStruct(
                    id=str(id),
                    user_id=str(report.user_id),
                    tweet_ids=map(str, report.tweet_ids),
                    comment=report.comment,
                )
                for id, report in reports.items()
            )
        )

    def GetSteps(self, request: pb.GetStepsReq, context: grpc.ServicerContext) -> pb.GetStepsRes:
        steps = selectors.find_steps(read_ids("ids", request.ids))
        return pb.GetStepsRes(steps={str(id): step for id, step in steps.items()})

    def CountWaiting(
        self, request: pb.CountWaitingReq, context: grpc.ServicerContext
    ) -> pb.CountWaitingRes:
        reported, appeals = selectors.count_waiting(except_id=parse_id(request.except_id))
        return pb.CountWaitingRes(num_reported=reported, num_appeals=appeals)

    def GetOwnData(self, request: OwnDataReq, context: grpc.ServicerContext) -> OwnDataRes:
        return serve_own_data(request, selectors.OWN_DATA)
