"""Removes deleted entries from timelines.

Reads already hide deleted entries, so removing them only frees their positions and is not urgent.
All but an author's first followers are therefore handled on the queue `feed_bulk`, where they do
not delay new tweets. There, all deleted entries of one author are removed in a single pass over the
followers.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import batched
from typing import TypeGuard

from django.utils import timezone

from common.http.pagination import Page
from feed.fanout import recipients
from feed.repair import expected
from feed.storage import reads, writes
from feed.storage.writes import Delivery
from grpc_services.clients import accounts, tag_follows
from grpc_services.clients.accounts import MAX_TAGS
from grpc_services.clients.tweets import MAX_ENTRIES, MENTIONED
from messaging.events import EntryRemovalSliced, TweetDeleted, TweetUnreposted
from messaging.outbox import publish_alone

# The number of an author's followers that are handled immediately, and in each later slice.
FIRST_FOLLOWERS = 200
SLICE_FOLLOWERS = 2000
# A call of the script with this many entries blocks Redis for less than a millisecond.
_ENTRIES_PER_CALL = 200


def remove_entries(events: Sequence[TweetDeleted] | Sequence[TweetUnreposted]) -> None:
    """Removes deleted entries for the first followers, and publishes slices for the rest.

    It skips deleted accounts, because `user.followers_removed` drops their followers' timelines.
    """
    deleted_user_ids = accounts.find_deleted({event.user_id for event in events})
    by_author = defaultdict(list)
    deliveries = list(recipients.deliveries_to_groups(events))
    for event in events:
        if _is_message(event):
            deliveries.append(Delivery(None, [event.id], [event.user_id, *event.mentioned_ids]))
        elif recipients.is_for_followers(event) and event.user_id not in deleted_user_ids:
            by_author[event.user_id].append(event.id)

    next_slices = list(
        _for_tag_followers(event for event in events if isinstance(event, TweetDeleted))
    )
    for author_id, page in _first_followers(by_author):
        deliveries.append(Delivery(author_id, by_author[author_id], [author_id, *page.items]))
        if page.next is not None:
            next_slices.append(
                _slice(by_author[author_id], author_id=author_id, after_id=page.next)
            )
    writes.remove(deliveries)
    publish_alone(*next_slices, service="feed")  # this comes last, so a retry cannot duplicate it


def _is_message(event: TweetDeleted | TweetUnreposted) -> TypeGuard[TweetDeleted]:
    return isinstance(event, TweetDeleted) and event.visibility == MENTIONED


def _first_followers(author_ids: Collection[int]) -> Iterator[tuple[int, Page[int]]]:
    return accounts.iter_first_follower_ids(list(author_ids), limit=FIRST_FOLLOWERS)


def _for_tag_followers(events: Iterable[TweetDeleted]) -> Iterator[EntryRemovalSliced]:
    """Lets many hashtags share a slice, because removing an entry that a list lacks is harmless."""
    tags_by_id = recipients.keep_followed({event.id: event.tags for event in events})
    for tags in batched(sorted(set().union(*tags_by_id.values())), MAX_TAGS):
        yield _slice((id for id in tags_by_id if tags_by_id[id].intersection(tags)), tags=tags)


def _slice(
    entry_ids: Iterable[int],
    *,
    author_id: int | None = None,
    tags: tuple[str, ...] = (),
    after_id: int | None = None,
) -> EntryRemovalSliced:
    return EntryRemovalSliced(
        ids=tuple(entry_ids), author_id=author_id, tags=tags, after_id=after_id, at=timezone.now()
    )


def remove_slices(events: Sequence[EntryRemovalSliced]) -> None:
    """Removes entries for one slice of followers, and publishes the next slice."""
    by_followers = defaultdict(list)
    for event in events:
        by_followers[event.author_id, event.tags, event.after_id].append(event)
    next_slices = []
    for group in by_followers.values():
        entry_ids = _may_be_listed({id for event in group for id in event.ids}, group[0].author_id)
        if not entry_ids:
            continue
        page = _followers(group[0])
        user_ids = reads.materialised(page.items)
        for ids in batched(entry_ids, _ENTRIES_PER_CALL):
            writes.remove([Delivery(None, ids, user_ids)])
            if page.next is not None:
                next_slices.append(replace(group[0], ids=tuple(ids), after_id=page.next))
    publish_alone(*next_slices, service="feed")


def _may_be_listed(entry_ids: Collection[int], author_id: int | None) -> list[int]:
    """Omits the entries that the author's own newer entries have pushed out of every timeline."""
    newest_ids = expected.entries_of(author_id) if author_id else []
    return sorted(id for id in entry_ids if len(newest_ids) < MAX_ENTRIES or id > newest_ids[-1])


def _followers(event: EntryRemovalSliced) -> Page[int]:
    after_id = event.after_id or 0
    if event.author_id is None:
        return tag_follows.get_tag_follower_ids(
            event.tags, after_id=after_id, limit=SLICE_FOLLOWERS
        )
    return accounts.get_follower_ids(
        user_id=event.author_id, after_id=after_id, limit=SLICE_FOLLOWERS
    )
