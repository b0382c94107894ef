"""Reads the links to preview from the tweets service: see `grpc_services.domain.link_previews`."""

from collections.abc import Collection
from typing import NamedTuple

from grpc_services.clients import tweets
from grpc_services.clients.calls import call_batches
from grpc_services.generated import tweet_service_pb2 as pb


class Links(NamedTuple):
    user_id: int  # the tweet's author
    urls: tuple[str, ...]  # at least one


def get_links(tweet_ids: Collection[int]) -> dict[int, Links]:
    """Returns the links by tweet, without the tweets that are deleted or should have no preview."""
    responses = call_batches(
        tweets.stub().GetLinks,
        lambda ids: pb.GetLinksReq(tweet_ids=map(str, ids)),
        tweet_ids,
        tweets.SERVICE,
    )
    return {
        int(link.tweet_id): Links(int(link.user_id), (link.url, *link.later_urls))
        for response in responses
        for link in response.links
    }
