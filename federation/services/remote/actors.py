"""Stores remote actors, and keeps their accounts in step with their documents."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import timedelta
from typing import Any, NamedTuple

from django.utils import timezone

from common.database.transactions import atomic
from common.ids import new_id
from federation.errors import Dropped, Missing, Postponed
from federation.models import Actor, ActorKey, BarredActor, Refresh, SentBlock
from federation.protocol import uris
from federation.protocol.emojis import remove_codes
from federation.protocol.remote_actors import ActorDocument, read_actor
from federation.selectors import policies
from federation.selectors.actors import list_neighbour_uris
from federation.services import batching, refresh_queue
from federation.services.delivery import holders
from federation.services.fetching import Fetcher, Task
from federation.services.remote import emojis, locked_reposts, restricting
from grpc_services.clients import enforcement, remote_people
from grpc_services.clients.accounts import ProfileField
from grpc_services.clients.remote_people import RemoteProfile

MAX_PROFILE_AGE = timedelta(days=1)
MAX_NEW_ACCOUNTS_PER_HOUR = 1000  # for each registered domain


class _Claim(NamedTuple):
    """A handle for which WebFinger lists an actor."""

    handle: str
    is_owner: bool  # otherwise another actor has the same name, and is listed after this one


def get_or_create(document: ActorDocument) -> Actor:
    host = uris.host_of(document.uri)
    values = {"id": new_id(), "host": host, "registered_domain": uris.registered_domain(host)}
    return Actor.objects.get_or_create(uri=document.uri, defaults=values | _columns_of(document))[0]


def _columns_of(document: ActorDocument) -> dict[str, Any]:
    names = (
        "inbox",
        "own_inbox",
        "is_group",
        "followers_uri",
        "name",
        "emoji_urls",
        "avatar_url",
        "is_suspended",
        "moved_to_uri",
    )
    local_ids = map(uris.find_user_id, document.alias_uris)
    inbox_host = uris.host_of(document.inbox)
    return {name: getattr(document, name) for name in names} | {
        "inbox_host": "" if inbox_host == uris.host_of(document.uri) else inbox_host,
        "local_aliases": " ".join(uris.of_actor(id) for id in local_ids if id),
        "profile": document.profile._asdict(),
        "fetched_at": timezone.now(),
    }


def store_keys(actor: Actor, document: ActorDocument) -> None:
    """Replaces the actor's keys. A key's id stays with the first actor who lists it."""
    pems = {uri: pem for uri, pem in document.pems.items() if pem}
    with atomic("federation"):
        actor.keys.exclude(uri__in=document.pems.keys() - pems).delete()
        rows = [ActorKey(actor=actor, uri=uri, pem=pem) for uri, pem in pems.items()]
        ActorKey.objects.bulk_create(rows, ignore_conflicts=True)


def resolve(uri: str, fetcher: Fetcher) -> Task[Actor]:
    """Returns the actor with this id, who then has an account. An unknown one is fetched."""
    actor = Actor.objects.filter(uri=uri).first()
    actor = actor or get_or_create(read_actor((yield from fetcher.get_document(uri))))
    if not policies.may_talk_to(*actor.hosts):
        raise Dropped("barred_host")
    yield from prepare(actor, fetcher)
    return actor


def store_fresh(document: ActorDocument, fetcher: Fetcher) -> Task[Actor]:
    """Works like `resolve` for a document that was just fetched, which replaces the stored one."""
    if actor := Actor.objects.filter(uri=document.uri).first():
        with suppress(Dropped, Postponed):  # a known person stays usable while WebFinger fails
            yield from _apply_document(actor, document, fetcher)
    else:
        get_or_create(document)
    return (yield from resolve(document.uri, fetcher))


def prepare(actor: Actor, fetcher: Fetcher) -> Task[None]:
    """Makes sure that the actor has an account, with the restrictions of its domain."""
    if actor.fetched_at is None:
        yield from refresh(actor, fetcher)
    elif actor.fetched_at < timezone.now() - MAX_PROFILE_AGE:
        refresh_queue.queue_check(actor, Refresh.Subject.PROFILE)
    if not actor.handle:
        if BarredActor.objects.filter(uri=actor.uri).exists():
            raise Dropped("not_permitted")
        _check_quota(actor)
        claim = yield from _verify_handle(actor, fetcher)
        _check_quota(actor)
        Actor.objects.filter(id=actor.id).update(admitted_at=timezone.now())
        _save_account(actor, claim)
    yield from batching.call(_apply_rules, actor)


def _apply_rules(actors: Sequence[Actor]) -> Sequence[Actor]:
    restricting.apply_rules(actors)
    return actors


def refresh(actor: Actor, fetcher: Fetcher, *, expects_deletion: bool = False) -> Task[None]:
    """Reads the actor's document again. A 404 deletes the actor only if that is expected."""
    try:
        document = read_actor((yield from fetcher.get_document(actor.uri)))
    except Missing as error:
        if error.is_gone or expects_deletion:
            yield from fetcher.confirm(error, list_neighbour_uris(actor))
            delete(actor)
        raise
    yield from _apply_document(actor, document, fetcher)


