"""Marks a member as left, which ends their access. What they wrote stays for the same readers."""

from django.utils import timezone

from accounts import permissions
from accounts.models import Membership, User
from accounts.selectors.roles import MEMBER, get_role
from accounts.services import memberships
from accounts.services.admission import withdraw_admitting_invitation
from accounts.services.auth.revocations import end_all_sessions
from accounts.services.mailing import warn_owner
from accounts.services.moderation_log import publish_log_entry
from accounts.services.roles import require_other_administrator, store_role
from common.database.transactions import atomic
from common.errors import no_such


def mark_as_left(
    *, user_id: int, by_superuser: bool = True, moderator: str = "", reason: str = ""
) -> int:
    """Ends the sessions, apps, role, memberships and the admitting invitation. Idempotent.

    Returns the number of open invitations that the member had made, which are withdrawn too.
    The member gets a mail without the reason. If `moderator` is given, the log gets the reason.
    """
    with atomic("accounts"):
        user = _lock(user_id, by_superuser=by_superuser)
        if user.has_left:
            return 0
        require_other_administrator(user, even_if_alone=True)  # somebody must be able to readmit
        if (role := get_role(user_id)) != MEMBER:
            publish_log_entry(
                "set_role", user_id=user_id, moderator=moderator, roles=(role, MEMBER)
            )
        num_withdrawn = store_role(user, MEMBER)
        withdraw_admitting_invitation(user)
        user.left_at = timezone.now()
        end_all_sessions(user, "left_at")
        memberships.remove(Membership.objects.filter(user_id=user_id))
        warn_owner("left", user)
        publish_log_entry("mark_as_left", reason, user_id=user_id, moderator=moderator)
    return num_withdrawn


def readmit(*, user_id: int, by_superuser: bool = True, moderator: str = "") -> None:
    """Lets the member log in again. Sessions, role and memberships do not return. Idempotent."""
    with atomic("accounts"):
        user = _lock(user_id, by_superuser=by_superuser)
        if user.has_left:
            User.objects.filter(id=user_id).update(left_at=None)
            warn_owner("readmitted" if user.is_active else "readmitted_suspended", user)
            publish_log_entry("readmit", user_id=user_id, moderator=moderator)


def _lock(user_id: int, *, by_superuser: bool) -> User:
    user: User | None = User.objects.local().lock(user_id).get(user_id)
    if user is None:
        raise no_such("user")
    permissions.manage.check(by_superuser=by_superuser, target_is_staff=user.has_privileges)
    return user
