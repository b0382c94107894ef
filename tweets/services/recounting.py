"""Recounts `num_tweets` of all users after an upgrade from a version that counted direct messages.

The backfill schedules it, and the relay calls `recount_tweets`. The first pass starts at once. The
second pass follows a day later, because the first pass cannot see an event that still waited in a
queue after the outbox had pruned it.

A counter lags behind the rows while events wait for the worker. So the recount first applies the
outbox's events to the counters, with the worker's idempotency keys so that none is applied twice.
It then compares each counter with the user's tweets.
"""

import time
from collections.abc import Iterable, Sequence
from datetime import timedelta

from django.db.models import QuerySet
from django.utils import timezone

from common.database.transactions import alias
from common.drift import Drift
from common.ids import first_id_at
from grpc_services.clients import tweet_counts
from messaging import periodic
from messaging.codec import decode_readable
from messaging.events import TweetCreated, TweetDeleted, TweetImported
from messaging.models import OutboxEvent
from tweets import selectors
from tweets.counting import CountedEvent, increments_of
from tweets.models import Recount
from tweets.services.backfill import LEASE_DURATION, STEP_SECONDS

USERS_PER_STEP = 100
EVENTS_PER_STEP = 1000
SECOND_PASS_DELAY = timedelta(days=1)
# An event's row commits at most this long after the time in its id.
COMMIT_DELAY = timedelta(seconds=30)

_ROUTING_KEYS = [event.routing_key for event in (TweetCreated, TweetDeleted, TweetImported)]


@periodic.when(lambda now: Recount.objects.filter(due_at__lte=now).order_by("due_at"))
def recount_tweets() -> None:
    """Runs a few steps, unless another process has the lease. A crash repeats one step.

    The function's name is public: it labels this loop in the relay's metrics and alerts.
    """
    now = timezone.now()
    due_rows, lease_until = Recount.objects.filter(due_at__lte=now), now + LEASE_DURATION
    if not (due_rows.exists() and due_rows.update(due_at=lease_until)):
        return
    leased_rows = Recount.objects.filter(due_at=lease_until)
    ends_at = time.monotonic() + STEP_SECONDS
    try:
        while progress := leased_rows.first():
            _step(progress, leased_rows)
            if time.monotonic() > ends_at:
                break
    finally:
        leased_rows.update(due_at=now)


def _step(progress: Recount, leased_rows: QuerySet[Recount]) -> None:
    outbox = OutboxEvent.objects.using(alias("tweets")).filter(id__gt=progress.event_id)
    # Very recent events are skipped, because an event with a lower id may not have committed yet.
    committed_events = outbox.filter(id__lt=first_id_at(timezone.now() - COMMIT_DELAY))
    if events := list(committed_events.order_by("id")[:EVENTS_PER_STEP]):
        tweet_counts.increment_tweets(increments_of(_decode(events)))
        leased_rows.update(event_id=events[-1].id)
    if len(events) == EVENTS_PER_STEP:
        return

    recent_events = outbox.filter(
        id__gt=events[-1].id if events else 0, routing_key__in=_ROUTING_KEYS
    )
    user_id = _recount_page(progress.user_id, recent_events)
    if user_id is not None:
        leased_rows.update(user_id=user_id)
    elif progress.is_second_pass:
        leased_rows.delete()
    else:
        leased_rows.update(
            is_second_pass=True, user_id=0, due_at=timezone.now() + SECOND_PASS_DELAY
        )


def _recount_page(after_id: int, recent_events: QuerySet[OutboxEvent]) -> int | None:
    """Recounts a page of users, and returns the id up to which all users are done.

    Returns None if no user has an id above `after_id`.

    `recent_events` selects the events that the accounts service may not have applied yet. An event
    commits in the same transaction as the change to its tweet. So if a user does not get a new
    event between the two reads of `recent_events`, that user's counter can safely be compared.
    """
    user_ids = tweet_counts.list_stored(after_id=after_id, limit=USERS_PER_STEP).keys()
    earlier_events = [event for event in _decode(recent_events.all()) if event.user_id in user_ids]
    tweet_counts.increment_tweets(increments_of(earlier_events))
    stored_counts = tweet_counts.list_stored(after_id=after_id, limit=USERS_PER_STEP)
    if not stored_counts:
        return None
    actual_counts = selectors.count_tweets(stored_counts.keys())
    busy_ids = {
        increment.user_id
        for increment in increments_of({*_decode(recent_events.all())} - {*earlier_events})
    }

    drift = [
        Drift(
            owner="user",
            id=id,
            counter="num_tweets",
            stored=number,
            counted=actual_counts.get(id, 0),
        )
        for id, number in stored_counts.items()
        if id not in busy_ids and number != actual_counts.get(id, 0)
    ]
    # The next step begins with the first user who posted or deleted meanwhile.
    retry_ids = (busy_ids & stored_counts.keys()) | tweet_counts.correct(drift)
    return min(retry_ids) - 1 if retry_ids else max(stored_counts)


def _decode(rows: Iterable[OutboxEvent]) -> Sequence[CountedEvent]:
    relevant_rows = (row for row in rows if row.routing_key in _ROUTING_KEYS)
    events = decode_readable((row.routing_key, row.body) for row in relevant_rows)
    return [event for event in events if isinstance(event, CountedEvent)]
