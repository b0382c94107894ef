"""The rules for reporting and for moderating."""

from collections.abc import Collection, Container, Mapping
from dataclasses import dataclass

from django.utils.translation import gettext as _

from common.errors import Forbidden, Invalid
from common.permissions import Decision, Rule, may_moderate
from moderation.models import Kind

# Actions that the admin offers to staff, by model. Each also requires the Django permission.
STAFF_MAY: Mapping[str, Container[str]] = {
    "case": {"view", "change"},
    "logentry": {"view"},
}
# These actions require the same Django permissions as their equivalents elsewhere in the admin.
_REQUIRED_PERMISSIONS: Mapping[str, str] = {
    Kind.SUSPEND: "accounts.change_user",
    Kind.REMOVE: "tweets.delete_tweet",
    Kind.REMOVE_PREVIEW: "tweets.delete_tweet",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Moderator:
    id: int
    username: str
    is_superuser: bool = False
    permissions: Collection[str] = ()  # the names of Django's permissions


@Rule
def report(*, reporter_id: int, user_id: int) -> Decision:
    return reporter_id != user_id or Invalid.of_field(
        "user_id", _("is your own id; name another user")
    )


@Rule
def read_case(moderator: Moderator, *, user_id: int) -> Decision:
    """Keeps moderators from reading their own case.

    Superusers are exempt, because a small site may have nobody else to handle it.
    """
    return moderator.id != user_id or moderator.is_superuser


@Rule
def know_reporters(moderator: Moderator, *, user_id: int) -> Decision:
    """Hides reporters and notes in a moderator's own case: nobody learns who reported them."""
    return moderator.id != user_id


@Rule
def open_messages(moderator: Moderator) -> Decision:
    """Lets only a superuser read direct messages that nobody has reported."""
    return moderator.is_superuser


@Rule
def decide(moderator: Moderator, kind: str, *, user_id: int, target_is_staff: bool) -> Decision:
    """Decides whether the moderator may take, undo or uphold an action."""
    if kind == Kind.SUSPEND and moderator.id == user_id:
        return Forbidden(_("you cannot suspend yourself"))
    if not may_moderate(by_superuser=moderator.is_superuser, target_is_staff=target_is_staff):
        return Forbidden(_("this account has a role; ask an administrator"))
    if moderator.is_superuser:
        return True
    if kind in _REQUIRED_PERMISSIONS and _REQUIRED_PERMISSIONS[kind] not in moderator.permissions:
        permission = _REQUIRED_PERMISSIONS[kind]
        return Forbidden(
            _("you lack the permission %(permission)s; ask an administrator")
            % {"permission": permission}
        )
    return "moderation.change_case" in moderator.permissions
