"""Checks and stores the requests of other servers. Nothing here waits for the network."""

import math
from contextlib import suppress
from datetime import datetime

from django.db import IntegrityError
from django.utils import timezone

from common.database.queries import fetch
from common.database.transactions import alias
from federation.errors import Dropped, Refused
from federation.models import Actor, Holder, Incoming, Job, KeyFetch, Unverified
from federation.protocol import uris
from federation.protocol.incoming import read_activity
from federation.protocol.signatures import Signature
from federation.selectors import policies
from federation.services import lanes, refusals
from federation.services.delivery import hosts
from federation.services.inbox import catching_up, pool
from federation.services.inbox.catching_up import Fetched
from hydration.shapes import Json

MAX_INCOMING_PER_HOST = 10_000  # in the places that `pool` explains
# A post may wait for a third host. That delays only the actors who share its lane.
LANES_PER_HOST = 8

# Each request of a flood runs these queries. The ORM would take several times as long.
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
_BACKLOG_SQL = """
SELECT (SELECT count(*) FROM federation_incoming WHERE lane_id = ANY(%(lane_ids)s)) + (
    SELECT COALESCE(sum(num_places - 1), 0) FROM federation_incoming
    WHERE lane_id = ANY(%(lane_ids)s) AND num_places > 1
)
"""
_KEY_FETCH_SQL = "SELECT expires_at, has_failed FROM federation_keyfetch WHERE url = %(url)s"


class KeyUnavailable(Refused):
    """The key's host has failed. Requests with this key are refused until it is asked again."""

    def __init__(self, until: datetime) -> None:
        self.seconds = max(math.ceil((until - timezone.now()).total_seconds()), 1)
        message = f"the key could not be fetched: try again in {self.seconds} seconds"
        super().__init__(503, "key_unavailable", message)


def admit_activity(signature: Signature, document: Json) -> None:
    """Stores the activity, or counts why it is dropped. Raises `Refused`.

    The caller has checked the rules for the key's host.
    """
    signer, key_fetch = _find_signer_or_fetch(signature)
    if signer:
        require_hosts(*signer.hosts - {uris.host_of(signature.key_uri)})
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
    _require_backlog_room(uris.host_of(signature.key_uri))
    values = activity._asdict()
    if signer is None:
        pool.add(signature, Unverified(activity=values))
        return
    row = Incoming(
        fingerprint=signature.fingerprint,
        signer=signer,
        signed_at=signature.signed_at,
        activity=values,
        num_places=pool.count_places(signature, values),
    )
    with suppress(IntegrityError):  # the signer was deleted meanwhile
        add_verified(row)


def require_room(signature: Signature) -> None:
    """Refuses a request that could not be stored, before the costly reading of a large body."""
    signer, key_fetch = _find_signer_or_fetch(signature)
    host = uris.host_of(signature.key_uri)
    if signer is None:
        _require_fetchable(key_fetch)
        pool.require_host_room(pool.lane_of(host).id)
    _require_backlog_room(host)


def _require_fetchable(last_fetch: KeyFetch | None) -> None:
    if last_fetch and last_fetch.has_failed:
        raise KeyUnavailable(last_fetch.expires_at)
    if last_fetch:
        raise Refused(401, "bad_signature", "the signature does not match the key")


def _require_backlog_room(host: str) -> None:
    """Also applies to a request for the pool, because nothing refuses it once it is verified."""
    lane_ids = [lanes.id_of(Job.RECEIVE, host, number) for number in range(LANES_PER_HOST)]
    [(backlog,)] = fetch("federation", _BACKLOG_SQL, lane_ids=lane_ids)
    pool.require_room(MAX_INCOMING_PER_HOST - backlog)


def add_verified(row: Incoming) -> None:
    lanes.add(row, lanes.lane_of(Job.RECEIVE, row.signer.host, row.signer.id % LANES_PER_HOST))


def record_fetch(signature: Signature, fetched: Fetched) -> None:
    """Makes the signer's host a holder of the user, once its signature is verified."""
    signer, key_fetch = _find_signer_or_fetch(signature)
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


def _find_signer_or_fetch(signature: Signature) -> tuple[Actor | None, KeyFetch | None]:
    if signer := find_signer(signature):
        return signer, None
    key_fetch = find_key_fetch(signature.key_uri)
    if key_fetch and not key_fetch.has_failed:  # the key may have been stored between the two reads
        signer = find_signer(signature)
    return signer, key_fetch


def find_signer(signature: Signature) -> Actor | None:
    """Returns the key's owner, or None if the key is unknown or did not make the signature."""
    for pem, *values in fetch("federation", _KEY_SQL, uri=signature.key_uri):
        if signature.is_by(pem):
            return Actor.from_db(alias("federation"), _SIGNER_COLUMNS, values)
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
