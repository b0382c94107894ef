"""Adds to the pool of requests that wait for their keys. Its limits also hold during a flood.

The limits count *places*, so that one number bounds both rows and bytes. A usual request takes one
place, and a large one takes several. A request gets in if any place is free.
"""

import json
import math
import time
from collections.abc import Sequence
from hashlib import sha256

from django.db import connections
from django.db.models import Sum

from common.database.queries import NEXT_STATEMENT, fetch
from common.database.transactions import alias, atomic
from common.ids import new_id
from federation.errors import Refused
from federation.models import Job, Lane, Unverified
from federation.protocol import uris
from federation.protocol.signatures import Signature
from federation.services import lanes
from hydration.shapes import Json

# The pool stays below 256 MB, also if the largest rows get in together at its last free places.
PLACE_BYTES = 24_000
MAX_PLACES_PER_ROW = 40  # about twice what the largest activity stores
MAX_POOL_SIZE = 10_000
MAX_POOLED_PER_HOST = 100
_NUM_POOL_LOCKS = 8  # this many requests can add to the pool at once
FULL_SECONDS = 0.5  # a process that has found the pool full refuses for this long without counting

# PostgreSQL runs both statements as one transaction, in one round trip instead of six. The second
# takes its snapshot after the first has got the locks. Its plan must use the indexes, although the
# pool is usually empty when it is made.
#
# Counting a large pool costs more than the rest of the request. Each transaction adds one row at
# most, so an earlier count plus the number of transactions since then is an upper bound. The rows
# are counted only if that bound comes close to the limit. An index has the few large rows.
_ADD_TO_POOL_SQL = f"""
SELECT pg_advisory_xact_lock(hashtextextended('pool', number)),
    set_config('enable_seqscan', 'off', true)
FROM unnest(%(locks)s) number
{NEXT_STATEMENT}
WITH limits (max_rows) AS MATERIALIZED (
    SELECT %(limit)s - COALESCE(sum(num_places - 1), 0) FROM federation_unverified
    WHERE num_places > 1
), pool (room, max_rows) AS (
    SELECT CASE
        WHEN (
            SELECT COALESCE(sum(num_places), 0) FROM federation_unverified
            WHERE lane_id = %(lane_id)s
        ) >= %(host_limit)s THEN NULL
        WHEN bound BETWEEN 0 AND max_rows - {_NUM_POOL_LOCKS} THEN max_rows - bound
        ELSE max_rows - (SELECT count(*) FROM federation_unverified)
    END, max_rows
    FROM limits,
        (SELECT %(size_offset)s + txid_snapshot_xmax(txid_current_snapshot())) AS estimate (bound)
), lane AS (
    INSERT INTO federation_lane (id, job, host, due_at)
    SELECT %(lane_id)s, '{Job.VERIFY}', %(host)s, %(due_at)s FROM pool WHERE room > %(reserve)s
    {lanes.ON_CONFLICT_SQL}
), request AS (
    INSERT INTO federation_unverified (
        id, lane_id, due_at, num_failures, fingerprint, key_uri, signed_text, signature, signed_at,
        activity, fetched_user_id, fetched, num_places
    )
    SELECT %(id)s, %(lane_id)s, %(due_at)s, 0, %(fingerprint)s, %(key_uri)s, %(signed_text)s,
        %(signature)s, %(signed_at)s, NULLIF(%(activity)s::jsonb, 'null'),
        NULLIF(%(fetched_user_id)s, 0), NULLIF(%(fetched)s::jsonb, 'null'), %(num_places)s
    FROM pool WHERE room > %(reserve)s ON CONFLICT DO NOTHING
)
SELECT room, max_rows, txid_snapshot_xmin(txid_current_snapshot()) FROM pool
"""  # noqa: S608 only constants
_PLAIN_COLUMNS = (
    "id",
    "lane_id",
    "due_at",
    "fingerprint",
    "key_uri",
    "signed_text",
    "signature",
    "signed_at",
    "num_places",
)

