"""Changes usernames. An account keeps its former names, so no name passes to another account."""

import math
from datetime import datetime, timedelta

from django.db import IntegrityError
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import permissions
from accounts.auth import tokens
from accounts.models import Application, FormerUsername, Invitation, User
from accounts.services.auth.sessions import (
    CurrentSession,
    Session,
    check_own_password,
    lock_session_owner,
)
from accounts.services.mailing import warn_owner
from accounts.services.user_updates import announce_update
from accounts.usernames import MAX_FORMER_NAMES
from common.database.transactions import atomic
from common.errors import Conflict, Invalid
from common.ids import new_id
from common.limits.periods import RENAMING_PAUSE
from messaging import outbox
from messaging.events import StaffActed


def change_username(
    current: CurrentSession, *, username: str, password: str | None, ip_address: str
) -> Session:
    """Returns new tokens of the same session, because tokens carry the name."""
    check_own_password(
        user_id=current.user_id, password=password, ip_address=ip_address, family=current.family
    )
    with atomic("accounts"):
        user = lock_session_owner(current)
        if username == user.username:  # tokens must not be issued without the mail to the owner
            raise Invalid.of_field("username", _("is your username already"))
        check_may_rename(user)
        _rename(user, username, by_staff=False)
        if len(FormerUsername.list_held_by(user.id)) > MAX_FORMER_NAMES:
            problem = _("must be one of your former names, because you have %(limit)s") % {
                "limit": MAX_FORMER_NAMES
            }
            raise Invalid.of_field("username", problem)
    return Session(user=user, tokens=tokens.issue(user, family=current.family))


def rename_by_staff(*, user_id: int, username: str, moderator: str) -> None:
    """Renames the account at any time. Its previous name then leads nowhere."""
    with atomic("accounts"):
        user = User.objects.local().lock(user_id).get(user_id)
        if user and user.username != username:
            _rename(user, username, by_staff=True)
            _log("rename", user_id, moderator)


def undo_renaming_since(user: User, moment: datetime) -> None:
    """Gives the locked user the name of that time, and lets them change it again at once.

    A name that moderators took away does not come back.
    """
    if user.renamed_at is None or user.renamed_at <= moment:
        return
    names = FormerUsername.objects.filter(user_id=user.id, replaced_at__gt=moment)
    if former := names.order_by("replaced_at").first():  # a change of case leaves no row
        if former.is_revoked:
            return
        _rename(user, former.username, by_staff=False)
        names.update(replaced_at=None)
    user.renamed_at = None
    user.save(update_fields=["renamed_at"])


def revoke_former_names(*, user_id: int, moderator: str) -> None:
    with atomic("accounts"):
        if FormerUsername.objects.filter(user_id=user_id, is_revoked=False).update(is_revoked=True):
            _log("revoke_names", user_id, moderator)


def _log(kind: str, user_id: int, moderator: str) -> None:
    """The entry has no names, because the moderators' log outlives the account."""
    event = StaffActed(
        id=new_id(), user_id=user_id, moderator=moderator, kind=kind, at=timezone.now()
    )
    outbox.publish(event, service="accounts")


def check_may_rename(user: User) -> None:
    days = 0
    if user.renamed_at:
        days = math.ceil((user.renamed_at + RENAMING_PAUSE - timezone.now()) / timedelta(days=1))
    permissions.rename.check(days_to_wait=days)


def check_free(username: str, *, user_id: int, by_staff: bool) -> None:
    """Raises `Conflict` unless the user can have the name. Staff can give a revoked name back."""
    former = FormerUsername.objects.filter(hash=FormerUsername.of(username).hash).first()
    if (
        (former and (former.user_id != user_id or (former.is_revoked and not by_staff)))
        or User.objects.named(username).exclude(id=user_id).exists()
        or Application.select_named(username).exists()
    ):
        raise _taken_error()


def _rename(user: User, username: str, *, by_staff: bool) -> None:
    """Runs in the transaction that has locked the user."""
    former = FormerUsername.of(user.username)
    former.user_id, former.username, former.is_revoked = user.id, user.username, by_staff
    user.username, user.renamed_at = username, timezone.now()
    former.replaced_at = user.renamed_at
    try:
        user.save(update_fields=["username", "renamed_at"])
    except IntegrityError:
        raise _taken_error() from None
    # This check comes last, because the write waits for an account that is just giving the name up.
    check_free(username, user_id=user.id, by_staff=by_staff)

    former.save()
    FormerUsername.of(username).delete()  # the user takes a name back, or changes only its case
    # Invitations end when their creator loses the right to invite, and are found by the name.
    Invitation.objects.filter(created_by__iexact=former.username).update(created_by=username)
    warn_owner("renamed", user)
    announce_update(user)


def _taken_error() -> Conflict:
    return Conflict.of_field("username", _("is taken; choose another"))
