"""The rules that several services check."""

from django.utils.translation import gettext as _

from common.errors import Forbidden, Invalid
from common.permissions import Decision, Rule


@Rule
def post(*, is_confirmed: bool) -> Decision:
    """Decides whether a user may post, repost or import if `REQUIRE_CONFIRMED_EMAIL` is on."""
    # The user can request a new confirmation link on the settings page.
    return is_confirmed or Forbidden(
        _("confirm your e-mail address before you post; the settings send a new link")
    )


@Rule
def write_in_group(*, is_member: bool, is_archived: bool) -> Decision:
    """Decides whether a user may post, reply or edit in a group, or change an alt text there."""
    if not is_member:
        return Forbidden(_("only the members of this group can write in it"))
    return not is_archived or Forbidden(_("this group is archived, so nobody can write in it"))


@Rule
def act_for_remote(*, is_remote: bool) -> Decision:
    """Keeps other servers from acting in the name of a local user."""
    return is_remote or Forbidden(_("this is not a person on another server"))


@Rule
def reach_other_servers(*, federates: bool) -> Decision:
    """Requires a user's consent for an action that another server would learn of."""
    return federates or Invalid(
        _('this person is on another server; turn on "Share with other servers" in the settings')
    )
