"""Publishes the events of the outbox to the broker, at least once, in the order of their ids.

A full queue refuses its messages. The relay stores them in the database and publishes them again
when the queue has room, so the other queues get their messages without delay.
"""

import logging
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import AbstractContextManager, ExitStack, contextmanager
from dataclasses import asdict, replace
from datetime import datetime
from functools import partial
from queue import SimpleQueue
from threading import Thread

from django.conf import settings
from django.db import close_old_connections, connections, transaction
from django.utils import timezone

from common.database.transactions import aliases
from common.jobs import collect_jobs
from common.observability import tracing
from common.observability.metrics import OUTBOX_PUBLISHED
from messaging import loop_health, periodic, texts, wakeup
from messaging.backends.in_process import InProcessBroker
from messaging.broker import Broker, Message, broker
from messaging.loops import Loop
from messaging.models import OutboxEvent, RefusedMessage
from messaging.pruning import prune_batch
from messaging.watcher import watching
from messaging.watches import FAST_TICK_SECONDS, Watch
from messaging.worker import Worker, workers

BATCH_SIZE = 500
# After a batch of this size the relay pauses, so that further events accumulate. Each batch costs
# the broker and every worker some round trips, and without the pause each web process would wake
# the relay fifty times a second.
BUSY_BATCH_SIZE = 8
GATHER_SECONDS = 0.08
RETRY_REFUSED_SECONDS = 1.0
DECLARE_SECONDS = 60.0  # a deleted queue is declared again within this time
PRUNE_SECONDS = 900.0  # the pause after a batch that deleted nothing
PRUNE_BATCH_SECONDS = 1.0  # the pause after a batch that deleted some rows
# If pruning deletes at least this many rows, more are probably waiting. The relay then publishes
# pending events and prunes again without a pause, because a large site produces thousands of old
# rows a second.
FULL_PRUNE_BATCH_SIZE = 500

log = logging.getLogger(__name__)


def relay_batch(using: str, target_broker: Broker, limit: int = BATCH_SIZE) -> int:
    """Publishes the oldest pending events and marks them as published. Returns their number.

    The rows stay locked until the broker has confirmed them, so two relays share the work. If a
    relay dies in between, the rows stay unmarked and are published again.
    """
    if (
        isinstance(target_broker, InProcessBroker)
        and target_broker.can_move_from(using)
        and not tracing.is_on()
    ):
        count = target_broker.move_pending(limit)
    else:
        count = _publish_pending(using, target_broker, limit)
    if count:
        OUTBOX_PUBLISHED.labels(using).inc(count)
    return count


def _publish_pending(using: str, target_broker: Broker, limit: int) -> int:
    with _atomic(using):
        pending_events = (
            OutboxEvent.objects.using(using).pending().select_for_update(skip_locked=True)
        )
        events = pending_events.values_list(
            "id", "routing_key", "body", "created_at", "traceparent"
        )
        messages = [_message(*event) for event in events[:limit]]
        if not messages:
            return 0
        refused_messages = _publish(messages, target_broker)
        _mark_published(using, (message.message_id for message in messages))
        _store_refused(using, refused_messages)
        texts.erase_deleted(using, ((message.routing_key, message.body) for message in messages))
    return len(messages)


def relay_all(target_broker: Broker) -> int:
    """Publishes all pending events and refused messages. Returns their number."""
    total = 0
    for using in aliases():
        while count := relay_batch(using, target_broker) + publish_refused(using, target_broker):
            total += count
    return total


def publish_refused(using: str, target_broker: Broker, limit: int = BATCH_SIZE) -> int:
    """Retries publishing the messages that full queues have refused, oldest first.

    Returns the number that the queues accepted.
    """
    with connections[using].cursor() as cursor:
        cursor.execute("SELECT 1 FROM messaging_refusedmessage LIMIT 1")
        if cursor.fetchone() is None:
            return 0
    return sum(
        _publish_to_queue(using, target_broker, worker, limit) for worker in workers().values()
    )


def _publish_to_queue(using: str, target_broker: Broker, worker: Worker, limit: int) -> int:
    stored_messages = RefusedMessage.objects.using(using).filter(queue=worker.queue)
    if not stored_messages.exists():
        return 0
    target_broker.declare([worker])  # in case they were refused because the queue is missing
    with _atomic(using):
        rows = list(stored_messages.order_by("id").select_for_update(skip_locked=True)[:limit])
        refused_ids = {
            message.message_id
            for message in _publish([_read_refused(row) for row in rows], target_broker)
        }
        accepted_ids = [row.id for row in rows if row.message_id not in refused_ids]
        stored_messages.filter(id__in=accepted_ids).delete()
    return len(accepted_ids)


def _store_refused(using: str, refused_messages: Sequence[Message]) -> None:
    if not refused_messages:
        return
    queues = Counter(message.queue for message in refused_messages)
    for queue, count in queues.items():
        log.warning("%s is full or missing: stored %d messages in the database", queue, count)
    RefusedMessage.objects.using(using).bulk_create(
        RefusedMessage(**asdict(message)) for message in refused_messages
    )


def _read_refused(row: RefusedMessage) -> Message:
    return Message(
        message_id=row.message_id,
        routing_key=row.routing_key,
        body=bytes(row.body),
        timestamp=row.timestamp,
        traceparent=row.traceparent,
        queue=row.queue,
    )


