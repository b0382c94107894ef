"""Entries below a timeline's floor, read from the database in blocks and cached.

A page of any size asks the database about all authors that the reader follows, which can be
thousands. So a block of up to 1,000 entries is cached for the next pages
(`keys.older`), with a lease (`hydration.leases`). `change_entries` in scripts/lists.lua drops it.
"""

from collections.abc import Callable
from dataclasses import dataclass
from functools import cache, partial

import redis

from common.redis.commands import run
from feed import expected, keys
from grpc_services.clients.tweets import MAX_ENTRIES
from hydration.leases import fill, take_lease

SECONDS = 600


@dataclass(frozen=True, slots=True)
class _Block:
    before_id: int
    is_last: bool  # the database has nothing older
    entries: list[int]  # newest first


def entries_below(viewer_id: int, before_id: int, limit: int) -> list[int]:
    """The newest `limit` entries of the user's feed that are older than `before_id`."""
    cached = _take(_find(viewer_id), before_id, limit)
    return _read(viewer_id, before_id).entries[:limit] if cached is None else cached


def make_probe(viewer_id: int) -> Callable[[int, int], list[int]]:
    """As `entries_below`, for a search that jumps about. It reads no more than it is asked for."""
    sources = cache(partial(expected.sources_of, viewer_id))

    def probe(before_id: int, limit: int) -> list[int]:
        if (cached := _take(_find(viewer_id), before_id, limit)) is not None:
            return cached
        return expected.newest_entries(sources(), before_id=before_id, limit=limit)

    return probe


def _take(block: _Block | None, before_id: int, limit: int) -> list[int] | None:
    """None unless the block has all of these entries."""
    if block is None or before_id > block.before_id:
        return None
    below = [id for id in block.entries if id < before_id]
    return below[:limit] if len(below) >= limit or block.is_last else None


def _find(viewer_id: int) -> _Block | None:
    """The cached block; None if there is none, a lease, or a value of another format."""
    try:
        found = run("GET", keys.older(viewer_id))
        before_id, is_last, *entries = map(int, found.split() if isinstance(found, bytes) else [])
    except (redis.ResponseError, ValueError):
        return None
    return _Block(before_id, bool(is_last), entries)


def _read(viewer_id: int, before_id: int) -> _Block:
    name = keys.older(viewer_id)
    lease = take_lease([name])
    entries = expected.newest_entries(
        expected.sources_of(viewer_id), before_id=before_id, limit=MAX_ENTRIES
    )
    block = _Block(before_id, len(entries) < MAX_ENTRIES, entries)
    blob = " ".join(map(str, [block.before_id, int(block.is_last), *block.entries])).encode()
    fill(lease, {name: blob}, seconds=SECONDS)
    return block
