"""The gRPC service `Federation`: translates between protobuf and services."""

import grpc

from common.ids import require_id
from federation.selectors.actors import describe_actors
from federation.selectors.health import has_overdue_deliveries
from federation.selectors.recipients import find_undeliverable
from federation.services.remote import import_queue
from grpc_services.clients.calls import MAX_IDS
from grpc_services.clients.federation import ACTOR, LOOKUP_RESULT
from grpc_services.generated import federation_service_pb2 as pb
from grpc_services.generated.federation_service_pb2_grpc import FederationServicer as Base
from grpc_services.requests import check_size, read_ids


class FederationServicer(Base):
    def LookUpForImport(
        self, request: pb.LookUpForImportReq, context: grpc.ServicerContext
    ) -> pb.LookUpForImportRes:
        check_size("queries", request.queries, MAX_IDS)
        results = import_queue.poll(request.queries, user_id=require_id(request.user_id, "user"))
        return pb.LookUpForImportRes(results=map(LOOKUP_RESULT.to_proto, results))

    def GetBacklog(
        self, request: pb.GetBacklogReq, context: grpc.ServicerContext
    ) -> pb.GetBacklogRes:
        return pb.GetBacklogRes(has_backlog=has_overdue_deliveries())

    def FindUndeliverable(
        self, request: pb.FindUndeliverableReq, context: grpc.ServicerContext
    ) -> pb.FindUndeliverableRes:
        user_ids = find_undeliverable(read_ids("user_ids", request.user_ids))
        return pb.FindUndeliverableRes(user_ids=map(str, user_ids))

    def GetActors(self, request: pb.GetActorsReq, context: grpc.ServicerContext) -> pb.GetActorsRes:
        actors = describe_actors(read_ids("user_ids", request.user_ids))
        return pb.GetActorsRes(actors=map(ACTOR.to_proto, actors))
