"""Reads timelines from Redis, without changing them.

A timeline is a Redis list of entry ids, newest at the head. It is *materialised* while its key
exists. Its last element says whether there are older entries:

- `0`: there are none, so the list is complete;
- `-` and a number, the build's marker: the list is being built and holds only entries pushed since;
- an entry, the list's *floor*: older entries are only in the database.
"""

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from itertools import compress

from django.conf import settings

from common.ids import parse_id
from common.redis.client import redis_client
from common.redis.commands import Keys, reply_or_none, run_all
from feed.storage import keys

COMPLETE_MARKER = b"0"
_BUILD_MARKER_PATTERN = re.compile(rb"-\d+")


@dataclass(frozen=True, slots=True)
class Timeline:
    entries: Sequence[int | str]  # newest first; a str is an invalid element from another program
    is_complete: bool  # the database has nothing older

    @property
    def ids(self) -> list[int]:
        return [entry for entry in self.entries if isinstance(entry, int)]


def read(viewer_id: int) -> Timeline | None:
    """Returns the list, sorted and without duplicates, or None if it must be built."""
    elements = _fetch(viewer_id)
    if elements is None:
        return None
    entries = _in_order(elements)
    max_entries = settings.FEED_SHOWN
    return Timeline(
        entries[:max_entries], elements[-1] == COMPLETE_MARKER and len(entries) <= max_entries
    )


def read_heads(user_ids: Collection[int], count: int) -> dict[int, Timeline]:
    """Returns the first entries of the lists that exist, in one round trip."""
    replies = run_all([("LRANGE", keys.timeline(id), 0, count) for id in user_ids])
    return {
        user_id: Timeline(_in_order(elements), elements[-1] == COMPLETE_MARKER)
        for user_id, elements in zip(user_ids, map(reply_or_none, replies), strict=True)
        if elements
    }


def _fetch(viewer_id: int) -> list[bytes] | None:
    """Returns the raw list, or None if it is missing, being built, or of another type."""
    elements = reply_or_none(run_all([("LRANGE", keys.timeline(viewer_id), 0, -1)])[0])
    return elements if elements and not _BUILD_MARKER_PATTERN.fullmatch(elements[-1]) else None


def _in_order(elements: Sequence[bytes]) -> list[int | str]:
    """Sorts the ids, and drops duplicates and the sentinel. Other elements keep their place."""
    parsed_ids = [parse_id(item) for item in elements]
    ids = iter(sorted({id for id in parsed_ids if id is not None}, reverse=True))
    entries: list[int | str] = []
    for item, id in zip(elements, parsed_ids, strict=True):
        if id is not None:
            next_id = next(ids, None)
            if next_id is not None:
                entries.append(next_id)
        elif item != COMPLETE_MARKER:
            entries.append(item.decode(errors="replace"))
    return entries


def peek(viewer_id: int) -> Timeline | None:
    """Returns the list's ids in their stored order, or None if it must be built."""
    elements = _fetch(viewer_id)
    if elements is None:
        return None
    # It returns the whole list: readers sort before they truncate, so an entry past `FEED_SHOWN`
    # may be shown.
    ids = [id for item in elements if (id := parse_id(item)) is not None]
    return Timeline(ids, elements[-1] == COMPLETE_MARKER)


def materialised(user_ids: Sequence[int]) -> list[int]:
    """Returns the users whose timelines exist, complete or being built."""
    exists_flags = Keys([keys.timeline(id) for id in user_ids]).run("EXISTS")
    return list(compress(user_ids, exists_flags))


def iter_materialised() -> Iterator[int]:
    """Yields the owners of all lists, in no order. It is a scan, so an owner may come twice."""
    for name in redis_client().scan_iter(match=f"{keys.TIMELINE}:*", count=1000):
        viewer_id = parse_id(name.partition(b":")[2])
        if viewer_id is not None:
            yield viewer_id
