"""Aliases, and the start of moves. `relations.moves` then moves the followers."""

import math
from datetime import timedelta

from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import permissions, selectors
from accounts.models import Move, User
from accounts.services.auth.sessions import CurrentSession, check_own_password, lock_session_owner
from accounts.services.mailing import warn_owner
from accounts.services.relations.moves import apply_slice
from accounts.services.user_updates import save_and_announce
from common.database.transactions import atomic
from common.errors import Invalid, no_such
from common.fediverse.ids import user_uri
from common.ids import new_id
from common.limits.counts import MAX_ALIASES
from common.limits.periods import LOCAL_MOVE_PAUSE
from grpc_services.clients import federation
from grpc_services.clients.federation import RemoteActor
from grpc_services.permissions import act_for_remote
from hydration.invalidate import Change, drop_after_commit
from messaging import outbox
from messaging.events import UserMoved

REMOTE_PAUSE = timedelta(days=7)


def add_alias(*, user_id: int, alias_id: int) -> User:
    """Lets the remote account move its followers to the user. Idempotent."""
    permissions.use_moving.check(federates=selectors.get_account(user_id).is_sharing)
    actor = _get_actor(alias_id)
    handle = selectors.get_user(str(alias_id)).username
    with atomic("accounts"):
        user = _lock_owner(user_id)
        others = [alias for alias in user.aliases or [] if alias["uri"] != actor.uri]
        permissions.add_one_more_alias.check(num_aliases=len(others), limit=MAX_ALIASES)
        user.aliases = [*others, {"user_id": str(alias_id), "username": handle, "uri": actor.uri}]
        save_and_announce(user, "aliases")
    return user


def remove_alias(*, user_id: int, alias_id: int) -> None:
    with atomic("accounts"):
        user = _lock_owner(user_id)
        others = [alias for alias in user.aliases or [] if alias["user_id"] != str(alias_id)]
        if others != (user.aliases or []):
            user.aliases = others
            save_and_announce(user, "aliases")


def move_away(
    current: CurrentSession, *, target_id: int, password: str | None, ip_address: str
) -> None:
    user_id = current.user_id
    user = check_own_password(
        user_id=user_id,
        password=password,
        ip_address=ip_address,
        family=current.family,
        can_lock_out=True,
    )
    permissions.use_moving.check(federates=user.is_sharing)
    actor = _get_actor(target_id)
    with atomic("accounts"):
        target = User.objects.lock(user_id, target_id).get(target_id)
        user = lock_session_owner(current)
        permissions.move_again.check(days_to_wait=count_days_to_wait(user_id, LOCAL_MOVE_PAUSE))
        permissions.receive_followers.check(
            is_available=actor.is_reachable and target is not None and target.is_active,
            has_moved=actor.has_moved,
        )
        permissions.move_to.check(
            is_fresh=actor.is_fresh, has_alias=user_uri(user_id) in actor.local_aliases
        )
        _begin(user, target_id, target_uri=actor.uri)
        warn_owner("moved", user)
        outbox.publish(UserMoved(id=new_id(), user_id=user_id), service="accounts")


def cancel_move(*, user_id: int) -> None:
    """Removes the notice, and stops a move that is still under way. Idempotent."""
    with atomic("accounts"):
        user = _lock_owner(user_id)
        Move.objects.filter(user_id=user_id).update(is_pending=False)
        _set_notice(user, None)


def move_remote(*, user_id: int, target_id: int) -> None:
    """Starts a move whose two sides federation has verified, and applies its first slice.

    A repeated move only continues the work, so it undoes nothing that users have chosen since.
    """
    permissions.act_on_another.check(user_id=user_id, target_id=target_id)
    with atomic("accounts"):
        target = User.objects.lock(user_id, target_id).get(target_id)
        user = _lock_remote(user_id)
        permissions.use_account.check(user)
        permissions.receive_followers.check(
            is_available=permissions.use_account.allows(target),
            has_moved=target is not None and target.moved_to_id is not None,
        )
        days = count_days_to_wait(user_id, REMOTE_PAUSE)
        same_move = Move.objects.filter(user_id=user_id, target_id=target_id)
        if days <= 0 or not same_move.update(is_pending=True):
            permissions.move_again.check(days_to_wait=days)
            _begin(user, target_id)
    apply_slice(user_id)


def set_remote_notice(*, user_id: int, target_id: int | None) -> None:
    """Shows that a remote person has moved, or no longer shows it. It moves nobody."""
    with atomic("accounts"):
        _set_notice(_lock_remote(user_id), None if target_id == user_id else target_id)


def count_days_to_wait(user_id: int, pause: timedelta) -> int:
    move = Move.objects.filter(user_id=user_id).first()
    return math.ceil((move.moved_at + pause - timezone.now()) / timedelta(days=1)) if move else 0


def _begin(user: User, target_id: int, target_uri: str = "") -> None:
    Move(user.id, target_id=target_id, target_uri=target_uri, moved_at=timezone.now()).save()
    User.objects.filter(id=user.id).update(moved_to_id=target_id)
    drop_after_commit("accounts", Change(users=[user.id]))


def _set_notice(user: User, target_id: int | None) -> None:
    if user.moved_to_id != target_id:
        user.moved_to_id = target_id
        save_and_announce(user, "moved_to_id")


def _get_actor(user_id: int) -> RemoteActor:
    if actor := federation.get_actors([user_id]).get(user_id):
        return actor
    raise Invalid.of_field("user_id", _("must be an account on another server; look it up first"))


def _lock_owner(user_id: int) -> User:
    users: dict[int, User] = User.objects.lock(user_id)
    permissions.use_account.check(users.get(user_id))
    return users[user_id]


def _lock_remote(user_id: int) -> User:
    user: User | None = User.objects.lock(user_id).get(user_id)
    if user is None:
        raise no_such("user")
    act_for_remote.check(is_remote=user.is_remote)
    return user
