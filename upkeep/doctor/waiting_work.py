"""Checks a database for work that stands still: in the outbox, the queues and the recount.

Each query of the outbox and the queues uses an index, and reads a bounded number of rows.
"""

import re
from collections.abc import Iterator
from datetime import datetime
from typing import Any

from django.conf import settings
from django.db.models import QuerySet
from django.utils import timezone

from common import ids
from common.database.transactions import alias
from messaging.broker import dead_queue
from messaging.models import OutboxEvent, QueuedMessage, RefusedMessage
from messaging.worker import workers
from tweets.models import Recount
from upkeep.doctor.findings import Finding, check_dead_letters
from upkeep.doctor.remedies import fit_to_processes

MAX_OUTBOX_SECONDS = 60.0  # the relay publishes an event within milliseconds
MAX_QUEUE_SECONDS = 300.0  # a worker may be busy with an import's messages for minutes
_MAX_COUNT = 1000


def check_waiting_work(using: str) -> Iterator[Finding]:
    component = f"{using} database"
    yield _check_outbox(component, using)
    yield from _check_refused_messages(component, using)
    if using == alias("tweets"):
        yield from _check_recount(component)
    if not settings.RABBITMQ_URL and using == alias("messaging"):
        yield from _check_embedded_queues(component, using)


def _check_outbox(component: str, using: str) -> Finding:
    pending_events = OutboxEvent.objects.using(using).pending()
    oldest_time: datetime | None = pending_events.values_list("created_at", flat=True).first()
    if oldest_time is None:
        return Finding(component, "outbox empty")
    age = (timezone.now() - oldest_time).total_seconds()
    text = f"{_format_count(pending_events)} events in the outbox, the oldest {age:.0f} s old"
    remedy = fit_to_processes("start run_outbox_relay")
    return Finding(component, text, remedy if age > MAX_OUTBOX_SECONDS else "")


def _check_refused_messages(component: str, using: str) -> Iterator[Finding]:
    for name, worker in workers().items():
        messages = RefusedMessage.objects.using(using).filter(queue=worker.queue)
        if messages.exists():
            count = _format_count(messages)
            text = f"{count} messages wait until the full queue {worker.queue} has room"
            remedy = fit_to_processes(f"start more run_{name.partition('.')[0]}_worker")
            yield Finding(component, text, remedy)


def _check_recount(component: str) -> Iterator[Finding]:
    if recount := Recount.objects.first():
        number = 2 if recount.is_second_pass else 1
        text = f"pass {number} of 2 of the recount of users' tweets is unfinished"
        if (timezone.now() - recount.due_at).total_seconds() > MAX_OUTBOX_SECONDS:
            remedy = fit_to_processes("start run_outbox_relay")
            yield Finding(component, text, remedy, is_warning=True)
        else:
            yield Finding(component, text)


def _check_embedded_queues(component: str, using: str) -> Iterator[Finding]:
    are_empty = True
    for name, worker in workers().items():
        messages = QueuedMessage.objects.using(using).filter(queue=worker.queue).order_by("id")
        if oldest := messages.values_list("message_id", "sent_back_at").first():
            are_empty = False
            remedy = fit_to_processes(f"start run_{name.partition('.')[0]}_worker")
            yield _describe_queue(
                worker.queue, _format_count(messages), _find_start(*oldest), remedy
            )
        dead_letters = QueuedMessage.objects.using(using).filter(queue=dead_queue(worker.queue))
        yield from check_dead_letters(worker, dead_letters[:_MAX_COUNT].count())
    if are_empty:
        yield Finding(component, "queues empty")


def _find_start(message_id: str, sent_back_at: datetime | None) -> datetime | None:
    """Returns the time at which a message began to wait. Its id has the time of its event."""
    if sent_back_at:
        return sent_back_at
    return ids.created_at(int(message_id)) if re.fullmatch(ids.ID_PATTERN, message_id) else None


def _describe_queue(queue: str, count: str, waits_since: datetime | None, remedy: str) -> Finding:
    if waits_since is None:
        return Finding(queue, f"{count} messages")
    age = max(0.0, (timezone.now() - waits_since).total_seconds())
    text = f"{count} messages, the oldest {age:.0f} s old"
    return Finding(queue, text, remedy if age > MAX_QUEUE_SECONDS else "")


def _format_count(rows: QuerySet[Any]) -> str:
    count = rows[: _MAX_COUNT + 1].count()
    return f"over {_MAX_COUNT}" if count > _MAX_COUNT else str(count)
