"""Tells other servers how the follows and blocks of their people stand here.

Each function compares federation's rows with the present state in the accounts service, so events
may come late, twice and in any order. A pair is the id of a remote person and that of a local user.
"""

from collections.abc import Collection
from contextlib import suppress

from django.utils import timezone

from common.database.transactions import atomic
from common.errors import NotFound
from common.ids import MAX_ID, new_id
from federation import permissions
from federation.models import Actor, Follower, Kind, SentBlock
from federation.services import queueing
from grpc_services.clients import accounts, remote_people, sharing
from grpc_services.clients.accounts import Pair, Relation
from grpc_services.clients.sharing import LocalProfile
from hydration.visibility import NO_RELATION
from messaging import outbox
from messaging.events import UnsharingSliced

_REMOVALS_PER_SLICE = 100


def sync_follows(pairs: Collection[Pair]) -> None:
    # A row is written after its follow. So it must be read before the relation, which is then
    # missing only if the follow has ended.
    candidates = Follower.objects.select_related("actor").filter(
        actor_id__in={id for id, _ in pairs}, user_id__in={id for _, id in pairs}
    )
    rows = {pair: row for row in candidates if (pair := (row.actor_id, row.user_id)) in pairs}
    relations = accounts.find_relations(rows)
    for pair, row in rows.items():
        with atomic("federation"):
            _sync_follow(row, relations.get(pair, NO_RELATION))


def _sync_follow(row: Follower, relation: Relation) -> None:
    stored_row = Follower.objects.filter(id=row.id)
    kinds = []
    if relation.following:
        if stored_row.filter(is_accepted=False).update(is_accepted=True):
            kinds = [Kind.ACCEPT]
    elif not relation.requested and stored_row.delete()[0]:
        kinds = [Kind.REJECT]
        if row.is_accepted and not relation.is_blocked:
            # Some servers ignore the `Reject` of an accepted follow, but obey a block.
            kinds += [Kind.BLOCK, Kind.UNDO_BLOCK]
    queueing.queue_for_actor(
        row.actor, *kinds, sender_id=row.user_id, subject_id=new_id(), follow_uri=row.follow_uri
    )


def sync_blocks(pairs: Collection[Pair]) -> None:
    actors = Actor.objects.in_bulk({id for id, _ in pairs})
    remaining_pairs = {pair for pair in pairs if pair[0] in actors}
    # A changed pair is checked again, because another worker may have handled a later event.
    while remaining_pairs:
        blocks = accounts.find_relations(remaining_pairs, facts=["blocked_by"])
        profiles = sharing.get_profiles({id for _, id in remaining_pairs})
        for actor_id, user_id in list(remaining_pairs):
            if (actor_id, user_id) in blocks:
                has_changed = _send_block(actors[actor_id], profiles.get(user_id))
            else:
                has_changed = _undo_block(actors[actor_id], user_id)
            if not has_changed:
                remaining_pairs.remove((actor_id, user_id))


def _send_block(actor: Actor, profile: LocalProfile | None) -> bool:
    """Returns whether the block is new. The block of a user who does not share stays here."""
    if profile is None or not permissions.share_profile.allows(profile):
        return False
    user_id = profile.user.id
    with atomic("federation"):
        block, is_new = SentBlock.objects.get_or_create(
            user_id=user_id, actor=actor, defaults={"id": new_id()}
        )
        if is_new:
            queueing.add_holding_host(user_id, actor)
            queueing.queue_for_actor(actor, Kind.BLOCK, sender_id=user_id, subject_id=block.id)
    return is_new


def _undo_block(actor: Actor, user_id: int) -> bool:
    with atomic("federation"):
        block = SentBlock.objects.select_for_update().filter(user_id=user_id, actor=actor).first()
        if block:
            queueing.queue_for_actor(actor, Kind.UNDO_BLOCK, sender_id=user_id, subject_id=block.id)
            block.delete()
    return block is not None


def remove_unshared_followers(user_id: int) -> None:
    """Ends a slice of the remote follows that began before the user last stopped sharing."""
    profile = sharing.find_profile(user_id)
    if profile is None:
        return
    rows = Follower.objects.filter(user_id=user_id, id__lt=profile.federates_from or MAX_ID)
    actor_ids = list(rows.values_list("actor_id", flat=True)[:_REMOVALS_PER_SLICE])
    for id in actor_ids:
        with suppress(NotFound):
            remote_people.set_relation("follow", user_id=id, target_id=user_id, is_undone=True)
    sync_follows({(id, user_id) for id in actor_ids})
    if len(actor_ids) == _REMOVALS_PER_SLICE:
        outbox.publish_alone(
            UnsharingSliced(user_id=user_id, at=timezone.now()), service="federation"
        )
