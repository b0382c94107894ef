"""Arranges the tweets of a page as conversations, without I/O."""

from collections.abc import Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from hydration.assembly import HydratedTweet
from hydration.replies import continues_thread, find_reply

type _Replies = Mapping[int, Sequence[HydratedTweet]]  # by the id of their parent
# A long thread shows its first post and this many of its last posts.
_LAST_POSTS = 2


class Conversation(NamedTuple):
    tweets: Sequence[HydratedTweet]  # in reading order
    gaps_after: Sequence[int] = ()  # the tweets after which posts of their thread are left out
    more_replies_to: int | None = None  # the tweet whose thread has the replies that are left out


def arrange(tweets: Mapping[int, HydratedTweet]) -> list[Conversation]:
    """Groups the tweets, given by id. The conversation with the newest entry comes first."""
    roots = []
    replies: dict[int, list[HydratedTweet]] = {}
    for tweet in tweets.values():
        reply = find_reply(tweet)
        if reply and reply.parent_id in tweets:
            replies.setdefault(reply.parent_id, []).append(tweet)
        else:
            roots.append(tweet)
    conversations = [
        _shorten(_in_order(root, replies), replies)
        if root.tweet_id in replies
        else Conversation([root])
        for root in roots
    ]
    return sorted(
        conversations,
        key=lambda conversation: -max([tweet.entry_id for tweet in conversation.tweets]),
    )


def join(branches: Sequence[Conversation], root_id: int | None) -> Conversation:
    """Joins the branches of a crowded conversation. `root_id` is None if its root is hidden."""
    branches = sorted(branches, key=lambda branch: branch.tweets[0].tweet_id)
    tweets = [tweet for branch in branches for tweet in branch.tweets]
    gaps_after = [id for branch in branches for id in branch.gaps_after]
    return Conversation(tweets, gaps_after, root_id or tweets[0].tweet_id)


def _in_order(root: HydratedTweet, replies: _Replies) -> list[HydratedTweet]:
    """Orders a tree so that replies follow their tweet: the author's own first, then the oldest."""
    ordered_tweets, stack = [], [root]
    while stack:
        ordered_tweets.append(tweet := stack.pop())
        children = replies.get(tweet.tweet_id, ())
        stack += sorted(children, key=lambda reply: (continues_thread(reply), -reply.tweet_id))
    return ordered_tweets


def _shorten(ordered_tweets: Sequence[HydratedTweet], replies: _Replies) -> Conversation:
    """Leaves out the middle of long threads, except for posts that were replied to or reposted."""
    is_continued = [
        tweet.tweet_id in replies and continues_thread(next_tweet)
        for tweet, next_tweet in pairwise(ordered_tweets)
    ]
    visible_tweets, gaps_after = [ordered_tweets[0]], []
    for position, tweet in enumerate(ordered_tweets[1:]):
        is_middle = sum(is_continued[position : position + 1 + _LAST_POSTS]) > _LAST_POSTS
        if not is_middle or len(replies[tweet.tweet_id]) > 1 or tweet.entry_id != tweet.tweet_id:
            visible_tweets.append(tweet)
        elif visible_tweets[-1].tweet_id not in gaps_after:
            gaps_after.append(visible_tweets[-1].tweet_id)
    return Conversation(visible_tweets, gaps_after)
