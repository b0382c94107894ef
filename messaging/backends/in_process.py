"""The embedded broker. Its queues are in a database table, so messages survive a restart.

It publishes in the relay's transaction, so an event moves from the outbox to the queues atomically.
The relay and the consumers are threads of one process, which wake each other. A consumer that
keeps up also gets its messages in memory, so it queries the database only to delete them.
"""

import threading
from collections import defaultdict
from collections.abc import Iterable, Sequence
from functools import partial
from typing import Any

import orjson
from django.db import close_old_connections, connections
from django.db.models import QuerySet
from django.utils import timezone

from common import embedded_backends
from common.database.queries import fetch
from common.database.single_rows import execute_prepared
from common.database.transactions import alias, execute, on_commit
from messaging import texts, wakeup
from messaging.broker import Message, dead_queue
from messaging.loops import Loop
from messaging.models import QueuedMessage
from messaging.watcher import watching
from messaging.watches import TICK_SECONDS, Watch
from messaging.worker import Delivery, Worker, workers

# Moves pending events from the outbox into the queues. `bindings` maps each queue to its routing
# keys, as JSON. Each result row has the total number of events and one queued message. If no
# message was queued, there is one row with nulls.
_MOVE_SQL = """
WITH event AS (
    UPDATE messaging_outboxevent SET published_at = now() WHERE id = ANY(ARRAY(
        SELECT id FROM messaging_outboxevent WHERE published_at IS NULL
        ORDER BY id LIMIT %(limit)s FOR UPDATE SKIP LOCKED
    ))
    RETURNING id, routing_key, body, traceparent
), message AS (
    INSERT INTO messaging_queuedmessage (queue, message_id, routing_key, body, traceparent)
    SELECT queue.key, id, routing_key, convert_to(body, 'UTF8'), traceparent
    FROM event JOIN jsonb_each(%(bindings)s::jsonb) queue ON queue.value ? routing_key
    ORDER BY id
    RETURNING queue, id, message_id, routing_key, body, traceparent
)
SELECT * FROM (SELECT count(*) FROM event) moved LEFT JOIN message ON true ORDER BY id
"""
# The statistics usually say that the table is empty, and PostgreSQL would then sort a whole backlog
# for each batch. `common.database.index_order` explains the range and the subquery.
_READ_SQL = """
SELECT id, message_id, routing_key, body, traceparent FROM messaging_queuedmessage
WHERE queue BETWEEN %s AND %s ORDER BY queue, id LIMIT (SELECT %s)
"""
_DELETE_SQL = "DELETE FROM messaging_queuedmessage WHERE id IN ({rows})"
# With this suffix, the commit does not wait for the disk. If a crash loses the deletion, the
# messages are handled again.
_WITHOUT_FLUSH_SQL = " RETURNING set_config('synchronous_commit', 'off', true)"


class _Arrivals:
    """Wakes the consumer of a queue, and hands it the messages of at most one commit in memory."""

    def __init__(self) -> None:
        self._changed = threading.Condition()
        self._is_woken = False
        self._deliveries: Sequence[Delivery] = ()

    def announce(self, deliveries: Sequence[Delivery] = ()) -> None:
        with self._changed:
            self._deliveries = () if self._is_woken else deliveries
            self._is_woken = True
            self._changed.notify_all()

    def take(self, stop: threading.Event) -> Sequence[Delivery]:
        """Waits for new messages. Returns them all, or none if the caller must read the table."""
        with self._changed:
            # Another consumer of the queue may have taken the wake-up that follows `stop`.
            self._changed.wait_for(lambda: self._is_woken or stop.is_set())
            self._is_woken = False
            deliveries, self._deliveries = self._deliveries, ()
        return deliveries


