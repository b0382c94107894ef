"""The ids that apps see for tweets, and for the bounds of pages.

A status's id is its tweet's id plus an offset. Some apps compare ids as texts, so all need the same
length, and others parse them as numbers, so none may begin with a zero.
"""

from collections.abc import Callable
from typing import NamedTuple

from common.ids import STATUS_ID_OFFSET


def status_id(tweet_id: str) -> str:
    return str(int(tweet_id) + STATUS_ID_OFFSET)


def tweet_id_of(status_id: int) -> int:
    """A number below the offset is a tweet's own id, which apps may have cached."""
    return status_id - STATUS_ID_OFFSET if status_id >= STATUS_ID_OFFSET else status_id


class BoundCodec(NamedTuple):
    """Translates between an app's `max_id`, `min_id` or `since_id` and an operation's cursor."""

    decode: Callable[[int], int]
    encode: Callable[[str], str]


PLAIN_BOUNDS = BoundCodec(int, str)
# Apps use the ids of statuses and the bounds of pages interchangeably.
STATUS_BOUNDS = BoundCodec(tweet_id_of, status_id)
