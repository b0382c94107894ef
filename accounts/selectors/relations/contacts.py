"""Reads the facts that decide whether a viewer can exchange direct messages with other users."""

from collections.abc import Collection
from datetime import datetime

from django.db.models import Q

from accounts.models import Block, User
from accounts.selectors.relations.domain_blocks import get_domain_block_times
from accounts.selectors.relations.viewer import get_relations
from common.ids import created_at
from grpc_services.clients.contacts import Contact


def get_contacts(viewer_id: int, user_ids: Collection[int]) -> dict[int, Contact]:
    """Returns one contact per id, unknown ids included, in four queries at most."""
    rows = User.objects.filter(id__in=user_ids)
    users = list(rows.values_list("id", "suspended_at", "left_at", "messages_from", "handle"))
    remote_ids = {id for id, *_, handle in users if handle}
    relations = get_relations(viewer_id, user_ids)
    # A deleted account's blocks are removed in the background, and are ignored until then.
    blocked_at = _get_block_times(viewer_id, [id for id, *_ in users if relations[id].is_blocked])
    allowed_senders = {
        id: senders
        for id, suspended_at, left_at, senders, _ in users
        if not (suspended_at or left_at)
    }
    return {
        id: Contact(
            is_gone=id not in allowed_senders,
            blocked_at=blocked_at.get(id),
            refuses_new_chats=allowed_senders.get(id) == "following" and not relation.followed_by,
            following=relation.following,
            is_remote=id in remote_ids,
        )
        for id, relation in relations.items()
    }


def _get_block_times(viewer_id: int, user_ids: Collection[int]) -> dict[int, datetime]:
    """Returns when each block began. For a mutual block, the earlier time is used."""
    blocks = Block.objects.filter(
        Q(user_id=viewer_id, target_id__in=user_ids) | Q(user_id__in=user_ids, target_id=viewer_id)
    )
    times = {
        target_id if user_id == viewer_id else user_id: created_at(id)
        for id, user_id, target_id in blocks.order_by("-id").values_list("id", "user", "target")
    }
    for id, blocked_at in get_domain_block_times(viewer_id, user_ids).items():
        times[id] = min(blocked_at, times.get(id, blocked_at))
    return times
