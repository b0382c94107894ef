"""Checks who may write in a group, for the tweets and media services."""

from grpc_services import permissions
from grpc_services.clients import groups


def check_may_write(group_id: int, *, user_id: int) -> None:
    """Raises `Forbidden` unless the user is a member, and the group is not archived."""
    group = groups.find_readable(group_id, user_id=user_id)
    permissions.write_in_group.check(
        is_member=bool(group and group.role), is_archived=bool(group and group.is_archived)
    )
