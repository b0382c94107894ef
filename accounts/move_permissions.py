"""The rules for moving accounts. `accounts.permissions` exports them."""

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from common.errors import Conflict, Invalid
from common.permissions import Decision, Rule


@Rule
def use_moving(*, federates: bool) -> Decision:
    return federates or Invalid(_('to move, turn on "Share with other servers" in the settings'))


@Rule
def add_one_more_alias(*, num_aliases: int, limit: int) -> Decision:
    return num_aliases < limit or Invalid.of_field(
        "user_id",
        _("exceeds the limit of %(limit)s old accounts; remove one first") % {"limit": limit},
    )


@Rule
def move_again(*, days_to_wait: int) -> Decision:
    if days_to_wait <= 0:
        return True
    message = ngettext(
        "this account has moved, and can move again in %(num)s day",
        "this account has moved, and can move again in %(num)s days",
        days_to_wait,
    )
    return Conflict(message % {"num": days_to_wait})


@Rule
def receive_followers(*, is_available: bool, has_moved: bool) -> Decision:
    """Decides whether an account can be the target of a move."""
    if not is_available:
        return Invalid.of_field("user_id", _("is suspended or cannot be reached; choose another"))
    return not has_moved or Invalid.of_field(
        "user_id", _("has moved itself; remove its notice of that move first, or choose another")
    )


@Rule
def move_to(*, is_fresh: bool, has_alias: bool) -> Decision:
    """Requires the target's recent consent to a local user's move."""
    if not is_fresh:
        return Invalid.of_field("user_id", _("was not read recently; look it up again first"))
    return has_alias or Invalid.of_field(
        "user_id", _("does not name this account as an alias; add the alias there, and try again")
    )


@Rule
def delete_after_move(*, is_moving: bool) -> Decision:
    return not is_moving or Conflict(
        _("your followers are still being moved; try again in a few minutes")
    )


@Rule
def follow_unmoved(*, new_name: str) -> Decision:
    return not new_name or Invalid.of_field(
        "following_id", _("has moved to @%(name)s; follow the new one") % {"name": new_name}
    )
