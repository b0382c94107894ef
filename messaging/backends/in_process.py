"""The embedded broker. Its queues are rows, so a restart loses no message.

It publishes in the relay's transaction, so an event moves from the outbox to the queues atomically.
It works in one process only, because an event of `threading` wakes the consumers.
"""

import logging
import threading
from collections.abc import Iterable, Sequence
from functools import partial

from django.db import close_old_connections
from django.db.models import QuerySet

from common import embedded_parts
from common.backoff import waits
from common.db import atomic, on_commit
from common.errors import OUTAGES, Unavailable
from messaging import loop_health, watches
from messaging.broker import Message, dead_queue
from messaging.models import QueuedMessage
from messaging.worker import Delivery, Worker, workers

_TIMER_SECONDS = 1.0  # for messages from other processes, such as dead letters that are sent back

log = logging.getLogger(__name__)


class InProcessBroker:
    def __init__(self) -> None:
        embedded_parts.register("broker", self)
        self._arrivals: dict[str, threading.Event] = {}

    def declare(self, workers: Sequence[Worker]) -> None:
        pass

    def publish(self, messages: Sequence[Message]) -> list[Message]:
        with atomic("messaging"):
            rows = QueuedMessage.objects.bulk_create(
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
            on_commit("messaging", partial(self._wake_consumers, {row.queue for row in rows}))
        return []

    def run_once(self, worker: Worker) -> int:
        waiting = self._queue(worker.queue).order_by("id")[: worker.batch]
        deliveries = [
            Delivery(
                tag=row.id,
                message_id=row.message_id,
                routing_key=row.routing_key,
                body=bytes(row.body),
                traceparent=row.traceparent,
            )
            for row in waiting
        ]
        if not deliveries:
            return 0
        dead = worker.process(deliveries)
        with atomic("messaging"):
            tags = {delivery.tag for delivery in deliveries}
            QueuedMessage.objects.filter(id__in=tags - dead).delete()
            QueuedMessage.objects.filter(id__in=dead).update(queue=dead_queue(worker.queue))
        return len(deliveries)

    def consume(self, worker: Worker, stop: threading.Event) -> None:
        waiting = self._queue(worker.queue).order_by("id")
        with watches.watching(waiting, seconds=watches.SECONDS) as watch:
            self._consume(worker, watch, stop)

    def _consume(self, worker: Worker, watch: watches.Watch, stop: threading.Event) -> None:
        pauses = waits()
        arrival = self._arrival_in(worker.queue)
        arrival.set()
        while not stop.is_set():
            try:
                close_old_connections()
                if arrival.is_set() or watch.holds():
                    arrival.clear()
                    if self.run_once(worker) == worker.batch:
                        arrival.set()
                loop_health.mark(worker.queue, up=True)
                pauses = waits()
                arrival.wait(_TIMER_SECONDS)
            except (Unavailable, *OUTAGES) as error:
                arrival.set()
                loop_health.mark(worker.queue, up=False)
                pause = next(pauses)
                log.warning("%s: retrying in %.1f s: %s", worker.queue, pause, error)
                stop.wait(pause)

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
        count = QueuedMessage.objects.filter(id__in=list(ids)).update(queue=worker.queue)
        self._wake_consumers([worker.queue])
        return count

    def close(self) -> None:
        pass

    def _queue(self, queue: str) -> QuerySet[QueuedMessage]:
        return QueuedMessage.objects.filter(queue=queue)

    def _wake_consumers(self, queues: Iterable[str]) -> None:
        for queue in queues:
            self._arrival_in(queue).set()

    def _arrival_in(self, queue: str) -> threading.Event:
        return self._arrivals.setdefault(queue, threading.Event())
