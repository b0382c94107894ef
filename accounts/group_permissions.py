"""The rules for reading, joining and managing groups.

`grpc_services.permissions.write_in_group` says who may write in one.
"""

from django.utils.translation import gettext as _

from common.errors import Conflict, Forbidden, Invalid
from common.languages import format_number
from common.permissions import Decision, Rule


@Rule
def read_group(*, is_closed: bool, is_member: bool, is_local: bool) -> Decision:
    """Decides who reads a group's posts. No role on the site changes that."""
    if is_local and (is_member or not is_closed):
        return True
    return Forbidden(_("this group is closed, so only its members can read it"))


@Rule
def create_group(*, is_moderator: bool, num_groups: int, limit: int) -> Decision:
    if not is_moderator:
        return Forbidden(_("only moderators create groups"))
    return num_groups < limit or Invalid(
        _("a site has %(limit)s groups at most") % {"limit": limit}
    )


@Rule
def manage_group(*, is_leader: bool, is_administrator: bool) -> Decision:
    """Decides who edits, closes and archives a group, and changes its members and leaders."""
    return is_leader or is_administrator or Forbidden(_("only the group's leaders can do this"))


@Rule
def open_group(*, is_closed: bool) -> Decision:
    return not is_closed or Invalid.of_field(
        "is_closed", _("cannot be opened, because that would publish its earlier posts")
    )


@Rule
def set_group_claim(*, is_administrator: bool) -> Decision:
    return is_administrator or Forbidden.of_field("claim", _("can be set only by administrators"))


@Rule
def delete_group(*, is_administrator: bool, has_posts: bool) -> Decision:
    if not is_administrator:
        return Forbidden(_("only administrators delete groups"))
    return not has_posts or Conflict(_("this group has posts, so archive it instead"))


@Rule
def join_group(*, is_closed: bool) -> Decision:
    return not is_closed or Forbidden(_("this group is closed; ask its leaders to add you"))


@Rule
def grow_group(*, is_archived: bool, num_members: int, limit: int) -> Decision:
    """`num_members` includes the new ones."""
    if is_archived:
        return Invalid(_("this group is archived, so nobody can join it"))
    return num_members <= limit or Invalid(
        _("a group has %(limit)s members at most") % {"limit": format_number(limit)}
    )


@Rule
def notify_group(*, is_leader: bool, is_author: bool) -> Decision:
    return (is_leader and is_author) or Forbidden(
        _("only the group's leaders do this, for their own posts")
    )
