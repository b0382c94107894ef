"""Marks a member as left, which ends their access. What they wrote stays for the same readers."""

from django.utils import timezone

from accounts import permissions
from accounts.models import User
from accounts.selectors.roles import MEMBER
from accounts.services.auth.revocations import end_all_sessions
from accounts.services.roles import require_other_administrator, set_role
from common.database.transactions import atomic
from common.errors import no_such


def mark_as_left(*, user_id: int, by_superuser: bool = True) -> int:
    """Ends the sessions, apps and role. Returns the number of withdrawn invitations. Idempotent."""
    with atomic("accounts"):
        user = _lock(user_id, by_superuser=by_superuser)
        if user.has_left:
            return 0
        require_other_administrator(user, even_if_alone=True)  # somebody must be able to readmit
        num_withdrawn = set_role(user_id=user_id, role=MEMBER)
        user.left_at = timezone.now()
        end_all_sessions(user, "left_at")
    return num_withdrawn


def readmit(*, user_id: int, by_superuser: bool = True) -> None:
    """Lets the member log in again. Their sessions and their role do not return. Idempotent."""
    with atomic("accounts"):
        _lock(user_id, by_superuser=by_superuser)
        User.objects.filter(id=user_id).update(left_at=None)


def _lock(user_id: int, *, by_superuser: bool) -> User:
    user: User | None = User.objects.local().lock(user_id).get(user_id)
    if user is None:
        raise no_such("user")
    permissions.manage.check(by_superuser=by_superuser, target_is_staff=user.has_privileges)
    return user
