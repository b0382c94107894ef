"""The rules for acting on accounts and follows."""

from collections.abc import Container, Mapping
from typing import Protocol

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from accounts.group_permissions import *  # noqa: F403 callers find every rule in this module
from accounts.login_permissions import *  # noqa: F403 callers find every rule in this module
from accounts.move_permissions import *  # noqa: F403 callers find every rule in this module
from accounts.role_permissions import *  # noqa: F403 callers find every rule in this module
from common.errors import Forbidden, Invalid, Malformed, Unauthenticated, no_such
from common.languages import format_number
from common.permissions import Decision, Rule, may_moderate
from common.tokens.suspension import SUSPENDED_MESSAGE

# Actions that the admin offers to staff, by model. Each also requires the Django permission.
STAFF_MAY: Mapping[str, Container[str]] = {
    "user": {"view", "change"},  # no deletion, which cannot be undone; staff suspend instead
    "follow": {"view"},
    "application": {"view", "change"},  # "change" approves and refuses
    "sitepage": {"view", "add", "change", "delete"},
    "siteprofile": {"change"},
    "digest": {"change"},
    "announcement": {"view", "add", "change", "delete"},
    "invitation": {"view", "add", "delete"},
    "refuseddomain": {"view", "add", "delete"},
}


class Account(Protocol):
    @property
    def is_active(self) -> bool:
        """Whether the account is not suspended."""

    @property
    def has_left(self) -> bool: ...


# Accounts


@Rule
def register(*, registration: str, is_invited: bool = False) -> Decision:
    """Decides whether a visitor may register, or apply for an account."""
    return (
        registration in ("open", "approval")
        or is_invited
        or Forbidden(_("this site takes no new accounts"))
    )


@Rule
def confirm_email(*, user_id: int, owner_id: int) -> Decision:
    """Allows a confirmation link only for the account for which it was mailed."""
    return user_id == owner_id or Forbidden.of_field(
        "link", _("is for another account; log in to that one")
    )


@Rule
def reset_password(*, has_trusted_email: bool, is_unused: bool, is_members_only: bool) -> Decision:
    """Allows a password reset if the e-mail address is trusted or the account is unused.

    An unconfirmed address may belong to a stranger, who must not gain access to the user's data.
    On a members-only site, even an unused account lets its holder read the site.
    """
    return has_trusted_email or (is_unused and not is_members_only)


@Rule
def reclaim_account(*, had_old_factor: bool, may_use_password: bool) -> Decision:
    """Lets a former mailbox undo a change of address, unless more than a password vouched."""
    return may_use_password and not had_old_factor


@Rule
def use_former_email(account: Account) -> Decision:
    is_member = account.is_active and not account.has_left
    return is_member or Forbidden(_("this account is suspended or has left; ask an administrator"))


@Rule
def get_access(account: Account) -> Decision:
    """Refuses every session, app and appeal to somebody who has left."""
    return not account.has_left or Unauthenticated(_("this account has left the site"))


@Rule
def log_in(account: Account) -> Decision:
    """Decides whether a user who gave the correct password may log in."""
    return account.is_active or Unauthenticated(SUSPENDED_MESSAGE)


@Rule
def log_in_suspended(account: Account) -> Decision:
    """Allows a suspended user to read and appeal moderators' decisions without a session."""
    return not account.is_active or Unauthenticated(_("this account is not suspended; log in"))


@Rule
def use_account(account: Account | None) -> Decision:
    """Requires an active account. An access token can outlive its account by some minutes."""
    if account is None or not account.is_active or account.has_left:
        return Unauthenticated(_("the session has ended; log in again"))
    return True


@Rule
def edit_profile(account: Account | None, *, by_staff: bool) -> Decision:
    """Requires an active account, except that staff may edit suspended accounts."""
    return (by_staff and account is not None) or use_account.decide(account)


@Rule
def confirm(*, password_is_right: bool) -> Decision:
    """Requires the password again before an irreversible action."""
    return password_is_right or Forbidden.of_field("password", _("is wrong"))


# Other users


@Rule
def see_follows(*, viewer_id: int | None, user_id: int, hides_follows: bool) -> Decision:
    """Decides whether the viewer may list the user's followers, and whom the user follows."""
    return viewer_id == user_id or not hides_follows


@Rule
def see_user(*, blocked_by: bool) -> Decision:
    """Decides whether the viewer may see a user's profile, and act on the user.

    The error is the same as for an unknown user, so that nobody learns who blocks them.
    """
    return not blocked_by or no_such("user")


@Rule
def act_on_another(*, user_id: int, target_id: int) -> Decision:
    """Keeps users from blocking, muting or writing a note about themselves."""
    return user_id != target_id or Malformed(_("this is your own account; name another user"))


@Rule
def act_on(
    *, user: Account | None, target: Account | None, is_protective: bool = False
) -> Decision:
    """Requires both accounts to be active.

    Protective actions, such as blocks, also work on a suspended target, because the account may be
    restored.
    """
    session = use_account.decide(user)
    if session is not True:
        return session
    return (target is not None and (target.is_active or is_protective)) or no_such("user")


