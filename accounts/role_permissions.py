"""The rules for changing roles, and for helping a member to log in again."""

from django.utils.translation import gettext as _

from common.errors import Conflict, Forbidden
from common.permissions import Decision, Rule


@Rule
def grant_privileges(*, by_superuser: bool) -> Decision:
    """Decides whether a user may change roles."""
    return by_superuser


@Rule
def promote(*, needs_factor: bool, has_factor: bool, is_linked: bool) -> Decision:
    """Requires a factor first, because `add_factor` refuses it once the account has a role."""
    return (
        has_factor
        or is_linked
        or not needs_factor
        or Conflict(_("ask them to turn on two-step log-in first"))
    )


@Rule
def lose_administrator(*, has_other_administrator: bool, has_other_members: bool) -> Decision:
    return (
        has_other_administrator
        or not has_other_members
        or Conflict(_("make somebody else an administrator first"))
    )


@Rule
def make_password_link(*, by_administrator: bool, is_own_account: bool) -> Decision:
    if by_administrator and is_own_account:
        return Forbidden(_("this is your own account; use its settings"))
    return by_administrator or Forbidden(_("only administrators make password links"))


@Rule
def correct_email(*, by_superuser: bool, is_own_trusted: bool) -> Decision:
    """Administrators change their own trusted address in the settings, with their password."""
    if not by_superuser:
        return Forbidden(_("only administrators change an e-mail address"))
    return not is_own_trusted or Forbidden(_("change your own address in the site's settings"))


@Rule
def trust_email(*, is_typed_by_staff: bool) -> Decision:
    """Keeps an administrator from sending a member's reset links to a mailbox of their choice."""
    return not is_typed_by_staff or Forbidden(
        _("an administrator typed this address, so only the member can confirm it")
    )


@Rule
def reset_factors(*, by_superuser: bool, is_own_account: bool) -> Decision:
    """Lets superusers remove others' factors. Their own need a confirmed session."""
    if by_superuser and is_own_account:
        return Forbidden(_("this is your own account; use its settings"))
    return by_superuser or Forbidden(_("only administrators remove second factors"))


@Rule
def change_identity(*, by_administrator: bool, is_own_account: bool) -> Decision:
    if by_administrator and is_own_account:
        return Forbidden(_("this is your own account; ask another administrator"))
    return by_administrator or Forbidden(_("only administrators link and unlink single sign-on"))


@Rule
def act_for_former_member(*, by_superuser: bool, is_former: bool) -> Decision:
    """Everybody else exports and deletes their own account, with their password."""
    if not by_superuser:
        return Forbidden(_("only administrators delete an account or send its data"))
    return is_former or Conflict(_("this member has not left and is not suspended"))
