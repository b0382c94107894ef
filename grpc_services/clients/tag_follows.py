"""Asks the accounts service who follows which hashtags."""

from collections.abc import Collection
from itertools import batched

from common.http.pagination import Page
from common.ids import MAX_ID
from grpc_services.clients.accounts import MAX_FOLLOWER_IDS, MAX_TAGS, SERVICE, stub
from grpc_services.clients.calls import MAX_IDS, call, call_batches
from grpc_services.generated import user_service_pb2 as pb


def find_followed_tags(tags: Collection[str]) -> set[str]:
    """Returns the given hashtags that have at least one follower."""
    responses = call_batches(
        stub().FindFollowedTags, lambda batch: pb.FindFollowedTagsReq(tags=batch), tags, SERVICE
    )
    return {tag for response in responses for tag in response.tags}


def get_tag_follower_ids(
    tags: Collection[str], *, after_id: int = 0, limit: int = MAX_FOLLOWER_IDS
) -> Page[int]:
    """Returns a page of the users who follow one of the hashtags, ascending."""
    request = pb.GetTagFollowerIdsReq(tags=tags, tweet_id=str(MAX_ID), cursor=after_id, limit=limit)
    response = call(stub().GetTagFollowerIds, request, SERVICE)
    return Page(response.follower_ids, response.next_cursor or None)


def find_tag_followers(tags: Collection[str], *, among: Collection[int]) -> set[int]:
    """Returns the users in `among` who follow one of the hashtags."""
    follower_ids: set[int] = set()
    for tag_batch in batched(tags, MAX_TAGS):
        for user_ids in batched(among, MAX_IDS):
            request = pb.GetTagFollowerIdsReq(
                tags=tag_batch, tweet_id=str(MAX_ID), user_ids=user_ids
            )
            follower_ids.update(call(stub().GetTagFollowerIds, request, SERVICE).follower_ids)
    return follower_ids


def get_followed_tags(user_id: int) -> dict[str, int]:
    """Maps each hashtag that the user follows to the id of the follow."""
    response = call(stub().GetFollowedTags, pb.GetFollowedTagsReq(user_id=str(user_id)), SERVICE)
    return {follow.tag: int(follow.id) for follow in response.tags}
