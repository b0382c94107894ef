"""Finds the communities that pass on the replies in a thread."""

from collections.abc import Collection

from django.db.models import Exists, OuterRef, Q

from federation.models import Actor, ReceivedActivity, SentFollow


def find_groups(root_ids: Collection[int]) -> dict[int, Actor]:
    """Returns the followed group that announced each thread first. Others may repost it later."""
    is_followed = Exists(SentFollow.objects.filter(actor=OuterRef("actor")))
    is_announced = Q(is_followed, type="Announce", is_restricted=False, actor__is_group=True)
    rows = ReceivedActivity.objects.filter(
        Q(type=ReceivedActivity.THREAD) | is_announced,
        target_id__in=root_ids,
        undone_at=None,
    )
    return {row.target_id: row.actor for row in rows.select_related("actor").order_by("-id")}
