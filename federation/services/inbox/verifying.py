"""Fetches the keys for which the pool's requests wait, and passes the verified requests on."""

from datetime import timedelta

from django.utils import timezone

from common.database.transactions import atomic
from federation.errors import Dropped, Missing, Postponed, UrlFailed
from federation.models import Actor, Incoming, Job, KeyFetch, Unverified
from federation.protocol import uris
from federation.protocol.incoming import DELETE_POST, Activity
from federation.protocol.properties import get_text, get_type, get_uri
from federation.protocol.remote_actors import ACTOR_TYPES, ActorDocument, read_actor, read_pem
from federation.protocol.signatures import Signature
from federation.services.delivery import holders, hosts
from federation.services.fetching import Fetcher, Task
from federation.services.inbox import admitting, pool
from federation.services.remote import actors, refresh_queue
from federation.services.runner import Work

KEY_FETCH_INTERVAL = timedelta(hours=1)


def verify(row: Unverified, fetcher: Fetcher) -> Task[None]:
    if _promote(row):
        return
    if key_fetch := admitting.find_key_fetch(row.key_uri):
        raise Postponed if key_fetch.has_failed else Dropped("bad_signature")
    if _is_strangers_deletion(row):
        # It causes no request. It waits once, because the post may still arrive, and bring the key.
        may_wait = not row.num_failures and pool.is_half_empty(row.lane_id)
        raise Postponed if may_wait else Dropped("unknown_actor")
    try:
        owner = yield from _fetch_owner(row.key_uri, fetcher)
    except UrlFailed:
        # Anybody can name such a URL as a key. These requests must not occupy all of the host's
        # places for hours.
        may_wait = pool.is_half_empty(row.lane_id)
        _record_fetch(row.key_uri, has_failed=may_wait)
        if may_wait:
            raise
        raise Dropped("fetch_refused") from None
    except (Dropped, Postponed) as error:
        _record_fetch(row.key_uri, has_failed=isinstance(error, Postponed))
        if isinstance(error, Missing) and row.activity:  # a deleted actor has no key
            refresh_queue.follow_hint(Activity(**row.activity))
        raise

    # Later requests are verified at once. One transaction keeps them from overtaking these.
    with atomic("federation"):
        _record_fetch(row.key_uri, has_failed=False)
        actors.store_keys(actors.get_or_create(owner), owner)
        for pooled_row in Unverified.objects.filter(lane_id=row.lane_id, key_uri=row.key_uri):
            _promote(pooled_row)


def _is_strangers_deletion(row: Unverified) -> bool:
    if not row.activity or row.activity["type"] != DELETE_POST:
        return False
    return not Actor.objects.filter(uri=row.activity["actor_uri"]).exists()


def _fetch_owner(key_uri: str, fetcher: Fetcher) -> Task[ActorDocument]:
    """Returns the actor who should list the key.

    A key's URL leads to its owner, to a stub of its owner, or to a document of the key alone.
    """
    document, is_at_own_id = yield from fetcher.get_any_document(key_uri)
    is_actor = get_type(document, ACTOR_TYPES)
    owner_uri = get_text(document, "id") if is_actor else get_uri(document, "owner")
    if uris.host_of(owner_uri) != uris.host_of(key_uri):
        raise Dropped("wrong_origin")
    is_owner = is_actor and is_at_own_id
    owner = read_actor(document if is_owner else (yield from fetcher.get_document(owner_uri)))
    if owner.pems.get(key_uri) == "" and is_at_own_id and document["id"] == key_uri:
        owner.pems[key_uri] = read_pem(document)
    return owner


def _record_fetch(key_uri: str, *, has_failed: bool) -> None:
    values = {"expires_at": timezone.now() + KEY_FETCH_INTERVAL, "has_failed": has_failed}
    KeyFetch.objects.update_or_create(url=uris.find_url(key_uri), defaults=values)


def _promote(row: Unverified) -> bool:
    """Takes the request out of the pool if a stored key verifies it."""
    signer = admitting.find_signer(
        Signature(row.key_uri, bytes(row.signed_text), bytes(row.signature), row.signed_at)
    )
    if signer is None:
        return False
    with atomic("federation"):
        hosts.record_request(signer.host)
        if row.fetched_user_id:
            holders.add_host(row.fetched_user_id, signer)
        else:
            verified_row = Incoming(
                id=row.id,
                fingerprint=row.fingerprint,
                signer=signer,
                signed_at=row.signed_at,
                activity=row.activity,
            )
            admitting.add_verified(verified_row)
        row.delete()
    return True


WORK = Work(
    job=Job.VERIFY,
    model=Unverified,
    handle=verify,
    max_lanes=200,
    max_retries=2,
    first_pause=KEY_FETCH_INTERVAL,
    is_counted=True,
)
