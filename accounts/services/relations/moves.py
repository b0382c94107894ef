"""Moves the local users' relations from an old account to its target, in slices.

One transaction moves everything of some users and advances the `Move`. So a crash loses no follow,
and nothing is moved twice.
"""

import time
from collections.abc import Collection, Mapping
from typing import Any

from django.db.models import Q
from django.utils import timezone

from accounts import permissions, selectors
from accounts.models import Block, Follow, FollowRequest, ListMember, Move, Mute, Note, User
from accounts.services.relations.blocks import begin_block
from accounts.services.relations.follows import create_follows, update_counters
from common.database.index_order import by_index
from common.database.transactions import atomic
from common.ids import MAX_ID, new_id
from grpc_services.clients.accounts import Relation
from hydration.invalidate import Change, drop_after_commit
from messaging import outbox, periodic
from messaging.events import FollowRefused, FollowRequested, UserMuted, UserUnfollowed

SLICE_SIZE = 100  # in users
# The job pauses after this time, because other events wait behind those of the moved follows.
_WORK_SECONDS = 0.5
# Each table of relations, with the column of the old account and that of the other user.
_TABLES: tuple[tuple[Any, str, str], ...] = (
    (Follow, "following_id", "follower_id"),
    *((model, "target_id", "user_id") for model in (FollowRequest, Block, Mute, Note, ListMember)),
)
_PENDING_MOVES = Move.objects.filter(is_pending=True).order_by("moved_at")


@periodic.when(lambda now: _PENDING_MOVES.all())
def apply_moves() -> None:
    """Applies slices of the oldest moves. The relay calls it."""
    deadline = time.monotonic() + _WORK_SECONDS
    while time.monotonic() < deadline and (move := _PENDING_MOVES.first()):
        apply_slice(move.user_id)


def apply_slice(old_id: int) -> bool:
    """Returns whether the account had a pending move. A suspension of either side stops it."""
    move = _PENDING_MOVES.filter(user_id=old_id).first()
    if move is None:
        return False
    ids = _list_related(move)
    with atomic("accounts"):
        users = User.objects.lock(old_id, move.target_id, *ids)
        old, target = users.pop(old_id, None), users.pop(move.target_id, None)
        unchanged_move = _PENDING_MOVES.filter(
            user_id=old_id, moved_at=move.moved_at, after_id=move.after_id
        )
        has_more = len(ids) == SLICE_SIZE
        if not (target and all(map(permissions.use_account.allows, (old, target)))):
            unchanged_move.update(is_pending=False)
        elif unchanged_move.update(after_id=ids[-1] if has_more else MAX_ID, is_pending=has_more):
            _move({id: user for id, user in users.items() if not user.is_remote}, old_id, target)
    return True


def _list_related(move: Move) -> list[int]:
    """Returns the next users who have any relation to the old account."""
    ids: set[int] = set()
    for model, side, other_side in _TABLES:
        rows = model.objects.filter(**{f"{other_side}__gt": move.after_id})
        rows = by_index(rows, side, move.user_id, (side, other_side))
        ids.update(rows.values_list(other_side, flat=True).distinct()[:SLICE_SIZE])
    return sorted(ids)[:SLICE_SIZE]


def _move(users: Mapping[int, User], old_id: int, target: User) -> None:
    _copy_protections(users, old_id, target.id)
    pairs = [(id, target.id) for id in users]
    stored = selectors.find_relations(pairs)
    relations = {
        id: relation
        for id, user in users.items()
        if not (relation := stored.get((id, target.id), Relation())).is_blocked
        and permissions.use_account.allows(user)
        and (user.is_sharing or not target.is_remote)
    }
    choices = _end_follows(relations, old_id)
    for id, relation in relations.items():
        if relation.following or relation.requested:
            choices.pop(id, None)
    _follow(choices, target)

    entries = ListMember.objects.filter(user_id__in=relations, target_id=old_id)
    listed = ListMember.objects.filter(user_id__in=relations, target_id=target.id)
    entries.filter(list_id__in=listed.values("list_id")).delete()
    entries.update(target_id=target.id)
    drop_after_commit("accounts", Change(relations=[*pairs, *((id, old_id) for id in users)]))


def _copy_protections(user_ids: Collection[int], old_id: int, target_id: int) -> None:
    """Copies blocks, mutes and notes. Those that a user has for the target already are kept.

    A user who already follows the target gets only the note.
    """
    now = timezone.now()
    follows = Follow.objects.filter(follower_id__in=user_ids, following_id=target_id)
    by_others = ~Q(user_id__in=list(follows.values_list("follower_id", flat=True)))

    def select(model: Any, condition: Q) -> list[Any]:
        rows = model.objects.filter(condition, user_id__in=user_ids)
        done_ids = set(rows.filter(target_id=target_id).values_list("user_id", flat=True))
        copies = list(rows.filter(target_id=old_id).exclude(user_id__in=done_ids))
        for row in copies:
            row.id, row.target_id = new_id(), target_id
        return copies

    for block in select(Block, by_others):
        begin_block(block.id, block.user_id, target_id)
    Note.objects.bulk_create(select(Note, Q()))
    mutes = select(Mute, by_others & (Q(until=None) | Q(until__gt=now)))
    muter_ids = [mute.user_id for mute in mutes]
    Mute.objects.filter(user_id__in=muter_ids, target_id=target_id).delete()  # these have expired
    Mute.objects.bulk_create(mutes)
    events = (UserMuted(user_id=id, muted_id=target_id, at=now) for id in muter_ids)
    outbox.publish(*events, service="accounts")


def _end_follows(user_ids: Collection[int], old_id: int) -> dict[int, dict[str, bool]]:
    """Ends the users' follows and requests, and returns the choices of each by user."""
    follows = Follow.objects.filter(follower_id__in=user_ids, following_id=old_id)
    requests = FollowRequest.objects.filter(user_id__in=user_ids, target_id=old_id)
    followers = {follow.follower_id: follow for follow in follows}
    requesters = {request.user_id: request for request in requests}
    follows.delete()
    requests.delete()
    update_counters([*followers], old_id, -1)
    now = timezone.now()
    outbox.publish(
        *(UserUnfollowed(follower_id=id, following_id=old_id, at=now) for id in followers),
        *(FollowRefused(follower_id=id, following_id=old_id, at=now) for id in requesters),
        service="accounts",
    )
    return {
        id: {"notifies": row.notifies, "shows_reposts": row.shows_reposts}
        for id, row in (followers | requesters).items()
    }


def _follow(choices: Mapping[int, dict[str, bool]], target: User) -> None:
    """Needs no check of `MAX_FOLLOWING`, because each new follow replaces an old one."""
    if target.locked or target.is_remote:
        FollowRequest.objects.bulk_create(
            FollowRequest(id=new_id(), user_id=id, target_id=target.id, **choices[id])
            for id in choices
        )
        now = timezone.now()
        events = (FollowRequested(follower_id=id, following_id=target.id, at=now) for id in choices)
        outbox.publish(*events, service="accounts")
    elif choices:
        create_follows(
            new_id(), [Follow(follower_id=id, **choices[id]) for id in choices], target.id
        )
