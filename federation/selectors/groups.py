"""Finds the communities that pass on the replies in a thread."""

from collections.abc import Collection

from django.db.models import Q

from federation.models import Actor, ReceivedActivity


def find_groups(root_ids: Collection[int]) -> dict[int, Actor]:
    """Returns the group that announced each thread first. Any other group may repost it later."""
    rows = ReceivedActivity.objects.filter(
        Q(type=ReceivedActivity.THREAD) | Q(type="Announce", actor__is_group=True),
        target_id__in=root_ids,
        undone_at=None,
    )
    return {row.target_id: row.actor for row in rows.select_related("actor").order_by("-id")}
