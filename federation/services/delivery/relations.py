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
from federation.models import Actor, Follower, Kind, SentBlock, SentFollow
from federation.services.delivery import following, holders, queueing
from grpc_services.clients import accounts, remote_people, sharing
from grpc_services.clients.accounts import Pair, Relation
from grpc_services.clients.sharing import LocalProfile
from hydration.visibility import NO_RELATION
from messaging import outbox
from messaging.events import ConsentSliced

_SLICE_SIZE = 100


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
            kinds += [Kind.BLOCK, Kind.UNDO_BLOCK]  # `endings` decides whether they are sent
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
    """Returns whether something has changed. The block waits here until its user shares."""
    if profile is None:
        return False
    user_id = profile.user.id
    with atomic("federation"):
        block, is_new = SentBlock.objects.select_for_update().get_or_create(
            user_id=user_id, actor=actor, defaults={"id": new_id(), "is_withheld": True}
        )
        if not block.is_withheld or not profile.is_sharing:
            return is_new
        SentBlock.objects.filter(id=block.id).update(is_withheld=False)
        holders.add_host(user_id, actor)
        queueing.queue_for_actor(actor, Kind.BLOCK, sender_id=user_id, subject_id=block.id)
    return True


def _undo_block(actor: Actor, user_id: int) -> bool:
    with atomic("federation"):
        block = SentBlock.objects.select_for_update().filter(user_id=user_id, actor=actor).first()
        if block is None:
            return False
        if not block.is_withheld:
            queueing.queue_for_actor(actor, Kind.UNDO_BLOCK, sender_id=user_id, subject_id=block.id)
        block.delete()
    return True


def apply_consent(user_id: int) -> None:
    """Handles a slice of the relations that the user's switch for sharing affects.

    It ends the follows from before the user last switched off, and sends the blocks from before the
    user switched on.
    """
    profile = sharing.find_profile(user_id)
    if profile is None:
        return
    # Follows with a lower id lack the user's consent.
    first_valid_id = profile.sharing_start_id if profile.is_sharing else MAX_ID
    follows = Follower.objects.filter(user_id=user_id, id__lt=first_valid_id)
    follow_pairs = set(follows.values_list("actor_id", "user_id")[:_SLICE_SIZE])
    for actor_id, _ in follow_pairs:
        with suppress(NotFound):
            remote_people.set_relation(
                "follow", user_id=actor_id, target_id=user_id, is_undone=True
            )
    sync_follows(follow_pairs)

    own_follows = SentFollow.objects.filter(user_id=user_id, id__lt=first_valid_id)
    own_pairs = set(own_follows.values_list("user_id", "actor_id")[:_SLICE_SIZE])
    following.sync(own_pairs)

    blocks = SentBlock.objects.filter(user_id=user_id, is_withheld=True)
    block_pairs = set(
        blocks.values_list("actor_id", "user_id")[:_SLICE_SIZE] if profile.is_sharing else ()
    )
    sync_blocks(block_pairs)
    if _SLICE_SIZE in (len(follow_pairs), len(own_pairs), len(block_pairs)):
        outbox.publish_alone(
            ConsentSliced(user_id=user_id, at=timezone.now()), service="federation"
        )
