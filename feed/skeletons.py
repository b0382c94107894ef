"""Reads the ids of a feed by cursor: from the timeline in Redis, and then from the database."""

from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from common.http.filtered_pages import Bounds
from common.ids import MAX_ID
from feed import older_entries
from feed.pages import Skeleton, read_skeleton


class Row(NamedTuple):
    """An entry in the form that `Bounds.apply` needs."""

    key: int


def make_reader(viewer_id: int, bounds: Bounds) -> Callable[[int, int], Skeleton]:
    """Returns a function that reads a number of entries after an id, within the bounds."""
    if not (bounds.lowest or bounds.is_upwards):  # fast path: one round trip for ids and tweets
        return partial(read_below, viewer_id)

    probe = older_entries.make_probe(viewer_id)

    def find(key: int | None, size: int) -> list[Row]:
        entries = _join_older(viewer_id, key or MAX_ID, size, probe).entries
        return [Row(entry) for entry in entries if isinstance(entry, int)]

    def read(key: int, size: int) -> Skeleton:
        ids = [row.key for row in bounds.apply(find)(key, size + 1)]
        return Skeleton(ids[:size], has_more=len(ids) > size)

    return read


def read_below(viewer_id: int, before_id: int, limit: int) -> Skeleton:
    """Reads entries from the list in Redis, and below its floor from the database."""
    return _join_older(viewer_id, before_id, limit, partial(older_entries.entries_below, viewer_id))


def _join_older(
    viewer_id: int, before_id: int, limit: int, read_older: Callable[[int, int], list[int]]
) -> Skeleton:
    skeleton = read_skeleton(
        viewer_id, before_id=None if before_id == MAX_ID else before_id, limit=limit
    )
    if len(skeleton.entries) == limit or not skeleton.has_more:
        return skeleton
    floor = skeleton.cursor or before_id
    entries = [*skeleton.entries, *read_older(floor, limit - len(skeleton.entries) + 1)]
    return Skeleton(entries[:limit], len(entries) > limit)
