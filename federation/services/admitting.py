"""Checks and stores the requests of other servers. Nothing here waits for the network."""

import json
from collections.abc import Sequence
from contextlib import suppress

from django.db import IntegrityError, connections
from django.utils import timezone

from common.database.queries import fetch
from common.database.transactions import alias, atomic
from common.ids import new_id
from common.observability.metrics import FEDERATION_ACTIVITIES
from federation.errors import Dropped, Refused
from federation.models import Actor, Holder, Incoming, Job, KeyFetch, Lane, Unverified
from federation.protocol import uris
from federation.protocol.incoming import read_activity
from federation.protocol.signatures import Signature
from federation.selectors import policies
from federation.services import hosts, lanes, queueing
from hydration.shapes import Json

MAX_POOL_SIZE = 10_000
MAX_POOLED_PER_HOST = 100
MAX_INCOMING_PER_HOST = 10_000
_NUM_POOL_LOCKS = 8  # this many requests can add to the pool at once

# Each request of a flood runs these queries. The ORM would take several times as long.
_KEY_SQL = "SELECT actor_id, pem FROM federation_actorkey WHERE uri = %(uri)s"
_KEY_FETCH_SQL = "SELECT expires_at, has_failed FROM federation_keyfetch WHERE url = %(url)s"
# PostgreSQL runs both statements as one transaction, in one round trip instead of six. The second
# takes its snapshot after the first has got the locks.
#
# Counting a large pool costs more than the rest of the request. Each transaction adds one row at
# most, so an earlier size plus the number of transactions since then is an upper bound. The rows
# are counted only if that bound comes close to the limit.
_ADD_TO_POOL_SQL = f"""
SELECT pg_advisory_xact_lock(hashtextextended('pool', number)) FROM unnest(%(locks)s) number;
WITH pool (room) AS (
    SELECT CASE
        WHEN (SELECT count(*) FROM federation_unverified WHERE lane_id = %(lane_id)s)
            >= %(host_limit)s THEN 0
        WHEN max_size BETWEEN 0 AND %(limit)s - {_NUM_POOL_LOCKS} THEN %(limit)s - max_size
        ELSE %(limit)s - (SELECT count(*) FROM federation_unverified)
    END
    FROM (SELECT %(size_offset)s + txid_snapshot_xmax(txid_current_snapshot())) AS bound (max_size)
), lane AS (
    INSERT INTO federation_lane (id, job, host, due_at)
    SELECT %(lane_id)s, '{Job.VERIFY}', %(host)s, %(due_at)s FROM pool WHERE room > %(reserve)s
    {lanes.ON_CONFLICT_SQL}
), request AS (
    INSERT INTO federation_unverified (
        id, lane_id, due_at, num_failures, fingerprint, key_uri, signed_text, signature, activity,
        fetched_user_id
    )
    SELECT %(id)s, %(lane_id)s, %(due_at)s, 0, %(fingerprint)s, %(key_uri)s, %(signed_text)s,
        %(signature)s, %(activity)s, %(fetched_user_id)s
    FROM pool WHERE room > %(reserve)s ON CONFLICT DO NOTHING
)
SELECT room, txid_snapshot_xmin(txid_current_snapshot()) FROM pool
"""  # noqa: S608 only constants

# The pool's last known size, minus the id of the oldest transaction that was open at that time.
_size_offset: int | None = None


