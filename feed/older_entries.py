"""Entries below a timeline's floor, read from the database in blocks and cached.

Even a small page requires a query over all authors that the reader follows, which can be
thousands. So a block of up to 1,000 entries is cached for the next pages
(`keys.older`), with a lease (`hydration.leases`). `change_entries` in scripts/lists.lua drops it.
"""

from collections.abc import Callable
from dataclasses import dataclass
from functools import cache, partial

import redis

from common.redis.commands import run
from feed.repair import expected
from feed.storage import keys
from grpc_services.clients.tweets import MAX_ENTRIES
from hydration.leases import fill, take_lease

CACHE_SECONDS = 600


@dataclass(frozen=True, slots=True)
class _Block:
    before_id: int
    is_last: bool  # the database has nothing older
    entries: list[int]  # newest first


def entries_below(viewer_id: int, before_id: int, limit: int) -> list[int]:
    """Returns the newest `limit` entries of the user's feed that are older than `before_id`."""
    cached_ids = _take_from_block(_find_cached_block(viewer_id), before_id, limit)
    return _read_block(viewer_id, before_id).entries[:limit] if cached_ids is None else cached_ids


def make_probe(viewer_id: int) -> Callable[[int, int], list[int]]:
    """Returns a variant of `entries_below` for lookups at scattered positions.

    On a cache miss, it queries only `limit` entries and does not cache them.
    """
    sources = cache(partial(expected.sources_of, viewer_id))

    def probe(before_id: int, limit: int) -> list[int]:
        if (
            cached_ids := _take_from_block(_find_cached_block(viewer_id), before_id, limit)
        ) is not None:
            return cached_ids
        return expected.newest_entries(sources(), before_id=before_id, limit=limit)

    return probe


def _take_from_block(block: _Block | None, before_id: int, limit: int) -> list[int] | None:
    """Returns the requested entries, or None unless the block has all of them."""
    if block is None or before_id > block.before_id:
        return None
    older_ids = [id for id in block.entries if id < before_id]
    return older_ids[:limit] if len(older_ids) >= limit or block.is_last else None


def _find_cached_block(viewer_id: int) -> _Block | None:
    """Returns the cached block, or None for a missing key, a lease or another format."""
    try:
        blob = run("GET", keys.older(viewer_id))
        before_id, is_last, *entries = map(int, blob.split() if isinstance(blob, bytes) else [])
    except redis.ResponseError, ValueError:
        return None
    return _Block(before_id, bool(is_last), entries)


def _read_block(viewer_id: int, before_id: int) -> _Block:
    name = keys.older(viewer_id)
    lease = take_lease([name])
    entries = expected.newest_entries(
        expected.sources_of(viewer_id), before_id=before_id, limit=MAX_ENTRIES
    )
    block = _Block(before_id, len(entries) < MAX_ENTRIES, entries)
    blob = " ".join(map(str, [block.before_id, int(block.is_last), *block.entries])).encode()
    fill(lease, {name: blob}, seconds=CACHE_SECONDS)
    return block
