"""Reads a user's role from the flags, groups and permissions that store it."""

from typing import Any

from django.conf import settings
from django.contrib.auth.models import Group
from django.db.models import (
    Case,
    Exists,
    F,
    Max,
    Min,
    OuterRef,
    Q,
    QuerySet,
    Subquery,
    TextField,
    Value,
    When,
)
from django.db.models.functions import Concat
from django.utils.translation import pgettext_lazy
from django_otp.plugins.otp_totp.models import TOTPDevice

from accounts.models import Identity, User
from common.permissions import MODERATORS_GROUP

# A role is one of these, or `GROUP_PREFIX` and the name of a group.
MEMBER, ADMINISTRATOR = "member", "administrator"
CUSTOM = "custom"  # any other combination; it cannot be chosen
GROUP_PREFIX = "group:"
MODERATOR = GROUP_PREFIX + MODERATORS_GROUP
_LABELS = {
    MEMBER: pgettext_lazy("role", "Member"),
    MODERATOR: pgettext_lazy("role", "Moderator"),
    ADMINISTRATOR: pgettext_lazy("role", "Administrator"),
    CUSTOM: pgettext_lazy("role", "Custom"),
}


def list_roles() -> list[str]:
    """Returns the roles that an administrator can choose."""
    group_roles = [GROUP_PREFIX + group.name for group in Group.objects.order_by("name")]
    return [MEMBER, *sorted(group_roles, key=lambda role: role != MODERATOR), ADMINISTRATOR]


def format_role(role: str) -> str:
    """Returns the role's name in the active language. Another group's name is not translated."""
    return str(_LABELS.get(role) or role.removeprefix(GROUP_PREFIX))


def with_roles(users: QuerySet[User]) -> QuerySet[User]:
    """Adds `role` to each user. Groups add nothing to an administrator, so they do not count."""
    groups = User.groups.through.objects.filter(user_id=OuterRef("id"))
    permissions = User.user_permissions.through.objects.filter(user_id=OuterRef("id"))
    summary: QuerySet[Any, Any] = groups.values("user_id").annotate(
        first=Min("group__name"), last=Max("group__name")
    )
    only_group = summary.filter(first=F("last")).values("first")
    role = Case(
        When(is_staff=True, is_superuser=True, then=Value(ADMINISTRATOR)),
        When(Q(is_superuser=True) | Exists(permissions), then=Value(CUSTOM)),
        When(Q(is_staff=False) & ~Exists(groups), then=Value(MEMBER)),
        When(
            Q(is_staff=True) & Exists(only_group),
            then=Concat(Value(GROUP_PREFIX), Subquery(only_group)),
        ),
        default=Value(CUSTOM),
        output_field=TextField(),
    )
    return users.annotate(role=role)


def get_role(user_id: int) -> str:
    user: Any = with_roles(User.objects.filter(id=user_id)).get()
    return str(user.role)


def is_moderator(user_id: int) -> bool:
    user = User.objects.filter(id=user_id, is_staff=True).first()
    return bool(user and user.is_moderator)


def select_administrators() -> QuerySet[User]:
    """Selects the administrators who can open the admin, or can add the factor that it needs."""
    administrators: QuerySet[User] = User.objects.members().filter(is_staff=True, is_superuser=True)
    if settings.ADMIN_TWO_FACTOR:
        apps = TOTPDevice.objects.filter(user_id=OuterRef("id"), confirmed=True)
        identities = Identity.objects.filter(user_id=OuterRef("id"), is_expired=False)
        return administrators.filter(Q(two_factor=True) | Exists(apps) | Exists(identities))
    return administrators
