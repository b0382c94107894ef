"""Finds outbox events that are unreadable or were not sent, and rows whose event is missing.

The outbox keeps sent events for two days, so each younger row must have its event there. A deletion
can't be checked here. If its event is lost, the checks of timelines, index and counters find the
difference.
"""

from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from django.db.models import Max, QuerySet
from django.utils import timezone

from accounts.models import Follow
from accounts.services.relations.follows import user_followed
from common.database.transactions import alias, aliases, atomic
from common.ids import created_at, first_id_at
from messaging.broker import broker
from messaging.codec import Poison, decode, decode_readable
from messaging.events import EVENTS, Event, TweetCreated, TweetReposted, UserFollowed
from messaging.models import OutboxEvent
from messaging.outbox import EVENT_RETENTION, publish
from messaging.relay import relay_all
from tweets.events import tweet_created, tweet_reposted
from tweets.models import Tweet
from tweets.text.entities import load_mentions
from upkeep.auditing.checks import Check, CheckedPage, Finding, pages

PAGE_SIZE = 1000
# Older rows may have lost their event to pruning.
MAX_AGE = EVENT_RETENTION - timedelta(minutes=10)
# The ids of a row and its event are generated at most this far apart. `recheck` also searches later
# events.
_MAX_ID_GAP = timedelta(seconds=10)

_UNREADABLE = "is unreadable:"
_UNSENT = "is not sent"
_UNPUBLISHED = "was not published:"


@dataclass(frozen=True, kw_only=True)
class _Source:
    """A kind of row, and the event that its creation publishes."""

    name: str
    service: str
    event: type[Event]
    rows: Callable[[], QuerySet[Any]]
    key: tuple[str, ...] = ("id",)  # the fields that a row and its event share
    make_event: Callable[[Any], Event]

    def row_key(self, row: Any) -> Hashable:
        return tuple(getattr(row, name) for name in self.key)


_SOURCES = (
    _Source(
        name="tweet",
        service="tweets",
        event=TweetCreated,
        rows=lambda: Tweet.objects.tweets().filter(imported=False),
        make_event=lambda tweet: tweet_created(tweet, load_mentions(tweet.mentions)),
    ),
    _Source(
        name="repost",
        service="tweets",
        event=TweetReposted,
        # Reposts of deleted tweets are skipped, because they are about to be deleted, too.
        rows=lambda: (
            Tweet.objects.reposts()
            .filter(repost_of__user_id__isnull=False)
            .select_related("repost_of")
        ),
        make_event=lambda repost: tweet_reposted(
            id=repost.id,
            user_id=repost.user_id,
            tweet_id=repost.repost_of_id,
            author_id=repost.repost_of.user_id,
        ),
    ),
    _Source(
        name="follow",
        service="accounts",
        event=UserFollowed,
        rows=Follow.objects.all,
        key=("follower_id", "following_id"),
        make_event=user_followed,
    ),
)


def count() -> int:
    return sum(source.rows().filter(id__gt=_oldest_id()).count() for source in _SOURCES)


def find() -> Iterator[CheckedPage]:
    for using in aliases():
        for events in pages(_select_known_events(using), PAGE_SIZE):
            yield CheckedPage(0, list(_find_unreadable(events)))
        for events in pages(OutboxEvent.objects.using(using).pending(), PAGE_SIZE):
            yield CheckedPage(0, [_unsent_finding(event) for event in events])
    for source in _SOURCES:
        for rows in pages(source.rows(), PAGE_SIZE, after_id=_oldest_id()):
            until_id = first_id_at(created_at(rows[-1].id) + _MAX_ID_GAP)
            published_keys = set(_iter_published(source, rows[0].id, until_id))
            unpublished_rows = [row for row in rows if source.row_key(row) not in published_keys]
            yield CheckedPage(
                len(rows), [_unpublished_finding(source, row) for row in unpublished_rows]
            )