def _apply_document(actor: Actor, document: ActorDocument, fetcher: Fetcher) -> Task[None]:
    _update(actor, document)
    if not actor.handle:
        return
    restricting.apply_rules([actor])  # a suspension must not wait for WebFinger
    _save_account(actor, (yield from _verify_handle(actor, fetcher)))
    restricting.apply_rules([actor])


def _update(actor: Actor, document: ActorDocument) -> None:
    with atomic("federation"):
        if not Actor.objects.filter(id=actor.id).update(**_columns_of(document)):
            raise Dropped("unknown_actor")
        store_keys(actor, document)
        moved_follows = actor.follows.exclude(inbox=document.inbox)
        user_ids = list(moved_follows.values_list("user_id", flat=True))
        moved_follows.update(inbox=document.inbox)
        actor.refresh_from_db()
        for user_id in user_ids:
            holders.add_follower(user_id, actor)


def is_suspended(actor: Actor) -> bool:
    standing = enforcement.get_standings([actor.id]).get(actor.id)
    return actor.is_suspended or (standing is not None and standing.is_suspended)


def delete(actor: Actor) -> None:
    if is_suspended(actor) or SentBlock.objects.filter(actor=actor).exists():
        BarredActor.objects.get_or_create(uri=actor.uri)
    remote_people.delete_user(user_id=actor.id)
    Actor.objects.filter(id=actor.id).delete()


def _check_quota(actor: Actor) -> None:
    recent_actors = Actor.objects.filter(
        registered_domain=actor.registered_domain,
        admitted_at__gt=timezone.now() - timedelta(hours=1),
    )
    if recent_actors.count() >= MAX_NEW_ACCOUNTS_PER_HOUR:
        raise Postponed("its domain has created too many accounts")


def _verify_handle(actor: Actor, fetcher: Fetcher) -> Task[_Claim]:
    """Returns the actor's handle. If that is on another host, both hosts must confirm it."""
    handle = uris.find_handle(f"{actor.name}@{actor.host}")
    for _ in range(2):
        if handle is None or handle.lower().startswith(remote_people.PLACEHOLDER_PREFIX):
            break
        subject, actor_uris = yield from fetcher.get_webfinger(handle)
        if actor.uri not in actor_uris:
            break
        if subject is None or subject.lower() == handle.lower():
            return _Claim(handle, is_owner=actor.uri == actor_uris[-1])
        handle = subject
    raise Dropped("bad_handle")


def _save_account(actor: Actor, claim: _Claim) -> None:
    fields = tuple(ProfileField(*field) for field in actor.profile["fields"])
    profile = RemoteProfile(**actor.profile)._replace(fields=fields)
    listed_urls = actor.emoji_urls or {}
    emoji_urls = emojis.choose(listed_urls, actor, claim.handle.partition("@")[2])
    profile = profile._replace(
        display_name=remove_codes(profile.display_name, listed_urls.keys() - emoji_urls.keys()),
        emojis=emojis.dump(emoji_urls, actor),
    )
    handle = (
        claim.handle if claim.is_owner else remote_people.make_placeholder(actor.id, profile.url)
    )
    owner_ids = set(enforcement.find_user_ids([handle]).values())
    for former_owner in Actor.objects.filter(id__in=owner_ids - {actor.id}):
        refresh_queue.queue_check(former_owner, Refresh.Subject.PROFILE)  # it may have a new handle
    locked_reposts.end_if_unlocked(actor)
    remote_people.save_user(profile, user_id=actor.id, handle=handle)
    actor.handle = claim.handle
    if not Actor.objects.filter(id=actor.id).update(
        handle=claim.handle
    ):  # it was deleted meanwhile
        remote_people.delete_user(user_id=actor.id)
        raise Dropped("unknown_actor")
    emojis.queue(emoji_urls.values(), actor)
