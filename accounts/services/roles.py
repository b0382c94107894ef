"""Changes roles, and keeps the site from losing its last administrator."""

from django.conf import settings
from django.contrib.auth.models import Group
from django.utils.translation import gettext as _

from accounts import permissions, selectors
from accounts.models import Identity, User
from accounts.selectors.roles import (
    ADMINISTRATOR,
    GROUP_PREFIX,
    MEMBER,
    MODERATOR,
    get_role,
    list_roles,
    select_administrators,
)
from accounts.services.admission import withdraw_unauthorized_invitations
from accounts.services.mailing import warn_other_administrators, warn_owner
from accounts.services.moderation_log import publish_log_entry
from common.database.transactions import atomic, lock
from common.errors import Conflict, Invalid, no_such

_MAIL_KINDS = {
    MEMBER: "role_member",
    MODERATOR: "role_moderator",
    ADMINISTRATOR: "role_administrator",
}


def set_role(*, user_id: int, role: str, moderator: str = "") -> int:
    """Replaces the user's flags, groups and permissions. `MEMBER` removes them all.

    A change is mailed to the user, and logged if `moderator` is given. Returns the number of open
    invitations that it withdrew.
    """
    with atomic("accounts"):
        user = lock_for_role(user_id=user_id, role=role)
        old_role = get_role(user_id)
        if role != old_role:
            warn_owner(_MAIL_KINDS.get(role, "role_other"), user)
            publish_log_entry(
                "set_role", user_id=user_id, moderator=moderator, roles=(old_role, role)
            )
        return store_role(user, role)


def store_role(user: User, role: str) -> int:
    """Works like `set_role` on a locked and checked user, but neither mails them nor logs."""
    was_administrator = user.is_administrator
    user.is_staff, user.is_superuser = role != MEMBER, role == ADMINISTRATOR
    user.save(update_fields=["is_staff", "is_superuser"])
    group_names = [role.removeprefix(GROUP_PREFIX)] if role.startswith(GROUP_PREFIX) else []
    user.groups.set(Group.objects.filter(name__in=group_names))
    user.user_permissions.clear()
    # Single sign-on takes back only what it gave, and this role comes from an administrator.
    Identity.objects.filter(user_id=user.id).update(gave_staff=False, gave_group=False)
    if user.is_administrator != was_administrator:
        warn_other_administrators(user, is_administrator=user.is_administrator)
    return withdraw_unauthorized_invitations()


def lock_for_role(*, user_id: int, role: str) -> User:
    """Raises unless the user can get the role. The result holds until the transaction ends."""
    user: User | None = User.objects.local().lock(user_id).get(user_id)
    if user is None:
        raise no_such("user")
    if role not in list_roles():
        raise Invalid.of_field("role", _("does not exist; choose another"))
    if role != ADMINISTRATOR:
        require_other_administrator(user)
    if role != MEMBER and user.has_left:
        raise Conflict(_("this member has left; readmit them first"))
    if role != MEMBER and not user.is_administrator:
        permissions.promote.check(
            needs_factor=settings.ADMIN_TWO_FACTOR,
            has_factor=selectors.has_factor(user),
            is_linked=selectors.is_linked(user),
        )
    return user


def require_other_administrator(user: User, *, even_if_alone: bool = False) -> None:
    """Raises `Conflict` if the other members would have no administrator without this user.

    Call it in the transaction that removes the user or the role: after locking the user's row, and
    before changing it. `even_if_alone` also refuses if the site has no other members.
    """
    if not user.is_administrator or not user.is_active or user.has_left:
        return
    lock("accounts", "administrators")  # otherwise two of them could remove each other at once
    permissions.lose_administrator.check(
        has_other_administrator=select_administrators().exclude(id=user.id).exists(),
        has_other_members=even_if_alone or User.objects.members().exclude(id=user.id).exists(),
    )
