"""The links of a tweet that may get a preview."""

from collections.abc import Collection

from grpc_services.clients.links import Links
from grpc_services.domain.constants import PUBLIC, UNLISTED
from grpc_services.domain.link_previews import list_links
from tweets.models import Tweet


def get_links(tweet_ids: Collection[int]) -> dict[int, Links]:
    tweets = Tweet.objects.tweets().filter(id__in=tweet_ids)
    return {tweet.id: Links(tweet.user_id, urls) for tweet in tweets if (urls := find_links(tweet))}


def find_links(tweet: Tweet) -> tuple[str, ...]:
    """Returns the candidates for the tweet's preview. The first link that has a preview wins.

    Restricted tweets do not get a preview, because fetching the link would reveal it, and might use
    up a single-use link.
    """
    if tweet.visibility not in (PUBLIC, UNLISTED) or tweet.imported or tweet.is_preview_removed:
        return ()
    if tweet.media or tweet.poll or tweet.quote_of:
        return ()
    return list_links(tweet.content)
