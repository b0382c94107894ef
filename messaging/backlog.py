"""Metrics of the outboxes and queues. Each scrape of `/metrics` counts them anew."""

import logging
import time
from collections import defaultdict
from collections.abc import Callable, Iterable
from concurrent.futures import Future, ThreadPoolExecutor
from concurrent.futures import TimeoutError as Timeout
from functools import partial
from itertools import chain

from django.db import close_old_connections
from django.db.models import Count, Min
from django.utils import timezone
from prometheus_client.core import GaugeMetricFamily
from prometheus_client.registry import Collector

from common.database.transactions import aliases
from common.errors import OUTAGES, Unavailable
from messaging.broker import broker, list_queues
from messaging.models import OutboxEvent, RefusedMessage
from messaging.worker import workers

_DEADLINE_SECONDS = 5.0

# The description and the labels of each gauge.
_GAUGES = {
    "outbox_pending": ("Events that the relay has not published", ["database"]),
    "outbox_oldest_seconds": ("The age of the oldest unpublished event", ["database"]),
    "refused_messages": (
        "Messages that a full queue refused, stored in the database",
        ["database", "queue"],
    ),
    "queue_messages": ("Messages in a queue", ["queue"]),
    "backlog_known": ("Whether all outboxes, or all queues, could be counted", ["part"]),
}
Sample = tuple[str, list[str], float]  # a gauge, the values of its labels, and its value

log = logging.getLogger(__name__)


def _gauges() -> dict[str, GaugeMetricFamily]:
    return {
        name: GaugeMetricFamily(f"microblog_{name}", text, labels=labels)
        for name, (text, labels) in _GAUGES.items()
    }


class Backlog(Collector):
    """Collects the gauges, without the values of a database or broker that is down."""

    def __init__(self) -> None:
        # Each server has its own thread, so that the thread's connection is reused between scrapes.
        self._threads: dict[str, ThreadPoolExecutor] = defaultdict(
            partial(ThreadPoolExecutor, 1, thread_name_prefix="backlog")
        )

    def describe(self) -> Iterable[GaugeMetricFamily]:
        return _gauges().values()

    def collect(self) -> Iterable[GaugeMetricFamily]:
        measures: list[tuple[str, Callable[[], list[Sample]]]] = [
            *((f"database {using}", partial(_measure_outbox, using)) for using in aliases()),
            ("queues", _measure_queues),
        ]
        deadline = time.monotonic() + _DEADLINE_SECONDS
        futures = [(name, self._threads[name].submit(measure)) for name, measure in measures]
        *outboxes, queues = (self._result(name, future, deadline) for name, future in futures)
        gauges = _gauges()
        for name, labels, value in chain(*outboxes, queues):
            gauges[name].add_metric(labels, value)
        gauges["backlog_known"].add_metric(["outbox"], float(all(outboxes)))
        gauges["backlog_known"].add_metric(["queues"], float(bool(queues)))
        return [gauge for gauge in gauges.values() if gauge.samples]

    def _result(self, name: str, future: Future[list[Sample]], deadline: float) -> list[Sample]:
        try:
            return future.result(deadline - time.monotonic())
        except (Unavailable, Timeout, *OUTAGES) as error:
            log.warning("could not measure the backlog of %s: %r", name, error)
            return []


def _measure_outbox(using: str) -> list[Sample]:
    close_old_connections()
    pending_events = OutboxEvent.objects.using(using).filter(published_at=None)
    totals = pending_events.aggregate(count=Count("id"), since=Min("created_at"))
    age = (timezone.now() - totals["since"]).total_seconds() if totals["since"] else 0.0
    samples = [
        ("outbox_pending", [using], totals["count"]),
        ("outbox_oldest_seconds", [using], max(age, 0.0)),
    ]
    for worker in workers().values():
        refused_messages = RefusedMessage.objects.using(using).filter(queue=worker.queue)
        samples.append(("refused_messages", [using, worker.queue], refused_messages.count()))
    close_old_connections()
    return samples


def _measure_queues() -> list[Sample]:
    return [("queue_messages", [queue], broker().depth(queue)) for queue in list_queues()]