class InProcessBroker:
    def __init__(self) -> None:
        embedded_backends.register("broker", self)
        self._arrivals: dict[str, _Arrivals] = {}
        self._has_consumers = False

    def declare(self, workers: Sequence[Worker]) -> None:
        pass

    def publish(self, messages: Sequence[Message]) -> list[Message]:
        queued_messages = QueuedMessage.objects.bulk_create(
            QueuedMessage(
                queue=worker.queue,
                message_id=message.message_id,
                routing_key=message.routing_key,
                body=message.body,
                traceparent=message.traceparent,
            )
            for message in messages
            for worker in workers().values()
            if message.routing_key in worker.handlers and message.queue in (None, worker.queue)
        )
        rows = [
            (m.queue, m.id, m.message_id, m.routing_key, m.body, m.traceparent)
            for m in queued_messages
        ]
        on_commit("messaging", partial(self._announce, rows))
        return []

    def can_move_from(self, using: str) -> bool:
        """Returns whether `move_pending` works for the outbox of this database."""
        return using == alias("messaging") and _is_postgresql()

    def move_pending(self, limit: int) -> int:
        """Does the work of `messaging.relay.relay_batch` by one statement."""
        bindings = {worker.queue: list(worker.handlers) for worker in workers().values()}
        rows = fetch("messaging", _MOVE_SQL, limit=limit, bindings=orjson.dumps(bindings).decode())
        on_commit("messaging", partial(self._announce, [row[1:] for row in rows if row[1]]))
        texts.erase_deleted(alias("messaging"), (row[4:6] for row in rows))
        return int(rows[0][0])

    def run_once(self, worker: Worker) -> int:
        deliveries = _read_batch(worker)
        _handle(worker, deliveries)
        return len(deliveries)

    def consume(self, worker: Worker, stop: threading.Event) -> None:
        self._has_consumers = True
        # The watch notices messages that other processes add, such as requeued dead letters.
        watch = Watch(self._queue(worker.queue).order_by("id"))
        announce = self._arrivals_in(worker.queue).announce
        with watching(watch, announce, stop, tick_seconds=TICK_SECONDS):
            self._consume(worker, stop)

    def _consume(self, worker: Worker, stop: threading.Event) -> None:
        loop = Loop(worker.queue, stop.wait)
        arrivals = self._arrivals_in(worker.queue)
        arrivals.announce()
        newest_tag = 0
        while True:
            deliveries = arrivals.take(stop)[: worker.batch]
            if stop.is_set():
                return
            with loop.attempt():
                close_old_connections()
                # A read of the table may have found the messages before they were announced.
                if not deliveries or deliveries[0].tag <= newest_tag:
                    deliveries = _read_batch(worker)
                newest_tag = max([newest_tag, *(delivery.tag for delivery in deliveries)])
                _handle(worker, deliveries)
            if loop.has_failed or len(deliveries) == worker.batch:
                arrivals.announce()

    def depth(self, queue: str) -> int:
        return self._queue(queue).count()

    def purge(self, queue: str) -> None:
        self._queue(queue).delete()

    def dead_letters(self, worker: Worker, limit: int) -> list[Message]:
        return [
            Message(
                message_id=row.message_id,
                routing_key=row.routing_key,
                body=bytes(row.body),
                timestamp=0,
            )
            for row in self._queue(dead_queue(worker.queue)).order_by("id")[:limit]
        ]

    def send_back(self, worker: Worker, limit: int) -> int:
        ids = (
            self._queue(dead_queue(worker.queue))
            .order_by("id")
            .values_list("id", flat=True)[:limit]
        )
        count = QueuedMessage.objects.filter(id__in=list(ids)).update(
            queue=worker.queue, sent_back_at=timezone.now()
        )
        self._wake(worker.queue)
        return count

    def close(self) -> None:
        pass

    def _queue(self, queue: str) -> QuerySet[QueuedMessage]:
        return QueuedMessage.objects.filter(queue=queue)

    def _announce(self, rows: Iterable[Sequence[Any]]) -> None:
        """Wakes the consumers. Each row has a queue's name and the arguments of `_delivery`."""
        by_queue = defaultdict(list)
        for queue, *columns in rows:
            by_queue[queue].append(_delivery(*columns))
        for queue, deliveries in by_queue.items():
            self._wake(queue, deliveries)

    def _wake(self, queue: str, deliveries: Sequence[Delivery] = ()) -> None:
        self._arrivals_in(queue).announce(deliveries)
        if not self._has_consumers:  # this is a command, or a further web worker
            wakeup.wake(alias("messaging"), QueuedMessage._meta.db_table)

    def _arrivals_in(self, queue: str) -> _Arrivals:
        return self._arrivals.get(queue) or self._arrivals.setdefault(queue, _Arrivals())


def _read_batch(worker: Worker) -> list[Delivery]:
    rows = execute("messaging", _READ_SQL, [worker.queue, worker.queue, worker.batch])
    return [_delivery(*row) for row in rows]


def _handle(worker: Worker, deliveries: Sequence[Delivery]) -> None:
    """Handles the messages, and removes them from their queue."""
    if not deliveries:
        return
    if dead_tags := worker.process(deliveries):
        QueuedMessage.objects.filter(id__in=dead_tags).update(queue=dead_queue(worker.queue))
    if tags := [(delivery.tag,) for delivery in deliveries if delivery.tag not in dead_tags]:
        suffix = _WITHOUT_FLUSH_SQL if _is_postgresql() else ""
        execute_prepared("messaging", _DELETE_SQL + suffix, tags)


def _delivery(
    id: int, message_id: str, routing_key: str, body: bytes | memoryview, traceparent: str | None
) -> Delivery:
    return Delivery(id, message_id, routing_key, bytes(body), traceparent)


def _is_postgresql() -> bool:
    return connections[alias("messaging")].vendor == "postgresql"
