"""Compares timelines in Redis with the database."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import timedelta

from django.conf import settings

from common.ids import MAX_ID, created_at
from feed.fanout.deliver import FRESH_SLICE_SECONDS
from feed.repair.expected import Sources, newest_entries, sources_of
from feed.storage import reads
from feed.storage.redis_lists import SLACK
from grpc_services.clients import accounts, tweets

# Fan-out leaves entries out of order only if they are less than this apart.
ORDER_TOLERANCE = timedelta(seconds=2 * FRESH_SLICE_SECONDS)


@dataclass(frozen=True, slots=True)
class Difference:
    missing: Sequence[int] = ()
    surplus: Sequence[int] = ()
    out_of_order: Sequence[int] = ()

    def __bool__(self) -> bool:
        return bool(self.missing or self.surplus or self.out_of_order)

    def __str__(self) -> str:
        entries_by_problem = {
            "missing": self.missing,
            "too many": self.surplus,
            "out of order": self.out_of_order,
        }
        return ", ".join(f"{len(entries)} {name}" for name, entries in entries_by_problem.items())


def compare(viewer_id: int) -> Difference:
    """Compares a user's timeline with the database. A missing timeline is treated as correct.

    It ignores differences that readers don't see: deleted entries, entries of suspended authors,
    and the order of entries less than two minutes apart.
    """
    timeline = reads.peek(viewer_id)
    if timeline is None:
        return Difference()
    sources = sources_of(viewer_id)
    # A list may hold further entries until it is trimmed, but it does not have to.
    allowed_ids = newest_entries(sources, limit=settings.FEED_SHOWN + SLACK)
    expected_ids = allowed_ids[: settings.FEED_SHOWN]
    if not timeline.is_complete:  # below its floor, readers continue in the database
        floor = min(timeline.ids, default=MAX_ID)
        expected_ids = [id for id in expected_ids if id >= floor]
    return Difference(
        missing=sorted(set(expected_ids).difference(timeline.ids), reverse=True),
        surplus=_from_elsewhere(set(timeline.ids) - set(allowed_ids), sources),
        out_of_order=_out_of_order(timeline.ids),
    )


def _from_elsewhere(entries: Collection[int], sources: Sources) -> list[int]:
    """Returns the existing entries of other groups, or by other visible authors, newest first."""
    authors, surplus_ids = {}, []
    for tweet in tweets.get_tweets(list(entries)):
        if tweet.group_id is None:
            authors[tweet.entry_id] = tweet.reposted_by_id or tweet.user_id
        elif tweet.group_id not in sources.group_ids:
            surplus_ids.append(tweet.id)
    other_authors = accounts.get_users(set(authors.values()).difference(sources.author_ids))
    surplus_ids += (entry for entry, author in authors.items() if author in other_authors)
    return sorted(surplus_ids, reverse=True)


def _out_of_order(entries: Sequence[int]) -> list[int]:
    """Returns the entries that precede an entry that is newer by over `ORDER_TOLERANCE`."""
    newest_below = 0
    misplaced_entries = []
    for entry in reversed(entries):
        if newest_below and created_at(newest_below) - created_at(entry) > ORDER_TOLERANCE:
            misplaced_entries.append(entry)
        newest_below = max(newest_below, entry)
    return misplaced_entries
