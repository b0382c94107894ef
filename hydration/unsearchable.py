"""Finds the authors whom a viewer's searches must not match, and caches them.

A search leaves them out in its query, because the number of hits would reveal their words.

- `unsearchable.4:all` has the users who hide from searches.
- The field `BLOCKS_FIELD` of the viewer's `relations` hash has the other users of their blocks.

Each value is `I` and the ids, with commas between them.
"""

import logging
import re
from collections.abc import Collection

from common.errors import OUTAGES
from common.observability.metrics import FRAGMENTS_MISSED
from common.redis.commands import reply_or_none, run_all
from grpc_services.clients import contacts
from hydration.codec import VERSION, relations_key
from hydration.leases import HashFields, fill, take_lease

HIDING_KEY = f"unsearchable.{VERSION}:all"
BLOCKS_FIELD = 0  # no user has this id
_IDS_PATTERN = re.compile(rb"I(?:[0-9]{1,19}(?:,[0-9]{1,19})*)?")

log = logging.getLogger(__name__)


def load_unsearchable_ids(viewer_id: int) -> set[int]:
    """Raises `Unavailable` if the accounts service is down and the ids are not cached."""
    blocks_hash = HashFields(relations_key(viewer_id), [BLOCKS_FIELD])
    try:
        hiding_ids, blocked_ids = read_cached(viewer_id)
    except OUTAGES as error:
        log.warning("the cache is down: %s", error)
        lease = None
    else:
        if hiding_ids is not None and blocked_ids is not None:
            return (hiding_ids | blocked_ids) - {viewer_id}
        lease = take_lease([HIDING_KEY] if hiding_ids is None else [], [blocks_hash])

    FRAGMENTS_MISSED.labels("relation").inc()
    hiding_ids, blocked_ids = contacts.get_unsearchable(viewer_id)
    fill(
        lease,
        {HIDING_KEY: _encode(hiding_ids)},
        {blocks_hash.name: {BLOCKS_FIELD: _encode(blocked_ids)}},
    )
    return (hiding_ids | blocked_ids) - {viewer_id}


def read_cached(viewer_id: int) -> tuple[set[int] | None, set[int] | None]:
    """Returns the users who hide, and those of the viewer's blocks. None means not cached."""
    hiding, blocked = run_all(
        [("GET", HIDING_KEY), ("HGET", relations_key(viewer_id), BLOCKS_FIELD)]
    )
    return _decode(reply_or_none(hiding)), _decode(reply_or_none(blocked))


def _encode(ids: Collection[int]) -> bytes:
    return b"I" + b",".join(b"%d" % id for id in ids)


def _decode(value: bytes | None) -> set[int] | None:
    if not (value and _IDS_PATTERN.fullmatch(value)):
        return None
    return set(map(int, filter(None, value[1:].split(b","))))
