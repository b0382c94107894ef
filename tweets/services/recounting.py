"""Recounts `num_tweets` of all users after an upgrade from a version that counted direct messages.

The backfill schedules it, and the relay calls `recount_tweets`. The first pass starts at once. The
second one follows a day later, when no old worker is left that counts messages.

A counter lags behind the rows while events wait for the worker. So the recount first counts the
outbox's events itself, with the worker's idempotency keys, and only then compares.
"""

import time
from collections.abc import Iterable, Sequence

from django.db.models import QuerySet
from django.utils import timezone

from common.db import alias
from common.drift import Drift
from common.ids import first_id_at
from grpc_services.clients import accounts, tweet_counts
from messaging import periodic
from messaging.codec import decode
from messaging.events import TweetCreated, TweetDeleted, TweetImported
from messaging.models import OutboxEvent
from tweets import selectors
from tweets.counting import Counted, increments_of
from tweets.models import Recount
from tweets.services.backfill import CLAIM, SECONDS, UPGRADE, VISIBLE

USERS = 100  # of one step
EVENTS = 1000  # of one step

_ROUTING_KEYS = [event.routing_key for event in (TweetCreated, TweetDeleted, TweetImported)]


@periodic.when(lambda now: Recount.objects.filter(due_at__lte=now))
def recount_tweets() -> None:
    """Takes some steps, unless another process does. A crash repeats one step.

    The function's name is public: it labels this loop in the relay's metrics and alerts.
    """
    now = timezone.now()
    due, claim = Recount.objects.filter(due_at__lte=now), now + CLAIM
    if not (due.exists() and due.update(due_at=claim)):
        return
    ours = Recount.objects.filter(due_at=claim)
    ends_at = time.monotonic() + SECONDS
    try:
        while progress := ours.first():
            _step(progress, ours)
            if time.monotonic() > ends_at:
                break
    finally:
        ours.update(due_at=now)


def _step(progress: Recount, ours: QuerySet[Recount]) -> None:
    outbox = OutboxEvent.objects.using(alias("tweets")).filter(id__gt=progress.event_id)
    # A younger event may still commit with a lower id than one that is visible.
    settled = outbox.filter(id__lt=first_id_at(timezone.now() - VISIBLE))
    if events := list(settled.order_by("id")[:EVENTS]):
        accounts.increment_tweets(increments_of(_decode(events)))
        ours.update(event_id=events[-1].id)
    if len(events) == EVENTS:
        return

    recent = outbox.filter(id__gt=events[-1].id if events else 0, routing_key__in=_ROUTING_KEYS)
    user_id = _recount_page(progress.user_id, recent)
    if user_id is not None:
        ours.update(user_id=user_id)
    elif progress.is_second_pass:
        ours.delete()
    else:
        ours.update(is_second_pass=True, user_id=0, due_at=timezone.now() + UPGRADE)


def _recount_page(after_id: int, recent: QuerySet[OutboxEvent]) -> int | None:
    """Returns the id up to which the users are recounted, or None if no user follows `after_id`.

    `recent` selects the events that accounts may not have counted. An event commits with its row.
    So a user without a new event between the two reads of `recent` has no event in flight.
    """
    user_ids = tweet_counts.list_stored(after_id=after_id, limit=USERS).keys()
    before = [event for event in _decode(recent.all()) if event.user_id in user_ids]
    accounts.increment_tweets(increments_of(before))
    stored = tweet_counts.list_stored(after_id=after_id, limit=USERS)
    if not stored:
        return None
    counted = selectors.count_tweets(stored.keys())
    busy = {one.user_id for one in increments_of({*_decode(recent.all())} - {*before})}

    drift = [
        Drift(owner="user", id=id, counter="num_tweets", stored=number, counted=counted.get(id, 0))
        for id, number in stored.items()
        if id not in busy and number != counted.get(id, 0)
    ]
    # The next step begins with the first user who posted or deleted meanwhile.
    again = (busy & stored.keys()) | tweet_counts.correct(drift)
    return min(again) - 1 if again else max(stored)


def _decode(rows: Iterable[OutboxEvent]) -> Sequence[Counted]:
    counting = (row for row in rows if row.routing_key in _ROUTING_KEYS)
    events = (decode(row.routing_key, row.body.encode()) for row in counting)
    return [event for event in events if isinstance(event, Counted)]
