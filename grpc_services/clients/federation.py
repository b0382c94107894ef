"""The gRPC client of the federation service."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from functools import cache

from grpc_services.channels import channel
from grpc_services.clients.calls import call, call_batches
from grpc_services.generated import federation_service_pb2 as pb
from grpc_services.generated.federation_service_pb2_grpc import FederationStub
from grpc_services.mapping import Mapper

SERVICE = "federation"


@dataclass(frozen=True, slots=True, kw_only=True)
class LookupResult:
    query: str
    handle: str = ""  # the person's own handle, which may differ from the query
    tweet_id: int | None = None
    failure: str = ""  # a sentence for the user


@dataclass(frozen=True, slots=True, kw_only=True)
class RemoteActor:
    id: int
    uri: str
    local_aliases: tuple[str, ...]  # the ids of our actors that it names as its old accounts
    has_moved: bool
    is_fresh: bool  # its document was read within ten minutes
    is_reachable: bool  # its host is not barred, and has not suspended it


LOOKUP_RESULT = Mapper(LookupResult, pb.LookupResultStruct)
ACTOR = Mapper(RemoteActor, pb.RemoteActorStruct)


def look_up_for_import(queries: Sequence[str], *, user_id: int) -> list[LookupResult]:
    """Returns the ready results for handles and URLs of posts. Call it again for the others."""
    responses = call_batches(
        stub().LookUpForImport,
        lambda batch: pb.LookUpForImportReq(user_id=str(user_id), queries=batch),
        queries,
        SERVICE,
    )
    return [
        LOOKUP_RESULT.from_proto(result) for response in responses for result in response.results
    ]


def has_delivery_backlog() -> bool:
    return bool(call(stub().GetBacklog, pb.GetBacklogReq(), SERVICE).has_backlog)


def find_undeliverable(user_ids: Collection[int]) -> set[int]:
    """Returns the remote people to whom the rules for hosts let the site send nothing."""
    responses = call_batches(
        stub().FindUndeliverable,
        lambda ids: pb.FindUndeliverableReq(user_ids=map(str, ids)),
        user_ids,
        SERVICE,
    )
    return {int(id) for response in responses for id in response.user_ids}


def get_actors(user_ids: Collection[int]) -> dict[int, RemoteActor]:
    responses = call_batches(
        stub().GetActors, lambda ids: pb.GetActorsReq(user_ids=map(str, ids)), user_ids, SERVICE
    )
    return {int(row.id): ACTOR.from_proto(row) for response in responses for row in response.actors}


@cache
def stub() -> FederationStub:
    return FederationStub(channel(SERVICE))
