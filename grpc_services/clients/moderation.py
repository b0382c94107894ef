"""The gRPC client of the moderation service."""

from collections.abc import Collection
from functools import cache

from grpc_services.channels import channel
from grpc_services.clients.calls import call, call_batches
from grpc_services.generated import moderation_service_pb2 as pb
from grpc_services.generated.moderation_service_pb2_grpc import ModerationStub

SERVICE = "moderation"


def find_reported_media(media_ids: Collection[int]) -> set[int]:
    """Returns the uploads that appear in a report. Their files must be kept for moderators."""
    responses = call_batches(
        stub().FindReportedMedia,
        lambda ids: pb.FindReportedMediaReq(media_ids=map(str, ids)),
        media_ids,
        SERVICE,
    )
    return {int(id) for response in responses for id in response.media_ids}


def count_waiting(*, except_id: int | None) -> tuple[int, int]:
    """Counts the reported accounts and the appeals in the queue, leaving out `except_id`."""
    request = pb.CountWaitingReq(except_id=str(except_id or ""))
    response = call(stub().CountWaiting, request, SERVICE)
    return response.num_reported, response.num_appeals


@cache
def stub() -> ModerationStub:
    return ModerationStub(channel(SERVICE))
