"""Publishes the actions of the services' own admin pages, for the moderation log."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from django.utils import timezone

from common.ids import new_id
from messaging.events import StaffActed
from messaging.outbox import publish

# An event's size is limited, so it contains only the first few texts, and truncates them.
_MAX_TEXTS, _MAX_TEXT_LENGTH = 20, 300
_MAX_MEDIA_IDS = 1000  # further items go into another event


class RemovedItem(NamedTuple):
    """A tweet, its link preview, or an upload."""

    id: int
    user_id: int
    text: str = ""
    media_ids: Sequence[int] = ()
    link_keys: Sequence[str] = ()


def publish_removals(
    kind: str, removed_items: Iterable[RemovedItem], *, moderator: str, service: str
) -> None:
    """Publishes one event for each owner, or several if their items have very many uploads."""
    by_owner = defaultdict(list)
    for subject in removed_items:
        by_owner[subject.user_id].append(subject)
    events = [
        StaffActed(
            id=new_id(),
            user_id=user_id,
            moderator=moderator,
            kind=kind,
            subject_ids=tuple(subject.id for subject in subjects),
            texts=tuple(subject.text[:_MAX_TEXT_LENGTH] for subject in subjects[:_MAX_TEXTS]),
            media_ids=tuple(id for subject in subjects for id in subject.media_ids),
            link_keys=tuple(key for subject in subjects for key in subject.link_keys),
            at=timezone.now(),
        )
        for user_id, owned_items in by_owner.items()
        for subjects in _split(owned_items)
    ]
    publish(*events, service=service)


def _split(items: Iterable[RemovedItem]) -> Iterator[list[RemovedItem]]:
    batch: list[RemovedItem] = []
    num_media = 0
    for item in items:
        if num_media + len(item.media_ids) > _MAX_MEDIA_IDS:
            yield batch
            batch, num_media = [], 0
        batch.append(item)
        num_media += len(item.media_ids)
    yield batch
