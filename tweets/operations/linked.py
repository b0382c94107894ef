"""Looks up the tweets of this site that other tweets link to. Web pages embed them like quotes."""

import orjson

from common.errors import Invalid
from common.http.lookups import read_ids
from common.ids import possible_tweet_ids
from grpc_services.clients import accounts
from grpc_services.domain.constants import EVERYONE, MENTIONED
from hydration.filters import apply_filters
from hydration.read import load
from hydration.shapes import Json
from hydration.visibility import NO_RELATION, may_show_linked
from operations import responses
from operations.declaring import OptionalAuth, operation
from tweets import permissions, serializers


@operation(
    "GET",
    internal=True,
    scope="read",
    query=serializers.LinkedTweetsQuery,
    returns=responses.LinkedTweetList,
)
def look_up_linked(caller: OptionalAuth, ids: str, linked_by: str) -> Json:
    """Returns the tweet of each link, or null if that tweet must not be embedded.

    The result is null if the viewer may not see the tweet, or mutes its author or one of its words,
    and for a direct message. It is also null if the link's author may not quote the tweet.
    """
    viewer_id, tweet_ids, linker_ids = caller.viewer_id, ids.split(","), linked_by.split(",")
    if len(tweet_ids) != len(linker_ids):
        # Only programs get this error.
        raise Invalid("linked_by: must have one id for each tweet")
    candidate_ids = {id for linked_id in read_ids(ids) for id in possible_tweet_ids(linked_id)}
    tweets = load(list(candidate_ids), viewer_id=viewer_id)
    filtered_tweets = apply_filters(tweets, "threads", viewer_id=viewer_id, may_hide=False)
    visible_tweets = (orjson.loads(tweet.json) for tweet in filtered_tweets if tweet.is_visible)
    tweets_by_id = {
        int(tweet.get("entry_id", tweet["id"])): tweet
        for tweet in visible_tweets
        if tweet["visibility"] != MENTIONED and not tweet.get("filtered")
    }
    links = [
        (
            int(linker),
            next(
                (tweets_by_id[id] for id in possible_tweet_ids(linked_id) if id in tweets_by_id),
                None,
            ),
        )
        for linker, linked_id in zip(linker_ids, map(int, tweet_ids), strict=True)
    ]
    relations = accounts.find_relations(
        {
            (user_id, int(tweet["user_id"]))
            for linker_id, tweet in links
            for user_id in (linker_id, viewer_id)
            if tweet and user_id
        }
    )

    def is_shown(linker_id: int, tweet: Json) -> bool:
        author_id = int(tweet["user_id"])
        of_viewer = relations.get((viewer_id or 0, author_id), NO_RELATION)
        of_linker = relations.get((linker_id, author_id), NO_RELATION)
        may_quote = permissions.quote_tweet.allows(
            policy=tweet.get("quote_policy", EVERYONE),
            is_author=linker_id == author_id,
            relation=of_linker,
        )
        return may_quote and may_show_linked(of_viewer=of_viewer, of_linker=of_linker)

    return {
        "tweets": [
            tweet if tweet and is_shown(linker_id, tweet) else None for linker_id, tweet in links
        ]
    }
