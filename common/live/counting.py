"""Tracks the tweets that recently gained or lost likes, reposts, replies or quotes.

A tweet is recorded once, whatever the number of changes, and clients get its current counts. So
nothing needs to be replayed.
"""

from collections.abc import Collection

from common.live import keys
from common.live.log import RETENTION_SECONDS
from common.redis.scripts import Script, read_script

_COUNT_SCRIPT = Script(read_script("common.live/count"))
_CHANGED_SCRIPT = Script(read_script("common.live/changed"))


def note_changed(tweet_ids: Collection[int]) -> None:
    if tweet_ids:
        _COUNT_SCRIPT(keys=[keys.COUNTED, keys.WAKEUPS], args=[RETENTION_SECONDS, *tweet_ids])


def read_changed(since_ms: int) -> tuple[set[int], int]:
    """Returns the ids of the tweets changed since `since_ms`, and the next call's `since_ms`."""
    now_ms, tweet_ids = _CHANGED_SCRIPT(keys=[keys.COUNTED], args=[since_ms])
    return set(map(int, tweet_ids)), int(now_ms)
