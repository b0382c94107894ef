"""Checks and stores the requests of other servers. Nothing here waits for the network."""

from contextlib import suppress
from typing import Any

from django.db import IntegrityError
from django.db.models import QuerySet
from django.utils import timezone

from common.database.transactions import atomic, lock
from common.observability.metrics import FEDERATION_ACTIVITIES
from federation.errors import Dropped, Refused
from federation.models import Actor, ActorKey, Holder, Incoming, Job, KeyFetch, Lane, Unverified
from federation.protocol import uris
from federation.protocol.incoming import read_activity
from federation.protocol.signatures import Signature
from federation.selectors import policies
from federation.services import hosts, lanes, queueing
from hydration.shapes import Json

MAX_POOL_SIZE = 10_000
MAX_POOLED_PER_HOST = 100
MAX_INCOMING_PER_HOST = 10_000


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
        _require_room(Incoming.objects.filter(lane_id=lane.id), MAX_INCOMING_PER_HOST)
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
    key = ActorKey.objects.select_related("actor").filter(uri=signature.key_uri).first()
    return key.actor if key and signature.is_by(key.pem) else None


def find_key_fetch(key_uri: str) -> KeyFetch | None:
    return KeyFetch.objects.filter(
        url=uris.find_url(key_uri) or "", expires_at__gt=timezone.now()
    ).first()


def require_hosts(*names: str) -> None:
    if not policies.may_talk_to(*names):
        raise Refused(403, "barred_host", "this site does not federate with your server")


def _add_to_pool(signature: Signature, row: Unverified) -> None:
    lane = lanes.lane_of(Job.VERIFY, uris.host_of(signature.key_uri))
    row.key_uri, row.signed_text, row.signature = signature
    row.fingerprint = signature.fingerprint
    _require_pool_room(lane)  # a flood is refused without the lock
    with atomic("federation"):
        lock("federation", "pool")
        _require_pool_room(lane)
        lanes.add(row, lane)


def _require_pool_room(lane: Lane) -> None:
    _require_room(Unverified.objects.filter(lane_id=lane.id), MAX_POOLED_PER_HOST)
    _require_room(Unverified.objects.all(), MAX_POOL_SIZE)


def _require_room(rows: QuerySet[Any], limit: int) -> None:
    if rows.count() >= limit:
        raise Refused(429, "backlog", "too many activities are waiting: try again later")
