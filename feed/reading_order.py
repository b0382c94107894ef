"""Arranges the tweets of a page as conversations, without I/O."""

from collections.abc import Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple, TypeAlias

from hydration.assembly import HydratedTweet
from hydration.replies import continues_thread, find_reply

_Answers: TypeAlias = Mapping[int, Sequence[HydratedTweet]]  # by the id of their parent
# A long thread shows its first part and this many of its last ones.
_LAST_PARTS = 2


class Conversation(NamedTuple):
    tweets: Sequence[HydratedTweet]  # in reading order
    gaps_after: Sequence[int] = ()  # the tweets after which parts of their thread are left out


def arrange(tweets: Mapping[int, HydratedTweet]) -> list[Conversation]:
    """Takes the tweets by id. The conversation with the newest entry comes first."""
    firsts = []
    answers: dict[int, list[HydratedTweet]] = {}
    for tweet in tweets.values():
        reply = find_reply(tweet)
        if reply and reply.parent_id in tweets:
            answers.setdefault(reply.parent_id, []).append(tweet)
        else:
            firsts.append(tweet)
    found = [
        _shorten(_in_order(one, answers), answers)
        if one.tweet_id in answers
        else Conversation([one])
        for one in firsts
    ]
    return sorted(found, key=lambda one: -max([tweet.entry_id for tweet in one.tweets]))


def _in_order(first: HydratedTweet, answers: _Answers) -> list[HydratedTweet]:
    """Each tweet is followed by its answers: the author's own first, then the oldest."""
    ordered, waiting = [], [first]
    while waiting:
        ordered.append(tweet := waiting.pop())
        below = answers.get(tweet.tweet_id, ())
        waiting += sorted(below, key=lambda one: (continues_thread(one), -one.tweet_id))
    return ordered


def _shorten(ordered: Sequence[HydratedTweet], answers: _Answers) -> Conversation:
    """Leaves out the middle of long threads, except for parts that were answered or reposted."""
    is_continued = [
        above.tweet_id in answers and continues_thread(below) for above, below in pairwise(ordered)
    ]
    kept, gaps_after = [ordered[0]], []
    for above, tweet in enumerate(ordered[1:]):
        is_middle = sum(is_continued[above : above + 1 + _LAST_PARTS]) > _LAST_PARTS
        if not is_middle or len(answers[tweet.tweet_id]) > 1 or tweet.entry_id != tweet.tweet_id:
            kept.append(tweet)
        elif kept[-1].tweet_id not in gaps_after:
            gaps_after.append(kept[-1].tweet_id)
    return Conversation(kept, gaps_after)
