"""Checks and stores the requests of other servers. Nothing here waits for the network."""

import math
from collections.abc import Iterable
from contextlib import suppress
from datetime import datetime
from typing import Any, NamedTuple
from zlib import crc32

from django.db import IntegrityError
from django.utils import timezone

from common.database.queries import IN_IDS, fetch
from common.database.transactions import alias
from federation.errors import Dropped, Refused
from federation.models import Actor, Holder, Incoming, Job, KeyFetch, Unverified
from federation.protocol import uris
from federation.protocol.incoming import DELETE_POST, SAVE_POST, Activity, read_activity
from federation.protocol.signatures import Signature
from federation.protocol.stored import as_json
from federation.selectors import policies
from federation.services import lanes, refusals
from federation.services.delivery import hosts
from federation.services.inbox import catching_up, pool
from federation.services.inbox.catching_up import Fetched
from hydration.shapes import Json

MAX_INCOMING_PER_HOST = 10_000  # in the places that `pool` explains
# A post may wait for a third host. That delays only the actors who share its lane.
LANES_PER_HOST = 8
# A forwarded post always needs a request to its origin, so it holds up nobody's own activities.
_HINT_LANES_PER_HOST = 4

# An actor's id names its only key, too. PeerTube signs like that.
_KEY_SQL = """
SELECT pem, id, uri, host, inbox, inbox_host, handle FROM federation_actor JOIN (
    SELECT actor_id, pem FROM federation_actorkey WHERE uri = %(uri)s
    UNION ALL
    SELECT actor_id, min(pem) FROM federation_actorkey
    WHERE actor_id = (SELECT id FROM federation_actor WHERE uri = %(uri)s)
    GROUP BY actor_id HAVING count(*) = 1
) AS listed ON id = actor_id
"""
_SIGNER_COLUMNS = ("id", "uri", "host", "inbox", "inbox_host", "handle")
# An index answers each part. The second has only the few rows that take more than one place.
_BACKLOG_SQL = f"""
SELECT (SELECT count(*) FROM federation_incoming WHERE lane_id {IN_IDS}) + (
    SELECT COALESCE(sum(num_places - 1), 0) FROM federation_incoming
    WHERE lane_id {IN_IDS} AND num_places > 1
)
"""  # noqa: S608 only constants
# This reads everything that the inbox needs to know of a sender, in one round trip and from one
# snapshot. Anybody can make the site run it, and the ORM would need several queries.
_SENDER_SQL = f"""
SELECT ({_BACKLOG_SQL}),
    EXISTS (SELECT 1 FROM federation_host WHERE name = %(host)s AND failing_since IS NOT NULL)
        OR EXISTS (SELECT 1 FROM federation_failinginbox WHERE host = %(host)s),
    expires_at, has_failed, known.*
FROM (SELECT 1) AS request
LEFT JOIN federation_keyfetch ON url = %(url)s AND expires_at > %(now)s
LEFT JOIN ({_KEY_SQL}) AS known ON true
"""  # noqa: S608 only constants


class KeyUnavailable(Refused):
    """The key's host has failed. Requests with this key are refused until it is asked again."""

    def __init__(self, until: datetime) -> None:
        self.seconds = max(math.ceil((until - timezone.now()).total_seconds()), 1)
        message = f"the key could not be fetched: try again in {self.seconds} seconds"
        super().__init__(503, "key_unavailable", message)


class _Sender(NamedTuple):
    signer: Actor | None
    key_fetch: KeyFetch | None
    backlog: int  # of its host, in places
    has_failures: bool  # deliveries to its host have failed


def admit_activity(signature: Signature, document: Json) -> None:
    """Stores the activity, or counts why it is dropped. Raises `Refused`.

    The caller has checked the rules for the key's host.
    """
    signer, key_fetch, backlog, has_failures = _read_sender(signature)
    if signer:
        require_hosts(*signer.hosts - {uris.host_of(signature.key_uri)})
    if signer and has_failures:
        hosts.record_request(signer.host)
    try:
        activity = read_activity(document)
        if (
            activity.type in ("Update", "Delete")
            and not Actor.objects.filter(uri=activity.actor_uri).exists()
        ):
            raise Dropped("unknown_actor")
    except Dropped as error:
        refusals.count(uris.host_of(signature.key_uri), error.reason)
        return

    if signer is None:
        _require_fetchable(key_fetch)
    # This applies to a request for the pool, too, because nothing refuses it once it is verified.
    pool.require_room(MAX_INCOMING_PER_HOST - backlog)
    values = as_json(activity)
    if signer is None:
        pool.add(signature, Unverified(activity=values))
        return
    row = Incoming(
        fingerprint=signature.fingerprint,
        signer=signer,
        signed_at=signature.signed_at,
        activity=values,
        synchronization=signature.synchronization,
        num_places=pool.count_places(signature, values),
    )
    with suppress(IntegrityError):  # the signer was deleted meanwhile
        add_verified(row)


