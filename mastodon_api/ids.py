"""The ids that apps see for tweets, and for the bounds of pages.

A status's id is its tweet's id plus an offset. The offset gives all ids the same length, because
some apps compare them as strings. Padding with zeros would not work, because other apps parse them
as numbers.
"""

from collections.abc import Callable
from typing import NamedTuple

from common.ids import STATUS_ID_OFFSET


def status_id(tweet_id: str) -> str:
    return str(int(tweet_id) + STATUS_ID_OFFSET)


def tweet_id_of(status_id: int) -> int:
    """Converts a status's id to its tweet's id.

    A number below the offset is already a tweet's id, which an app may have cached.
    """
    return status_id - STATUS_ID_OFFSET if status_id >= STATUS_ID_OFFSET else status_id


class BoundCodec(NamedTuple):
    """Translates between an app's `max_id`, `min_id` or `since_id` and an operation's cursor."""

    decode: Callable[[int], int]
    encode: Callable[[str], str]


PLAIN_BOUNDS = BoundCodec(int, str)
# Apps use the ids of statuses and the bounds of pages interchangeably.
STATUS_BOUNDS = BoundCodec(tweet_id_of, status_id)
