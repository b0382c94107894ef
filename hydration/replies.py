"""Decides which replies a viewer's feed shows. The feed and live updates share these rules."""

import time
from typing import NamedTuple

import orjson

from common.memoizing import memoize_small
from hydration.assembly import MEMO_SIZE, HydratedTweet


class Reply(NamedTuple):
    parent_id: int
    parent_user_id: int | None  # None in an old tweet that is not backfilled yet
    continues_thread: bool  # the author replies to a tweet of their own
    parent_deleted: bool


@memoize_small(MEMO_SIZE)
def find_reply(tweet: HydratedTweet) -> Reply | None:
    """Returns a reply's parent details, or None for other tweets. Memoized, as it parses JSON."""
    facts = orjson.loads(tweet.json)
    if facts["parent_id"] is None:
        return None
    parent_user_id = facts["parent_user_id"]
    return Reply(
        int(facts["parent_id"]),
        int(parent_user_id) if parent_user_id else None,
        parent_user_id == facts["user_id"],
        facts["parent_deleted"],
    )


def continues_thread(tweet: HydratedTweet) -> bool:
    reply = find_reply(tweet)
    return reply is not None and reply.continues_thread


def is_in_timelines(tweet: HydratedTweet) -> bool:
    """Returns whether the viewer may see the tweet, and has neither muted nor hidden it."""
    return tweet.is_visible and not tweet.is_hidden_repost and tweet.left_out_until <= time.time()


def is_unrelated_reply(
    tweet: HydratedTweet, parent: HydratedTweet | None, *, viewer_id: int
) -> bool:
    """Returns whether the tweet replies to a hidden tweet, or to a user the viewer doesn't follow.

    Reposts, posts of an author's own thread and replies to the viewer are never treated as
    unrelated. In a group, a reply to any visible or deleted tweet is related.
    """
    reply = find_reply(tweet)
    if reply is None or tweet.entry_id != tweet.tweet_id:
        return False
    if reply.continues_thread or reply.parent_user_id == viewer_id:
        return False
    if tweet.group_id and reply.parent_deleted:  # no other page would lead to it
        return False
    if parent is None or not is_in_timelines(parent):
        return True
    return not (parent.follows_author or tweet.group_id)
