"""Calls to the tweets service about drafts. They reveal only ids, never a draft's text."""

from collections.abc import Collection

from grpc_services.clients.calls import MAX_IDS
from grpc_services.clients.tweets import SERVICE
from grpc_services.rpcs import rpc


@rpc(SERVICE, idempotent=True, batch=MAX_IDS)
def find_failed(draft_ids: Collection[int]) -> set[int]:
    """Returns the scheduled drafts that failed to post, and have not been changed since."""


@rpc(SERVICE, idempotent=True, batch=MAX_IDS)
def find_drafted_media(media_ids: Collection[int]) -> set[int]:
    """Returns the uploads that are attached to a draft."""
