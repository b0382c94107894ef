"""Publishes events: an event commits with the change that it describes, or not at all."""

from collections.abc import Sequence
from datetime import timedelta
from typing import Any

from django.db import connections
from django.utils import timezone

from common.database import transactions
from common.database.transactions import alias, on_commit, with_new_id
from common.ids import new_ids
from common.observability import tracing
from common.postgresql.statements import Increment, Row, insert_together
from messaging import wakeup
from messaging.codec import encode
from messaging.events import Event
from messaging.models import OutboxEvent

# Published events are kept this long, so that operators can check whether an event was sent.
EVENT_RETENTION = timedelta(days=2)
# The maximum number of rows per INSERT, because SQLite limits the values in a statement.
_BATCH_SIZE = 240


def publish(*events: Event, service: str) -> None:
    """Writes the events in the service's open transaction. Its commit wakes the relay."""
    using = alias(service)
    if not connections[using].in_atomic_block:
        raise RuntimeError(
            "publish needs the open transaction of the change that the event describes"
        )
    if events:
        _insert(events, using)
        on_commit(service, lambda: wakeup.wake(using))


def publish_alone(*events: Event, service: str) -> None:
    """Writes events that do not accompany a database change, such as a task's next slice."""
    if events:
        with transactions.atomic(service):
            publish(*events, service=service)


def write_and_publish(
    *rows: Row, event: Event, service: str, counted: Increment | None = None
) -> int | None:
    """Inserts the rows and their event by `insert_together`, in a transaction of its own.

    Returns the value of `insert_together`.
    """

    def write(id: int) -> int | None:
        values: dict[str, Any] = {
            "id": id,
            "routing_key": event.routing_key,
            "body": encode(event),
            "created_at": timezone.now(),
            "traceparent": tracing.traceparent(),
        }
        return insert_together(service, *rows, Row(OutboxEvent, values), counted=counted)

    result = with_new_id(write, model=OutboxEvent)
    if result is not None:
        on_commit(service, lambda: wakeup.wake(alias(service)))
    return result


def _insert(events: Sequence[Event], using: str) -> None:
    """Inserts the events in batches. If an event's new id is taken, it retries with another id."""
    traceparent = tracing.traceparent()
    connection = connections[using]
    created_at = connection.ops.adapt_datetimefield_value(timezone.now())
    table = connection.ops.quote_name(OutboxEvent._meta.db_table)
    remaining_events = list(events)
    while remaining_events:
        batch = dict(
            zip(new_ids(len(remaining_events[:_BATCH_SIZE])), remaining_events, strict=False)
        )
        rows = [
            (id, event.routing_key, encode(event), created_at, traceparent)
            for id, event in batch.items()
        ]
        with connection.cursor() as cursor:
            cursor.execute(
                f"INSERT INTO {table} (id, routing_key, body, created_at, traceparent) "  # noqa: S608 no user input
                f"VALUES {', '.join(['(%s, %s, %s, %s, %s)'] * len(rows))} "
                "ON CONFLICT (id) DO NOTHING RETURNING id",
                [value for row in rows for value in row],
            )
            inserted_ids = {id for (id,) in cursor.fetchall()}
        remaining_events = [
            event for id, event in batch.items() if id not in inserted_ids
        ] + remaining_events[len(batch) :]


def prune(using: str) -> int:
    """Deletes a batch of old published events. Returns their number."""
    old_events = OutboxEvent.objects.using(using).filter(
        published_at__lt=timezone.now() - EVENT_RETENTION
    )
    return transactions.prune(old_events, by="published_at")
