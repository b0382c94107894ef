"""Suspends and limits accounts.

An account remains suspended, or limited, until all its restrictions of that kind are lifted.
"""

from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import permissions
from accounts.models import LIMIT, SUSPEND, Restriction, SuspendedFollower, User
from accounts.services.admission import withdraw_admitting_invitation, withdraw_invitations
from accounts.services.auth.revocations import end_all_sessions
from accounts.services.mailing import warn_owner
from accounts.services.roles import require_other_administrator
from common.database.transactions import atomic
from common.errors import NotFound
from common.ids import new_id
from hydration.invalidate import Change, drop_after_commit
from messaging import outbox
from messaging.events import StaffActed, UserLimited, UserRestored, UserSuspended


def suspend(*, user_id: int, by_superuser: bool = True, moderator: str = "") -> bool:
    """Hides the account everywhere and ends its sessions. Returns whether it was active.

    Raises `Forbidden` for a staff account unless `by_superuser`. If `moderator` is given, the
    moderation service logs the action.
    """
    with atomic("accounts"):
        user = _lock(user_id, by_superuser=by_superuser)
        was_active = user.is_active
        if was_active:
            restriction = Restriction.objects.create(id=new_id(), user_id=user_id, kind=SUSPEND)
            _publish_action(restriction.id, SUSPEND, user_id, moderator)
        _set_suspended(user, True)
        _remove_as_follower(user)
    return was_active


def restore(*, user_id: int, by_superuser: bool = True, moderator: str = "") -> bool:
    """Lifts all suspensions of the account. The sessions that they ended are not restored.

    Returns whether it was suspended. Permission checks and logging are the same as in `suspend`.
    """
    with atomic("accounts"):
        user = _lock(user_id, by_superuser=by_superuser)
        if user.is_active:
            return False
        suspensions = _active_restrictions(user_id, SUSPEND)
        lifted_ids = tuple(suspensions.values_list("id", flat=True))
        suspensions.update(is_lifted=True)
        _publish_action(new_id(), "restore", user_id, moderator, lifted_ids)
        _set_suspended(user, False)
    return True


def restrict(
    *, action_id: int, user_id: int, kind: str, is_lifted: bool, by_moderator: bool = False
) -> None:
    """Imposes or lifts a restriction: see `grpc_services.clients.enforcement`."""
    with atomic("accounts"):
        user = User.objects.lock(user_id).get(user_id)
        if user is None:
            return
        if not user.is_active and not _active_restrictions(user_id, SUSPEND).exists():
            # Earlier versions suspended accounts without a `Restriction` row. Create the row, so
            # that undoing a different action does not lift that suspension.
            Restriction.objects.create(id=new_id(), user_id=user_id, kind=SUSPEND)
        columns = {"user_id": user_id, "kind": kind}
        _restriction, is_new = Restriction.objects.get_or_create(id=action_id, defaults=columns)
        if is_new and by_moderator and kind == SUSPEND and not is_lifted:
            _remove_as_follower(user)
        if is_lifted:
            _active_restrictions(user_id, kind).filter(id=action_id).update(is_lifted=True)
        set_state = _set_limited if kind == LIMIT else _set_suspended
        set_state(user, _active_restrictions(user_id, kind).exists())


def _remove_as_follower(user: User) -> None:
    if user.is_remote:
        SuspendedFollower.objects.get_or_create(user_id=user.id)


def _active_restrictions(user_id: int, kind: str) -> QuerySet[Restriction]:
    return Restriction.objects.filter(user_id=user_id, kind=kind, is_lifted=False)


def _set_suspended(user: User, is_suspended: bool) -> None:
    if is_suspended and user.is_active:
        require_other_administrator(user)
        user.suspended_at = timezone.now()
        if user.is_remote:
            user.save(update_fields=["suspended_at"])
        else:
            end_all_sessions(user, "suspended_at")
            withdraw_invitations(user)
            withdraw_admitting_invitation(user)
            if not user.has_left:
                warn_owner("suspended", user)
        outbox.publish(UserSuspended(id=user.id, at=user.suspended_at), service="accounts")
    elif not is_suspended and not user.is_active:
        user.suspended_at = None
        user.save(update_fields=["suspended_at"])
        outbox.publish(UserRestored(id=user.id, at=timezone.now()), service="accounts")
    drop_after_commit("accounts", Change(users=[user.id]))


def _set_limited(user: User, is_limited: bool) -> None:
    if user.limited != is_limited:
        User.objects.filter(id=user.id).update(limited=is_limited)
        outbox.publish(UserLimited(id=user.id, at=timezone.now()), service="accounts")
    drop_after_commit("accounts", Change(users=[user.id]))


def _publish_action(
    id: int, kind: str, user_id: int, moderator: str, lifted_ids: tuple[int, ...] = ()
) -> None:
    if moderator:
        event = StaffActed(
            id=id,
            user_id=user_id,
            moderator=moderator,
            kind=kind,
            subject_ids=lifted_ids,
            at=timezone.now(),
        )
        outbox.publish(event, service="accounts")


def _lock(user_id: int, *, by_superuser: bool) -> User:
    user: User | None = User.objects.lock(user_id).get(user_id)
    if user is None:
        raise NotFound(_("no user %(id)s") % {"id": user_id})
    permissions.manage.check(by_superuser=by_superuser, target_is_staff=user.has_privileges)
    return user
