"""Asks the accounts service who follows which hashtags."""

from collections.abc import Collection
from itertools import batched

from common.http.pagination import Page
from grpc_services.clients.accounts import MAX_FOLLOWER_IDS, MAX_TAGS, SERVICE
from grpc_services.clients.calls import MAX_IDS
from grpc_services.rpcs import rpc


@rpc(SERVICE, idempotent=True, batch=MAX_IDS)
def find_followed_tags(tags: Collection[str]) -> set[str]:
    """Returns the given hashtags that have at least one follower."""


@rpc(SERVICE, idempotent=True)
def get_tag_follower_ids(
    tags: Collection[str], *, after_id: int = 0, limit: int = MAX_FOLLOWER_IDS
) -> Page[int]:
    """Returns a page of the users who follow one of up to `MAX_TAGS` hashtags, ascending."""


def find_tag_followers(tags: Collection[str], *, among: Collection[int]) -> set[int]:
    """Returns the users in `among` who follow one of the hashtags."""
    return {
        follower_id
        for batch in batched(tags, MAX_TAGS)
        for follower_id in find_among(among, tags=batch)
    }


@rpc(SERVICE, idempotent=True, batch=MAX_IDS)
def find_among(user_ids: Collection[int], *, tags: Collection[str]) -> set[int]:
    """Works like `find_tag_followers`, for at most `MAX_TAGS` hashtags."""


@rpc(SERVICE, idempotent=True)
def get_followed_tags(user_id: int) -> dict[str, int]:
    """Maps each hashtag that the user follows to the id of the follow."""
