"""Loads the groups that viewers may read. Nothing here is cached.

No call is made unless there is a group. A call raises `Unavailable` while accounts is down.
"""

from collections.abc import Iterable

from grpc_services.clients import groups
from grpc_services.clients.groups import Group, Reader


def load_groups(group_ids: Iterable[int | None], *, viewer_id: int | None) -> dict[int, Group]:
    """Returns the groups that the viewer may read, by id. An anonymous viewer reads none."""
    if viewer_id is None:
        return {}
    return load_for_readers((viewer_id, id) for id in group_ids).get(viewer_id, {})


def load_for_readers(pairs: Iterable[tuple[int, int | None]]) -> dict[int, dict[int, Group]]:
    """Works like `load_groups` for (viewer, group) pairs. Returns the groups by viewer and id."""
    groups_by_viewer: dict[int, dict[int, Group]] = {}
    if readers := {Reader(viewer_id, group_id) for viewer_id, group_id in pairs if group_id}:
        for reader, group in groups.get_readable_groups(readers).items():
            groups_by_viewer.setdefault(reader.user_id, {})[group.id] = group
    return groups_by_viewer
