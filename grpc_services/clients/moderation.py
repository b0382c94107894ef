"""The client of moderation."""

from collections.abc import Collection
from functools import cache

from grpc_services.channels import channel
from grpc_services.clients.calls import call, call_batches
from grpc_services.generated import moderation_service_pb2 as pb
from grpc_services.generated.moderation_service_pb2_grpc import ModerationStub

SERVICE = "moderation"


def find_reported_media(media_ids: Collection[int]) -> set[int]:
    """The pictures that a report shows. Their files must stay, for moderators."""
    answers = call_batches(
        stub().FindReportedMedia,
        lambda ids: pb.FindReportedMediaReq(media_ids=map(str, ids)),
        media_ids,
        SERVICE,
    )
    return {int(id) for answer in answers for id in answer.media_ids}


def count_waiting(*, except_id: int | None) -> tuple[int, int]:
    """The numbers of reported accounts and of appeals in the queue, without this user's."""
    request = pb.CountWaitingReq(except_id=str(except_id or ""))
    response = call(stub().CountWaiting, request, SERVICE)
    return response.num_reported, response.num_appeals


@cache
def stub() -> ModerationStub:
    return ModerationStub(channel(SERVICE))
