"""Decides the group of a new tweet or draft. A thread lies wholly in one group, or in none."""

from django.utils.translation import gettext as _

from common.errors import Invalid
from grpc_services.clients.tweets import Tweet


def choose_group(
    group_id: int | None, *, parent: Tweet | None, has_visibility: bool, has_recipients: bool
) -> int | None:
    """Returns the parent's group, or else the requested one. It does not check the membership.

    Raises `Invalid` if the request names another audience too.
    """
    if parent and group_id not in (None, parent.group_id):
        raise Invalid.of_field("group_id", _("must be that of the answered tweet"))
    group_id = parent.group_id if parent else group_id
    if group_id and (has_recipients or has_visibility):
        name = "recipient_ids" if has_recipients else "visibility"
        raise Invalid.of_field(name, _("cannot be chosen for a tweet in a group"))
    return group_id
