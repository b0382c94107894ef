"""Publishes the actions of the services' own admin pages, for moderation's log."""

from collections import defaultdict
from collections.abc import Iterable

from django.utils import timezone

from common.ids import new_id
from messaging.events import StaffActed
from messaging.outbox import publish


def publish_removals(
    kind: str, removed: Iterable[tuple[int, int]], *, moderator: str, service: str
) -> None:
    """One event for each owner. `removed` has the ids of tweets or pictures with their owners'."""
    by_owner = defaultdict(list)
    for id, user_id in removed:
        by_owner[user_id].append(id)
    events = [
        StaffActed(
            id=new_id(),
            user_id=user_id,
            moderator=moderator,
            kind=kind,
            subject_ids=tuple(ids),
            at=timezone.now(),
        )
        for user_id, ids in by_owner.items()
    ]
    publish(*events, service=service)