def recheck(findings: Sequence[Finding]) -> list[Finding]:
    unsent_ids = [finding.id for finding in findings if finding.problem == _UNSENT]
    current_findings = [
        _unsent_finding(event)
        for using in aliases()
        for event in OutboxEvent.objects.using(using).pending().filter(id__in=unsent_ids)
    ]
    for events in _select_unreadable(findings):
        current_findings += _find_unreadable(events)
    for source in _SOURCES:
        current_findings += [
            _unpublished_finding(source, row) for row in _find_unpublished(source, findings)
        ]
    return current_findings


def repair(findings: Sequence[Finding]) -> None:
    """Deletes the unreadable events, writes the missing ones, and relays all pending events.

    Duplicates are safe, because handlers are idempotent.
    """
    for events in _select_unreadable(findings):
        events.filter(id__in=[finding.id for finding in _find_unreadable(events)]).delete()
    for source in _SOURCES:
        rows = _find_unpublished(source, findings)
        if rows:
            with atomic(source.service):
                publish(*map(source.make_event, rows), service=source.service)
    relay_all(broker())


def is_unreadable(finding: Finding) -> bool:
    return finding.problem == _UNREADABLE


def _select_known_events(using: str) -> QuerySet[OutboxEvent]:
    """Leaves out the types that only an earlier release has published."""
    events = OutboxEvent.objects.using(using).filter(routing_key__in=EVENTS)
    return events.only("id", "routing_key", "body")


def _select_unreadable(findings: Sequence[Finding]) -> list[QuerySet[OutboxEvent]]:
    ids = [finding.id for finding in findings if is_unreadable(finding)]
    return [_select_known_events(using).filter(id__in=ids) for using in aliases()]


def _find_unreadable(events: Iterable[OutboxEvent]) -> Iterator[Finding]:
    for event in events:
        try:
            decode(event.routing_key, event.body)
        except Poison as error:
            yield Finding(
                f"{event.routing_key} {event.id}", _UNREADABLE, event.id, detail=str(error)
            )


def _find_unpublished(source: _Source, findings: Sequence[Finding]) -> list[Any]:
    """Returns the findings' rows that still exist and have no event, not even a late event."""
    ids = [
        finding.id
        for finding in findings
        if finding.problem == _UNPUBLISHED and finding.subject.startswith(f"{source.name} ")
    ]
    if not ids:
        return []
    rows = {source.row_key(row): row for row in source.rows().filter(id__in=ids).order_by("id")}
    newest_id = (
        OutboxEvent.objects.using(alias(source.service)).aggregate(Max("id"))["id__max"] or 0
    )
    for key in _iter_published(source, min(ids), newest_id):
        rows.pop(key, None)
    return list(rows.values())


def _iter_published(source: _Source, row_id: int, until_id: int) -> Iterator[Hashable]:
    """Yields the keys of the events from shortly before the row to the event `until_id`."""
    # The clocks of several machines may differ a little.
    since_id = first_id_at(created_at(row_id) - _MAX_ID_GAP)
    events = OutboxEvent.objects.using(alias(source.service)).filter(
        routing_key=source.event.routing_key, id__range=(since_id, until_id)
    )
    for page in pages(events.only("id", "body"), PAGE_SIZE):
        for event in decode_readable((source.event.routing_key, row.body) for row in page):
            yield source.row_key(event)


def _oldest_id() -> int:
    return first_id_at(timezone.now() - MAX_AGE)


def _unsent_finding(event: OutboxEvent) -> Finding:
    detail = f"since {event.created_at:%Y-%m-%d %H:%M:%S} UTC"
    return Finding(f"{event.routing_key} {event.id}", _UNSENT, event.id, detail=detail)


def _unpublished_finding(source: _Source, row: Any) -> Finding:
    detail = f"no {source.event.routing_key} in the outbox"
    return Finding(f"{source.name} {row.id}", _UNPUBLISHED, row.id, detail=detail)


CHECK = Check(
    name="outbox",
    unit="rows",
    count=count,
    find=find,
    recheck=recheck,
    repair=repair,
    waits_for=lambda _: [],
)
