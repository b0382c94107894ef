"""Cache leases, which ensure that a value read before a change is never cached after it.

1. A reader that misses a key stores a lease (`L…`) under it *before* it reads the database, unless
   another reader's lease is there, so only the first of several concurrent readers caches.
2. A writer deletes the key after its commit (`hydration.invalidate`), the lease included.
3. The reader caches the value only if its lease is still there.

If Redis refuses writes or is down, nothing is cached.
"""

import logging
import secrets
from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from typing import NamedTuple

from common.errors import OUTAGES
from common.redis.commands import run_all
from common.redis.lanes import Command
from common.redis.scripts import Script, read_script

CACHE_SECONDS = 3600  # the lifetime of a cached value, and of a hash with all its fields
MAX_FIELDS = 2000  # per hash, such as the marks of one viewer
_LEASE_SECONDS = 10

_LEASE_SCRIPT = Script(read_script("hydration/lease"))
_LEASE_FIELDS_SCRIPT = Script(read_script("hydration/lease_fields"))
_FILL_SCRIPT = Script(read_script("hydration/fill"))
_FILL_FIELDS_SCRIPT = Script(read_script("hydration/fill_fields"))

log = logging.getLogger(__name__)


class HashFields(NamedTuple):
    """The key of a Redis hash, and some of its field names, which are ids."""

    name: str
    ids: Collection[int]


def take_lease(keys: Iterable[str], hashes: Iterable[HashFields] = ()) -> bytes | None:
    """Takes a lease on the keys that have none, and on the fields of the hashes.

    Returns None if Redis refuses it or is down.
    """
    lease = b"L" + secrets.token_hex(8).encode()
    commands: list[Command] = [
        _LEASE_SCRIPT.command([key], [lease, _LEASE_SECONDS]) for key in keys
    ]
    commands += [
        _LEASE_FIELDS_SCRIPT.command([hash.name], [lease, CACHE_SECONDS, *hash.ids])
        for hash in hashes
    ]
    try:
        run_all(commands, is_partial=True)
    except OUTAGES as error:  # out of memory, or down
        log.warning("Redis gives no lease, so nothing is cached: %s", error)
        return None
    return lease


def fill(
    lease: bytes | None,
    values: Mapping[str, bytes],
    hashes: Mapping[str, Mapping[int, bytes]] | None = None,
    *,
    seconds: int = CACHE_SECONDS,
) -> None:
    """Caches the values and the hash fields on which the lease is still held."""
    if lease is None:
        return
    commands = [
        _FILL_SCRIPT.command([key], [lease, seconds, value]) for key, value in values.items()
    ]
    for name, fields in (hashes or {}).items():
        if fields:
            pairs = [part for pair in fields.items() for part in pair]
            commands.append(_FILL_FIELDS_SCRIPT.command([name], [lease, MAX_FIELDS, *pairs]))
    with suppress(*OUTAGES):
        run_all(commands)