# The last known number of rows, minus the id of the oldest transaction that was open at that time.
# The first value makes the bound negative, so that the rows are counted.
_size_offset = -(2**62)
_full_until = 0.0  # by the monotonic clock


def lane_of(host: str) -> Lane:
    return lanes.lane_of(Job.VERIFY, host)


def count_places(signature: Signature, content: Json | None) -> int:
    """Measures the JSON with escapes, as SQLite stores it. Raises `Refused`."""
    size = len(json.dumps(content)) + len(signature.signed_text) + len(signature.value)
    num_places = math.ceil((size + len(signature.key_uri.encode())) / PLACE_BYTES)
    if num_places > MAX_PLACES_PER_ROW:
        raise Refused(413, "too_large", "the activity is too large")
    return num_places


def add(signature: Signature, row: Unverified) -> None:
    lane = lane_of(uris.host_of(signature.key_uri))
    row.key_uri, row.signed_text, row.signature, row.signed_at = signature
    row.fingerprint = signature.fingerprint
    if row.fetched:  # a repeated GET may have got other tweets
        row.fingerprint = sha256(f"{row.fingerprint} {row.fetched}".encode()).hexdigest()
    row.num_places = count_places(signature, row.activity or row.fetched)
    row.id, row.lane_id = new_id(), lane.id
    if connections[alias("federation")].vendor != "postgresql":
        _add_on_sqlite(row, lane)
    elif not _try_to_add(row, lane, [lane.id % _NUM_POOL_LOCKS]):
        _try_to_add(row, lane, range(_NUM_POOL_LOCKS))


def _try_to_add(row: Unverified, lane: Lane, lock_numbers: Sequence[int]) -> bool:
    """Adds the row if that leaves room for one request under each of the other locks.

    So only the pool's last places need all locks. With a single lock, each request of a flood would
    wait for the commits of all others, and occupy a web thread meanwhile.
    """
    global _size_offset, _full_until
    if time.monotonic() < _full_until:
        raise _backlog_error()
    reserve = _NUM_POOL_LOCKS - len(lock_numbers)
    [(room, max_rows, transaction_id)] = fetch(
        "federation",
        _ADD_TO_POOL_SQL,
        **{name: getattr(row, name) for name in _PLAIN_COLUMNS},
        activity=json.dumps(row.activity),
        fetched=json.dumps(row.fetched),
        fetched_user_id=row.fetched_user_id or 0,
        limit=MAX_POOL_SIZE,
        host_limit=MAX_POOLED_PER_HOST,
        size_offset=_size_offset,
        host=lane.host,
        locks=list(lock_numbers),
        reserve=reserve,
    )
    if room is None:  # only this host's places are taken
        raise _backlog_error()
    if room <= 0:
        _full_until = time.monotonic() + FULL_SECONDS
        raise _backlog_error()
    _size_offset = max_rows - room - transaction_id
    return bool(room > reserve)


def _add_on_sqlite(row: Unverified, lane: Lane) -> None:
    _require_pool_room(lane)  # a flood is refused without blocking other writers
    with atomic("federation"):
        _require_pool_room(lane)
        lanes.add(row, lane)


def _require_pool_room(lane: Lane) -> None:
    require_host_room(lane.id)
    require_room(MAX_POOL_SIZE - _count_taken_places())


def require_host_room(lane_id: int) -> None:
    """Refuses if the host has no free place, or if this process has just found the pool full."""
    if time.monotonic() < _full_until:
        raise _backlog_error()
    require_room(MAX_POOLED_PER_HOST - _count_taken_places(lane_id=lane_id))


def is_half_empty(lane_id: int) -> bool:
    """Returns whether at least half of the places of this lane's host are free."""
    return _count_taken_places(lane_id=lane_id) <= MAX_POOLED_PER_HOST // 2


def _count_taken_places(**conditions: int) -> int:
    rows = Unverified.objects.filter(**conditions)
    return int(rows.aggregate(size=Sum("num_places", default=0))["size"])


def require_room(room: int) -> None:
    if room <= 0:
        raise _backlog_error()


def _backlog_error() -> Refused:
    return Refused(429, "backlog", "too many activities are waiting: try again later")
