"""Keeps ranked hits for a query's later pages. They are in Redis, as any worker may be asked.

The snapshots take turns in `MAX_SNAPSHOTS` keys, so they never need more than 24 MB. While Redis is
down, a cursor that needs a snapshot has expired.
"""

import secrets
import struct

from django.core.cache import cache

from search.backends.sqlite.hits import RankedHits
from search.index import cursor_expired_error

MAX_SNAPSHOTS = 100
SNAPSHOT_SECONDS = 120  # each use extends the expiry

_COUNTER_KEY = "search:snapshots"
_HIT = struct.Struct("<dqq")


def add(ranked: RankedHits) -> str:
    """Stores the hits in place of the oldest snapshot, and returns the new snapshot's name."""
    number: int | None = cache.incr(_COUNTER_KEY, ignore_key_check=True)  # type: ignore[call-arg]
    name = f"{(number or 0) % MAX_SNAPSHOTS}.{secrets.token_urlsafe(8)}"
    packed_hits = b"".join(_HIT.pack(*hit) for hit in ranked)
    cache.set(_key(name), (name, packed_hits), SNAPSHOT_SECONDS)
    return name


def get(name: str) -> RankedHits:
    """Returns a snapshot's hits. Raises `Malformed` if the snapshot has expired."""
    stored_name, packed_hits = cache.get(_key(name)) or (None, b"")
    if stored_name != name:
        raise cursor_expired_error()
    cache.touch(_key(name), SNAPSHOT_SECONDS)
    return list(_HIT.iter_unpack(packed_hits))


def clear() -> None:
    cache.delete_many([_key(str(slot)) for slot in range(MAX_SNAPSHOTS)])


def _key(name: str) -> str:
    return f"search:snapshot:{name.partition('.')[0]}"
