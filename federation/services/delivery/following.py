"""Sends the follows of local users to other servers, and applies the responses.

A pair is the id of a local user and that of a remote person. As in `relations`, events may come
late, twice and in any order.
"""

from collections.abc import Collection
from contextlib import suppress
from datetime import timedelta
from functools import partial

from common.database.transactions import atomic
from common.errors import NotFound
from common.ids import new_id
from federation.errors import Dropped
from federation.models import Actor, Kind, SentFollow
from federation.protocol.incoming import Activity
from federation.services.delivery import holders, queueing, spacing
from grpc_services.clients import accounts, remote_people, sharing
from grpc_services.clients.accounts import Pair, Relation
from grpc_services.clients.sharing import LocalProfile
from hydration.visibility import NO_RELATION

# Some servers confirm these activities with a `Reject` of the follow, under a made-up id.
ECHOED_KINDS = (Kind.UNDO_FOLLOW, Kind.BLOCK)
ECHO_MEMORY = timedelta(days=1)
# Such a `Reject` may arrive this long after the host has accepted the next follow.
_ECHO_DELAY = timedelta(minutes=1)


def sync(pairs: Collection[Pair]) -> None:
    actors = Actor.objects.in_bulk({id for _, id in pairs})
    pairs = {pair for pair in pairs if pair[1] in actors}
    # A changed pair is checked again, because another worker may have handled a later event.
    while pairs:
        user_ids = {id for id, _ in pairs}
        # A row is marked as accepted after its follow exists, so it is read before the relation.
        candidates = SentFollow.objects.filter(user_id__in=user_ids, actor_id__in=actors)
        rows = {(row.user_id, row.actor_id): row for row in candidates}
        relations, profiles = accounts.find_relations(pairs), sharing.get_profiles(user_ids)
        pairs = {
            pair
            for pair in pairs
            if (profile := profiles.get(pair[0]))  # a deleted account's `Delete` ends its follows
            and _sync(profile, actors[pair[1]], rows.get(pair), relations.get(pair, NO_RELATION))
        }


def _sync(profile: LocalProfile, actor: Actor, row: SentFollow | None, relation: Relation) -> bool:
    """Returns whether something has changed."""
    user_id, exists = profile.user.id, relation.following or relation.requested
    has_consent = profile.is_sharing and (row is None or row.id > profile.sharing_start_id)
    if exists and not has_consent:
        _end_in_accounts(actor, user_id)
        exists = False
    with atomic("federation"):
        # After an accepted follow, a request is a new one, which needs its own `Follow`.
        if row and (not exists or (row.is_accepted and relation.requested)):
            if SentFollow.objects.filter(id=row.id).delete()[0]:
                queueing.queue_for_actor(
                    actor, Kind.UNDO_FOLLOW, sender_id=user_id, subject_id=row.id
                )
            return True
        if row and relation.following and not row.is_accepted:
            SentFollow.objects.filter(id=row.id).update(is_accepted=True)
        if row or not exists:
            return False
        columns = {"id": new_id(after=profile.sharing_start_id), "is_accepted": relation.following}
        row, is_new = actor.followers.get_or_create(user_id=user_id, defaults=columns)
        if is_new:
            holders.add_host(user_id, actor)
            queueing.queue_for_actor(actor, Kind.FOLLOW, sender_id=user_id, subject_id=row.id)
        return True


def renew(actor: Actor, row: SentFollow) -> None:
    """Repeats a follow or request under a new id, in the caller's transaction.

    It stands here meanwhile, and a `Reject` of the former id no longer ends it.
    """
    id = new_id(after=row.id)
    SentFollow.objects.filter(id=row.id).update(id=id)
    queueing.queue_for_actor(actor, Kind.FOLLOW, sender_id=row.user_id, subject_id=id)


def apply_response(actor: Actor, response: Activity) -> None:
    """Applies an `Accept` or a `Reject`. The latter also ends a follow that was accepted."""
    user_id = response.target_id
    row = actor.followers.filter(user_id=user_id).first()
    if row is None or response.follow_id not in (0, row.id):
        raise Dropped("unknown_object")
    if response.type == "Reject":
        if not response.follow_id and _may_be_echo(actor, row):
            raise Dropped("undone")
        end(actor, user_id, confirms=row.is_accepted)
    elif not row.is_accepted:
        remote_people.set_relation("follower", user_id=actor.id, target_id=user_id)
        actor.followers.filter(id=row.id).update(is_accepted=True)
        sync({(user_id, actor.id)})


def _may_be_echo(actor: Actor, row: SentFollow) -> bool:
    """Returns whether a `Reject` without our id may mean the follow before this one."""
    is_recent = partial(spacing.is_recent, user_id=row.user_id, actor_uri=actor.uri)
    return is_recent(ECHOED_KINDS, within=ECHO_MEMORY) and (
        not row.is_accepted or is_recent([Kind.FOLLOW], within=_ECHO_DELAY)
    )


def end(actor: Actor, user_id: int, *, confirms: bool = False) -> None:
    """Ends a follow or a request for its remote side. The row goes last, in case of a crash.

    With `confirms` it sends an `Undo`, so that the other server needs no short block (`endings`).
    """
    if row := actor.followers.filter(user_id=user_id).first():
        _end_in_accounts(actor, user_id)
        with atomic("federation"):
            if SentFollow.objects.filter(id=row.id).delete()[0] and confirms:
                queueing.queue_for_actor(
                    actor, Kind.UNDO_FOLLOW, sender_id=user_id, subject_id=row.id
                )
        sync({(user_id, actor.id)})


def _end_in_accounts(actor: Actor, user_id: int) -> None:
    with suppress(NotFound):
        remote_people.set_relation("follower", user_id=actor.id, target_id=user_id, is_undone=True)