@Rule
def act_across_domains(*, domain_blocking: bool, domain_blocked_by: bool) -> Decision:
    """Keeps follows and list memberships from crossing a user's block of a domain."""
    if domain_blocking:
        return Forbidden(_("you block this person's server; unblock it first"))
    return see_user.decide(blocked_by=domain_blocked_by)


@Rule
def block_one_more_domain(*, num_blocked: int, limit: int) -> Decision:
    return num_blocked < limit or Invalid.of_field(
        "domain",
        _("exceeds the limit of %(limit)s blocked domains; unblock one first")
        % {"limit": format_number(limit)},
    )


# Follows


@Rule
def follow_another(*, follower_id: int, following_id: int) -> Decision:
    if follower_id != following_id:
        return True
    return Malformed.of_field("following_id", _("is your own id; name another user"))


@Rule
def follow(*, blocking: bool) -> Decision:
    """Keeps users from following somebody whom they block."""
    return not blocking or Forbidden(_("you block this user; unblock them first"))


@Rule
def follow_anew(target: Account) -> Decision:
    """Keeps the followers-only tweets of somebody who has left from new readers."""
    return not target.has_left or Invalid.of_field("following_id", _("has left the site"))


@Rule
def follow_across_servers(*, is_remote: bool, target_federates: bool) -> Decision:
    """Lets remote people follow the users who share with other servers."""
    return not is_remote or target_federates or no_such("user")


@Rule
def follow_one_more(*, num_following: int, limit: int) -> Decision:
    if num_following < limit:
        return True
    message = _("exceeds the limit of %(limit)s followed accounts; unfollow one first") % {
        "limit": format_number(limit)
    }
    return Invalid.of_field("following_id", message)


@Rule
def follow_one_more_tag(*, num_followed: int, limit: int) -> Decision:
    if num_followed < limit:
        return True
    message = _("exceeds the limit of %(limit)s followed hashtags; unfollow one first") % {
        "limit": limit
    }
    return Invalid.of_field("tag", message)


@Rule
def feature_one_more_tag(*, num_featured: int, limit: int) -> Decision:
    return num_featured < limit or Invalid.of_field(
        "name",
        _("exceeds the limit of %(limit)s featured hashtags; remove one first") % {"limit": limit},
    )


# Muted words and lists. Anybody but the owner gets a 404.


@Rule
def use_filter(*, user_id: int, owner_id: int | None) -> Decision:
    return user_id == owner_id or no_such("filter")


@Rule
def mute_one_more_word(*, num_filters: int, limit: int) -> Decision:
    return num_filters < limit or Invalid.of_field(
        "phrase",
        _("exceeds the limit of %(limit)s muted words; unmute one first") % {"limit": limit},
    )


@Rule
def use_list(*, user_id: int, owner_id: int | None) -> Decision:
    return user_id == owner_id or no_such("list")


@Rule
def make_one_more_list(*, num_lists: int, limit: int) -> Decision:
    return num_lists < limit or Invalid.of_field(
        "name", _("exceeds the limit of %(limit)s lists; delete one first") % {"limit": limit}
    )


@Rule
def add_one_more_member(*, num_members: int, limit: int) -> Decision:
    return num_members < limit or Invalid(
        _("a list holds %(limit)s people at most; remove one first") % {"limit": limit}
    )


# Staff


@Rule
def set_up_site(*, is_administrator: bool) -> Decision:
    return is_administrator or Forbidden(_("only administrators set up the site"))


@Rule
def count_waiting(*, is_staff: bool) -> Decision:
    return is_staff or Forbidden(_("only moderators have a queue"))


@Rule
def notify_everybody(*, is_moderator: bool, is_author: bool) -> Decision:
    return (is_moderator and is_author) or Forbidden(
        _("only moderators do this, for their own posts")
    )


@Rule
def list_unanswered(
    *, is_in_group: bool, is_leader: bool, is_author: bool, is_moderator: bool
) -> Decision:
    """An author gets no list of the whole site, which names people whom *Members* hides."""
    may_see = (is_leader or is_author) if is_in_group else is_moderator
    return may_see or Forbidden(_("only the organizers of this poll see who has not answered"))


@Rule
def manage(*, by_superuser: bool, target_is_staff: bool) -> Decision:
    """Decides whether a user may edit, suspend or restore someone else's account."""
    if may_moderate(by_superuser=by_superuser, target_is_staff=target_is_staff):
        return True
    return Forbidden(_("has a role; ask an administrator"))


@Rule
def change_membership(*, may_manage: bool) -> Decision:
    """Lets those who may suspend an account mark it as left, and readmit it."""
    return may_manage or Forbidden(_("you may not change this account"))


@Rule
def rename(*, days_to_wait: int) -> Decision:
    if days_to_wait <= 0:
        return True
    problem = ngettext(
        "was changed recently, and can change again in %(num)s day",
        "was changed recently, and can change again in %(num)s days",
        days_to_wait,
    )
    return Invalid.of_field("username", problem % {"num": days_to_wait})