def require_room(signature: Signature) -> None:
    """Refuses a request that could not be stored, before the costly reading of a large body."""
    sender = _read_sender(signature)
    if sender.signer is None:
        _require_fetchable(sender.key_fetch)
        pool.require_host_room(pool.lane_of(uris.host_of(signature.key_uri)).id)
    pool.require_room(MAX_INCOMING_PER_HOST - sender.backlog)


def _require_fetchable(last_fetch: KeyFetch | None) -> None:
    if last_fetch and last_fetch.has_failed:
        raise KeyUnavailable(last_fetch.expires_at)
    if last_fetch:
        raise Refused(401, "bad_signature", "the signature does not match the key")


def add_verified(row: Incoming) -> None:
    activity, number = Activity(**row.activity), row.signer.id % LANES_PER_HOST
    if activity.type in (SAVE_POST, DELETE_POST) and activity.actor_uri != row.signer.uri:
        origin = uris.host_of(activity.post_uri)
        number = LANES_PER_HOST + crc32(origin.encode()) % _HINT_LANES_PER_HOST
        row.awaited_uri = activity.post_uri
    lanes.add(row, lanes.lane_of(Job.RECEIVE, row.signer.host, number))


def record_fetch(signature: Signature, fetched: Fetched) -> None:
    """Makes the signer's host a holder of the user, once its signature is verified."""
    signer, key_fetch, *_ = _read_sender(signature)
    if signer:
        catching_up.add_reader(signer, fetched)
        return
    host = uris.host_of(signature.key_uri)
    # Anybody can name a failing URL as a key, and must not take all of the host's places with it.
    if key_fetch and not (key_fetch.has_failed and pool.is_half_empty(pool.lane_of(host).id)):
        return
    is_holder = Holder.objects.filter(user_id=fetched.user_id, host=host).exists()
    if not is_holder or catching_up.list_changes(fetched):
        with suppress(Refused):
            row = Unverified(fetched_user_id=fetched.user_id, fetched=fetched._asdict())
            pool.add(signature, row)


def _read_sender(signature: Signature) -> _Sender:
    host, url = uris.host_of(signature.key_uri), uris.find_url(signature.key_uri) or ""
    values = {"host": host, "url": url, "uri": signature.key_uri}
    rows = fetch("federation", _SENDER_SQL, now=timezone.now(), ids=_list_lane_ids(host), **values)
    backlog, has_failures, expires_at, has_failed = rows[0][:4]
    key_fetch = expires_at and KeyFetch(url=url, expires_at=expires_at, has_failed=has_failed)
    signer = _choose_signer(signature, (row[4:] for row in rows))
    return _Sender(signer, key_fetch, backlog, bool(has_failures))


def _list_lane_ids(host: str) -> list[int]:
    numbers = range(LANES_PER_HOST + _HINT_LANES_PER_HOST)
    return [lanes.id_of(Job.RECEIVE, host, number) for number in numbers]


def find_signer(signature: Signature) -> Actor | None:
    """Returns the key's owner, or None if the key is unknown or did not make the signature."""
    return _choose_signer(signature, fetch("federation", _KEY_SQL, uri=signature.key_uri))


def _choose_signer(signature: Signature, key_rows: Iterable[tuple[Any, ...]]) -> Actor | None:
    for pem, *values in key_rows:
        if pem and signature.is_by(pem):
            return Actor.from_db(alias("federation"), _SIGNER_COLUMNS, values)
    return None


def find_key_fetch(key_uri: str) -> KeyFetch | None:
    url = uris.find_url(key_uri) or ""
    return KeyFetch.objects.filter(url=url, expires_at__gt=timezone.now()).first()


def require_hosts(*names: str) -> None:
    if not policies.may_talk_to(*names):
        raise Refused(403, "barred_host", "this site does not federate with your server")