def run(stop: threading.Event) -> None:
    """Runs until `stop` is set, in a thread for each database and each periodic function.

    With separate threads, an outage of one database does not delay the other databases.
    """
    paths = collect_jobs(*settings.SERVICES).relay
    periodic.preload(*paths)
    down_databases = set(aliases())
    loops = {
        f"relay-{using}": partial(_relay_database, using, stop, down_databases)
        for using in aliases()
    }
    loops |= {path: partial(periodic.run, path, stop) for path in paths}
    exit_errors = SimpleQueue[BaseException | None]()
    for name, loop in loops.items():
        Thread(target=_run_thread, args=(loop, exit_errors), name=name, daemon=True).start()
    try:
        for _ in loops:
            if error := exit_errors.get():
                raise error
    finally:
        stop.set()  # stops the other loops


def _run_thread(loop: Callable[[], None], exit_errors: SimpleQueue[BaseException | None]) -> None:
    try:
        loop()
    except BaseException as error:
        exit_errors.put(error)
    else:
        exit_errors.put(None)


def _relay_database(using: str, stop: threading.Event, down_databases: set[str]) -> None:
    pending_events = OutboxEvent.objects.using(using).pending()
    refused_messages = RefusedMessage.objects.using(using).order_by("id")
    watch, woken = Watch(pending_events, refused_messages), threading.Event()
    with watching(watch, woken.set, stop, tick_seconds=FAST_TICK_SECONDS, topic=wakeup.OUTBOX):
        _relay(using, woken, stop, down_databases)
    broker().close()
    connections.close_all()


def _relay(
    using: str, woken: threading.Event, stop: threading.Event, down_databases: set[str]
) -> None:
    """Relays one database's outbox and prunes its old rows, until `stop` is set.

    All relay threads share `down_databases`, because the relay is up only if none of them fails.
    """
    target_broker = broker()
    loop = Loop(f"{loop_health.RELAY}-{using}", stop.wait)
    has_work = True
    declare_at = retry_at = prune_at = time.monotonic()
    while not stop.is_set():
        with loop.attempt(), _reporting_health(using, down_databases):
            close_old_connections()
            if time.monotonic() >= declare_at:
                target_broker.declare(list(workers().values()))
                declare_at = time.monotonic() + DECLARE_SECONDS
            relayed_count = relay_batch(using, target_broker) if has_work else 0
            may_have_more = relayed_count == BATCH_SIZE
            if has_work and time.monotonic() >= retry_at:
                accepted_count = publish_refused(using, target_broker)
                may_have_more |= accepted_count > 0
                retry_at = time.monotonic() + (0.0 if accepted_count else RETRY_REFUSED_SECONDS)
            if time.monotonic() >= prune_at:
                pruned_count = prune_batch(using)
                if pruned_count >= FULL_PRUNE_BATCH_SIZE:
                    may_have_more = True
                else:
                    prune_at = time.monotonic() + (
                        PRUNE_BATCH_SECONDS if pruned_count else PRUNE_SECONDS
                    )
        if loop.has_failed:
            has_work = True
            continue
        if relayed_count >= BUSY_BATCH_SIZE and not may_have_more:
            stop.wait(GATHER_SECONDS)
        idle_seconds = 0.0 if may_have_more else min(declare_at, prune_at) - time.monotonic()
        # An event that the batch missed wakes this thread after its commit.
        if is_woken := woken.wait(idle_seconds):
            woken.clear()
        has_work = is_woken or may_have_more


@contextmanager
def _reporting_health(using: str, down_databases: set[str]) -> Iterator[None]:
    try:
        yield
        down_databases.discard(using)
    except Exception:
        down_databases.add(using)
        raise
    finally:
        loop_health.mark(loop_health.RELAY, up=not down_databases)


def _mark_published(using: str, ids: Iterable[str]) -> None:
    """Marks the events as published, in raw SQL: for 500 ids the ORM is slower than the query."""
    connection = connections[using]
    table = connection.ops.quote_name(OutboxEvent._meta.db_table)
    now = connection.ops.adapt_datetimefield_value(timezone.now())
    with connection.cursor() as cursor:
        cursor.execute(
            f"UPDATE {table} SET published_at = %s WHERE id IN ({', '.join(ids)})",  # noqa: S608 no user input
            [now],
        )


def _atomic(using: str) -> AbstractContextManager[None]:
    return transaction.atomic(using=using)  # noqa: TID251 takes a database, not a service


def _publish(messages: Sequence[Message], target_broker: Broker) -> list[Message]:
    """Publishes, with a span in the trace of each traced message."""
    with ExitStack() as spans:
        if tracing.is_on():
            messages = [_trace(message, spans) for message in messages]
        return target_broker.publish(messages)


def _trace(message: Message, spans: ExitStack) -> Message:
    if message.traceparent is None:
        return message
    name = f"publish {message.routing_key}"
    spans.enter_context(tracing.span(name, "producer", parent=message.traceparent))
    return replace(message, traceparent=tracing.traceparent())


def _message(
    id: int, routing_key: str, body: str, created_at: datetime, traceparent: str | None
) -> Message:
    return Message(
        message_id=str(id),
        routing_key=routing_key,
        body=body.encode(),
        timestamp=int(created_at.timestamp()),
        traceparent=traceparent,
    )
