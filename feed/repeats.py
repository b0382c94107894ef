"""Finds the reposts that only repeat a recent entry of a timeline.

A *repeat* is a repost whose tweet the timeline shows among the `DISTANCE` entries before it. Apps
do not get it, and an open page does not announce it. The earlier entry is never a repeat itself, so
a reader loses no tweet, and a tweet that is reposted again and again returns once in that distance.
"""

import time
from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from feed.storage import reads
from hydration.assembly import HydratedTweet
from hydration.audiences import load_for_viewers
from hydration.read import read_shared_data

DISTANCE = 40
# A longer run of reposts of one tweet is not followed to its start, so its later reposts are shown.
MAX_EARLIER_ENTRIES = 5 * DISTANCE
# For one new repost, this many entries of all its readers' timelines are looked up at most.
_MAX_LOOKUPS = 1000


class Verdict(NamedTuple):
    repeat_ids: set[int]
    undecided_ids: set[int]  # these depend on still earlier entries


def find_repeating_timelines(entry_id: int, user_ids: Collection[int]) -> set[int]:
    """Returns the users for whom this new entry is a repeat. It makes no call for each user."""
    entry = read_shared_data([entry_id]).entries.get(entry_id)
    if entry is None or entry.tweet_id == entry_id:
        return set()
    tweet_id, timelines = entry.tweet_id, reads.read_heads(user_ids, MAX_EARLIER_ENTRIES)
    later_ids = {id for line in timelines.values() for id in line.ids if tweet_id < id < entry_id}
    later_entries = read_shared_data(sorted(later_ids)[-_MAX_LOOKUPS:]).entries
    same_ids = {id for id, later in later_entries.items() if later and later.tweet_id == tweet_id}
    same_ids.add(tweet_id)

    viewers: dict[int, list[int]] = {}
    for user_id, timeline in timelines.items():
        for id in same_ids.intersection(timeline.ids):
            viewers.setdefault(id, []).append(user_id)
    earlier_tweets: dict[int, list[HydratedTweet]] = {}
    for (_, user_id), tweet in load_for_viewers(viewers).items():
        if not tweet.is_for_list:
            earlier_tweets.setdefault(user_id, []).append(tweet)

    def is_repeat(user_id: int) -> bool:
        timeline = timelines[user_id]
        tweet_ids = index_shown(earlier_tweets[user_id]) | {entry_id: tweet_id}
        verdict = judge([*timeline.ids, entry_id], tweet_ids, has_earlier=not timeline.is_complete)
        return entry_id in verdict.repeat_ids

    return set(filter(is_repeat, earlier_tweets))


def judge(entry_ids: Sequence[int], tweet_ids: Mapping[int, int], *, has_earlier: bool) -> Verdict:
    """Judges a range of a timeline. `tweet_ids` has the tweet of each entry that is visible."""
    ascending_ids, verdict = sorted(set(entry_ids)), Verdict(set(), set())
    last_places: dict[int, int] = {}  # by tweet
    kept_places: dict[int, int] = {}  # by tweet; the last entry that is known to stay
    for place, id in enumerate(ascending_ids):
        if (tweet_id := tweet_ids.get(id)) is None:
            continue
        may_be_earlier = has_earlier and tweet_id < ascending_ids[0]
        last_place = last_places.get(tweet_id, -1 if may_be_earlier else -DISTANCE - 1)
        last_places[tweet_id] = place
        if place - last_place > DISTANCE:
            kept_places[tweet_id] = place
        elif tweet_id not in kept_places:
            verdict.undecided_ids.add(id)
        elif place - kept_places[tweet_id] > DISTANCE:
            kept_places[tweet_id] = place
        else:
            verdict.repeat_ids.add(id)
    return verdict


def index_shown(tweets: Sequence[HydratedTweet]) -> dict[int, int]:
    now = time.time()
    return {
        tweet.entry_id: tweet.tweet_id
        for tweet in tweets
        if tweet.is_visible and tweet.left_out_until <= now and not tweet.is_hidden_repost
    }