def admit_activity(signature: Signature, document: Json) -> None:
    """Stores the activity, or counts why it is dropped. Raises `Refused`."""
    # The worker stores a key together with its `KeyFetch`, so the latter is read first.
    key_fetch = find_key_fetch(signature.key_uri)
    signer = find_signer(signature)
    if signer:
        require_hosts(*signer.hosts)
        hosts.record_request(signer.host)
    try:
        activity = read_activity(document)
        if (
            activity.type in ("Update", "Delete")
            and not Actor.objects.filter(uri=activity.actor_uri).exists()
        ):
            raise Dropped("unknown_actor")
    except Dropped as error:
        FEDERATION_ACTIVITIES.labels(error.reason).inc()
        return

    if signer:
        lane = lanes.lane_of(Job.RECEIVE, signer.host)
        _require_room(MAX_INCOMING_PER_HOST - Incoming.objects.filter(lane_id=lane.id).count())
        with suppress(IntegrityError):  # the signer was deleted meanwhile
            lanes.add(
                Incoming(
                    fingerprint=signature.fingerprint, signer=signer, activity=activity._asdict()
                ),
                lane,
            )
    elif key_fetch is None:
        _add_to_pool(signature, Unverified(activity=activity._asdict()))
    elif key_fetch.has_failed:
        raise Refused(503, "key_unavailable", "the key could not be fetched: try again in an hour")
    else:
        raise Refused(401, "bad_signature", "the signature does not match the key")


def record_fetch(signature: Signature, user_id: int) -> None:
    """Makes the signer's host a holder of the user, once its signature is verified."""
    if Holder.objects.filter(user_id=user_id, host=uris.host_of(signature.key_uri)).exists():
        return
    key_fetch = find_key_fetch(signature.key_uri)
    if signer := find_signer(signature):
        queueing.add_holders(user_id, [signer.inbox])
    elif key_fetch is None:
        with suppress(Refused):
            _add_to_pool(signature, Unverified(fetched_user_id=user_id))


def find_signer(signature: Signature) -> Actor | None:
    """Returns the key's owner, or None if the key is unknown or did not make the signature."""
    for actor_id, pem in fetch("federation", _KEY_SQL, uri=signature.key_uri):
        if signature.is_by(pem):
            return Actor.objects.filter(id=actor_id).first()
    return None


def find_key_fetch(key_uri: str) -> KeyFetch | None:
    url = uris.find_url(key_uri) or ""
    for expires_at, has_failed in fetch("federation", _KEY_FETCH_SQL, url=url):
        if expires_at > timezone.now():
            return KeyFetch(url=url, expires_at=expires_at, has_failed=has_failed)
    return None


def require_hosts(*names: str) -> None:
    if not policies.may_talk_to(*names):
        raise Refused(403, "barred_host", "this site does not federate with your server")


def _add_to_pool(signature: Signature, row: Unverified) -> None:
    lane = lanes.lane_of(Job.VERIFY, uris.host_of(signature.key_uri))
    row.key_uri, row.signed_text, row.signature = signature
    row.fingerprint = signature.fingerprint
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
    global _size_offset
    reserve = _NUM_POOL_LOCKS - len(lock_numbers)
    values = {
        **vars(row),
        "limit": MAX_POOL_SIZE,
        "host_limit": MAX_POOLED_PER_HOST,
        "size_offset": _size_offset,
        "activity": row.activity and json.dumps(row.activity),
        "host": lane.host,
        "locks": list(lock_numbers),
        "reserve": reserve,
    }
    with connections[alias("federation")].cursor() as cursor:
        cursor.execute(_ADD_TO_POOL_SQL, values)
        room, transaction_id = map(int, cursor.fetchone())
    _require_room(room)
    _size_offset = MAX_POOL_SIZE - room - transaction_id
    return room > reserve


def _add_on_sqlite(row: Unverified, lane: Lane) -> None:
    _require_pool_room(lane)  # a flood is refused without blocking other writers
    with atomic("federation"):
        _require_pool_room(lane)
        lanes.add(row, lane)


def _require_pool_room(lane: Lane) -> None:
    _require_room(MAX_POOLED_PER_HOST - Unverified.objects.filter(lane_id=lane.id).count())
    _require_room(MAX_POOL_SIZE - Unverified.objects.count())


def _require_room(room: int) -> None:
    if room <= 0:
        raise Refused(429, "backlog", "too many activities are waiting: try again later")
