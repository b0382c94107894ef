"""Verifies the `Move` of a remote person. Both accounts must agree, or nobody moves."""

from common.errors import Conflict
from federation import permissions
from federation.errors import REFUSALS, Dropped
from federation.models import Actor
from federation.protocol import uris
from federation.protocol.remote_actors import read_actor
from federation.services.fetching import Fetcher, Task
from federation.services.remote import actors, redirects
from grpc_services.clients import remote_people, sharing


def apply(actor: Actor, target_uri: str, fetcher: Fetcher) -> Task[None]:
    """The caller has checked that the actor has signed the activity."""
    if not actor.handle:
        raise Dropped("unknown_actor")
    yield from actors.prepare(actor, fetcher)
    if actors.is_suspended(actor):
        raise Dropped("not_permitted")
    if uris.host_of(target_uri) == uris.own_host():
        target_id = _verify_local(actor, target_uri)
    else:
        target_id = yield from _verify_remote(actor, target_uri, fetcher)
    try:
        remote_people.move(user_id=actor.id, target_id=target_id)
    except Conflict:
        raise Dropped("moved_recently") from None
    except REFUSALS:
        raise Dropped("not_permitted") from None


def _verify_local(actor: Actor, target_uri: str) -> int:
    user_id = uris.find_user_id(target_uri)
    profile = sharing.find_profile(user_id) if user_id else None
    if profile is None or not permissions.share_profile.allows(profile):
        raise Dropped("unknown_object")
    _check_target(has_alias=actor.uri in profile.alias_uris, has_moved=bool(profile.moved_to_uri))
    return profile.user.id


def _verify_remote(actor: Actor, target_uri: str, fetcher: Fetcher) -> Task[int]:
    """Trusts no stored copy, because the target may have withdrawn its alias."""
    document = read_actor((yield from fetcher.get_document(target_uri)))
    _check_target(has_alias=actor.uri in document.alias_uris, has_moved=bool(document.moved_to_uri))
    target = yield from actors.store_fresh(document, fetcher)
    yield from redirects.update_notice(target, fetcher)
    return target.id


def _check_target(*, has_alias: bool, has_moved: bool) -> None:
    if not has_alias:
        raise Dropped("one_sided_move")
    if has_moved:
        raise Dropped("moved_target")
