"""Decides which replies belong to a reader's conversations. The feed and live updates both ask."""

import time
from functools import lru_cache
from typing import NamedTuple

import orjson

from hydration.assembly import MEMOIZED, HydratedTweet


class Reply(NamedTuple):
    parent_id: int
    parent_user_id: int | None  # None in an old tweet that is not completed yet
    continues_thread: bool  # the author answers a tweet of their own


@lru_cache(MEMOIZED)
def find_reply(tweet: HydratedTweet) -> Reply | None:
    """None if the tweet answers no other. Memoized, because it parses the JSON."""
    facts = orjson.loads(tweet.json)
    if facts["parent_id"] is None:
        return None
    answered = facts["parent_user_id"]
    return Reply(
        int(facts["parent_id"]), int(answered) if answered else None, answered == facts["user_id"]
    )


def continues_thread(tweet: HydratedTweet) -> bool:
    reply = find_reply(tweet)
    return reply is not None and reply.continues_thread


def is_in_timelines(tweet: HydratedTweet) -> bool:
    """Whether the viewer may see the tweet, and mutes none of its people."""
    return tweet.is_visible and tweet.left_out_until <= time.time()


def is_side_talk(tweet: HydratedTweet, parent: HydratedTweet | None, *, viewer_id: int) -> bool:
    """Whether the tweet answers somebody whom the viewer does not follow, or a hidden tweet.

    Reposts, parts of an author's own thread and answers to the viewer are never side talk.
    """
    reply = find_reply(tweet)
    if reply is None or tweet.entry_id != tweet.tweet_id:
        return False
    if reply.continues_thread or reply.parent_user_id == viewer_id:
        return False
    return parent is None or not (parent.follows_author and is_in_timelines(parent))
