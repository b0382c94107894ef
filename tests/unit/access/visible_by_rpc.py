"""Calls the RPCs that have a row in `visibility_table`."""

from collections.abc import Callable, Collection

from common.ids import MAX_ID
from grpc_services.clients import tweets as rpcs
from grpc_services.clients.public_entries import get_author_ids
from tweets.models import TweetMedia


def author_entries(ids: Collection[int], authors: Collection[int], viewer: int | None) -> set[int]:
    found = rpcs.get_author_tweets(authors, viewer_id=viewer, limit=100)
    return {entry.id for entry in found}


# The ids that an RPC answers for some tweets, their authors and a viewer.
RPCS: dict[str, Callable[[Collection[int], Collection[int], int | None], set[int]]] = {
    "tweet_service.Tweet/GetTweets": lambda ids, authors, viewer: {
        tweet.id for tweet in rpcs.get_tweets(ids, viewer_id=viewer)
    },
    "tweet_service.Tweet/GetReadableTweets": lambda ids, authors, viewer: {
        tweet.id for tweet in rpcs.get_readable(ids, viewer_id=viewer or 0)
    },
    "tweet_service.Tweet/GetTweetsByMedia": lambda ids, authors, viewer: {
        tweet.id for tweet in rpcs.get_tweets_by_media([one.pk for one in TweetMedia.objects.all()])
    },
    "tweet_service.Tweet/ListTweets": lambda ids, authors, viewer: {
        tweet.id for tweet in rpcs.list_tweets()
    },
    "tweet_service.Tweet/GetAuthorTweets": author_entries,
    "tweet_service.Tweet/GetPublicEntries": lambda *_: set(
        get_author_ids(before_id=MAX_ID, limit=100)
    ),
}
