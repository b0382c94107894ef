"""Calls to the tweets service about drafts. They reveal only ids, never a draft's text."""

from collections.abc import Collection

from grpc_services.clients.calls import call_batches
from grpc_services.clients.tweets import SERVICE, stub
from grpc_services.generated import tweet_service_pb2 as pb


def find_failed(draft_ids: Collection[int]) -> set[int]:
    """Returns the scheduled drafts that failed to post, and have not been changed since."""
    responses = call_batches(
        stub().FindFailedDrafts, lambda ids: pb.AmongIds(ids=map(str, ids)), draft_ids, SERVICE
    )
    return {int(id) for response in responses for id in response.ids}


def find_drafted_media(media_ids: Collection[int]) -> set[int]:
    """Returns the uploads that are attached to a draft."""
    responses = call_batches(
        stub().FindDraftedMedia, lambda ids: pb.AmongIds(ids=map(str, ids)), media_ids, SERVICE
    )
    return {int(id) for response in responses for id in response.ids}
