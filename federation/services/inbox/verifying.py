"""Fetches the keys for which the pool's requests wait, and passes the verified requests on."""

from datetime import datetime, timedelta

from django.utils import timezone

from common.database.transactions import atomic
from federation.errors import Dropped, Missing, Postponed, UrlFailed
from federation.models import Actor, ActorKey, Incoming, Job, KeyFetch, Unverified
from federation.protocol import uris
from federation.protocol.incoming import DELETE_POST, Activity
from federation.protocol.properties import get_text, get_type, get_uri
from federation.protocol.remote_actors import ACTOR_TYPES, ActorDocument, read_actor, read_pem
from federation.protocol.signatures import Signature
from federation.services import refresh_queue
from federation.services.delivery import hosts
from federation.services.fetching import Fetcher, Task
from federation.services.inbox import admitting, catching_up, pool
from federation.services.remote import actors
from federation.services.runner import PostponedUntil, Work

KEY_FETCH_INTERVAL = timedelta(hours=1)
# The owner of a key may replace it. This is longer than Mastodon caches an actor.
LISTED_KEY_INTERVAL = timedelta(minutes=5)
# The pauses after the first failed fetches. Later ones are `KEY_FETCH_INTERVAL` apart.
_FIRST_PAUSES = (timedelta(minutes=1), timedelta(minutes=10))
_DELETION_WAIT = timedelta(hours=1)


def verify(row: Unverified, fetcher: Fetcher) -> Task[None]:
    if _promote(row):
        return
    if key_fetch := admitting.find_key_fetch(row.key_uri):
        if key_fetch.has_failed or _may_have_new_key(row):
            raise PostponedUntil(key_fetch.expires_at)
        raise Dropped("bad_signature")
    if _is_strangers_deletion(row):
        # It causes no request. It waits once, because the post may still arrive, and bring the key.
        if not row.num_failures and pool.is_half_empty(row.lane_id):
            raise PostponedUntil(timezone.now() + _DELETION_WAIT)
        raise Dropped("unknown_actor")
    try:
        owner = yield from _fetch_owner(row.key_uri, fetcher)
    except Postponed as error:
        # Anybody can name a failing URL as a key. These requests must not occupy all of the host's
        # places for hours.
        if isinstance(error, UrlFailed) and not pool.is_half_empty(row.lane_id):
            _record_fetch(row.key_uri)
            raise Dropped("fetch_refused") from None
        raise PostponedUntil(_record_failure(row.key_uri)) from None
    except Dropped as error:
        _record_fetch(row.key_uri)
        if isinstance(error, Missing) and row.activity:  # a deleted actor has no key
            refresh_queue.follow_hint(Activity(**row.activity))
        raise

    # Later requests are verified at once. One transaction keeps them from overtaking these.
    # A GET needs other services, so it waits for its turn in the lane.
    pooled_rows = Unverified.objects.filter(lane_id=row.lane_id, key_uri=row.key_uri)
    is_listed = uris.find_url(row.key_uri) in map(uris.find_url, (owner.uri, *owner.pems))
    with atomic("federation"):
        _record_fetch(row.key_uri, LISTED_KEY_INTERVAL if is_listed else KEY_FETCH_INTERVAL)
        actors.store_keys(actors.get_or_create(owner), owner)
        for pooled_row in pooled_rows.filter(fetched_user_id=None):
            _promote(pooled_row)


def _may_have_new_key(row: Unverified) -> bool:
    """Lets a known person's activity wait for one more fetch, in case the key was a cached one."""
    if row.num_failures or not row.activity or not pool.is_half_empty(row.lane_id):
        return False
    return ActorKey.objects.filter(uri=row.key_uri).exclude(actor__handle="").exists()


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
    elif key_uri == owner.uri and [*owner.pems.values()] == [""]:  # it links to its only key
        [linked_uri] = owner.pems
        if uris.find_url(linked_uri) != uris.find_url(key_uri):
            owner.pems[linked_uri] = read_pem((yield from fetcher.get_document(linked_uri)))
    return owner


def _record_fetch(key_uri: str, interval: timedelta = KEY_FETCH_INTERVAL) -> None:
    expires_at = timezone.now() + interval
    _store_fetch(
        KeyFetch(url=uris.find_url(key_uri) or "", expires_at=expires_at, has_failed=False)
    )


def _record_failure(key_uri: str) -> datetime:
    """Returns the time of the next fetch. A host has one lane, so nobody else writes this row."""
    url = uris.find_url(key_uri) or ""
    last_fetch = KeyFetch.objects.filter(url=url, has_failed=True).first()
    count = last_fetch.num_failures if last_fetch else 0
    pause = _FIRST_PAUSES[count] if count < len(_FIRST_PAUSES) else KEY_FETCH_INTERVAL
    expires_at = timezone.now() + pause
    _store_fetch(KeyFetch(url=url, expires_at=expires_at, has_failed=True, num_failures=count + 1))
    return expires_at


def _store_fetch(row: KeyFetch) -> None:
    """Upserts the row in one statement, because a flood makes many fetches fail at once."""
    columns = ["expires_at", "has_failed", "num_failures"]
    KeyFetch.objects.bulk_create(
        [row], update_conflicts=True, unique_fields=["url"], update_fields=columns
    )


def _promote(row: Unverified) -> bool:
    """Takes the request out of the pool if a stored key verifies it."""
    signature = Signature(row.key_uri, bytes(row.signed_text), bytes(row.signature), row.signed_at)
    signer = admitting.find_signer(signature)
    if signer is None:
        return False
    if fetched := catching_up.read_row(row):
        catching_up.add_reader(signer, fetched)
    with atomic("federation"):
        hosts.record_request(signer.host)
        if not fetched:
            verified_row = Incoming(
                id=row.id,
                fingerprint=row.fingerprint,
                signer=signer,
                signed_at=row.signed_at,
                activity=row.activity,
                synchronization=signature.synchronization,
                num_places=row.num_places,
            )
            admitting.add_verified(verified_row)
        row.delete()
    return True


# The last retry comes after about three hours, also if the pauses double from `first_pause`.
WORK = Work(
    job=Job.VERIFY,
    model=Unverified,
    handle=verify,
    max_lanes=200,
    max_retries=5,
    first_pause=timedelta(minutes=6),
    is_counted=True,
)
