"""Consumes a worker's queue."""

import logging
import threading
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from typing import Self

import pika
from django.db import close_old_connections
from pika.adapters.blocking_connection import BlockingChannel
from pika.exceptions import AMQPConnectionError, AMQPError
from pika.spec import Basic, BasicProperties

from common.errors import OUTAGES, Unavailable
from messaging.backends.rabbitmq.connections import reason
from messaging.backends.rabbitmq.messages import make_message, read_delivery
from messaging.backends.rabbitmq.queues import acknowledge, declare_queue
from messaging.broker import EXCHANGE, Message, aside_queue
from messaging.loops import Loop
from messaging.worker import Delivery, PartlyUnavailable, Worker

# A consumer prefetches at most this many messages and batches. Other consumers handle the rest.
_MAX_PREFETCHED_MESSAGES = 1000
_MAX_PREFETCHED_BATCHES = 10

_POLL_SECONDS = 0.25

log = logging.getLogger(__name__)


class Heartbeats:
    """Sends a connection's heartbeats from a second thread while a handler runs.

    Without them RabbitMQ closes the connection during a long handler, delivers all its messages to
    another worker and counts each towards the queue's delivery limit. pika's connections are not
    thread-safe, so only the thread that holds the lock uses the connection.
    """

    def __init__(self, connection: pika.BlockingConnection, *, every_seconds: float) -> None:
        self._connection = connection
        self._every_seconds = every_seconds
        self._in_use = threading.Lock()
        self._ended = threading.Event()
        self._thread = threading.Thread(target=self._run, name="heartbeats", daemon=True)

    def __enter__(self) -> Self:
        self._in_use.acquire()
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._ended.set()
        self._in_use.release()
        self._thread.join()

    @contextmanager
    def in_background(self) -> Iterator[None]:
        """Lends the connection to the heartbeat thread. The block must not use the connection."""
        self._in_use.release()
        try:
            yield
        finally:
            self._in_use.acquire()

    def _run(self) -> None:
        while not self._ended.wait(self._every_seconds):
            with self._in_use:
                if self._ended.is_set():
                    return
                try:
                    self._connection.process_data_events()
                except AMQPError as error:  # the consumer's next call fails, too, and it reconnects
                    log.warning("the connection was lost during a handler: %s", reason(error))
                    return


class Consumer:
    """One consumer on one connection."""

    def __init__(
        self,
        connection: pika.BlockingConnection,
        heartbeats: Heartbeats,
        worker: Worker,
        stop: threading.Event,
        publish: Callable[[Sequence[Message]], list[Message]],
    ) -> None:
        """`publish` must use another connection, since RabbitMQ blocks publishers in an alarm."""
        self._connection = connection
        self._heartbeats = heartbeats
        self._worker = worker
        self._stop = stop
        self._publish = publish
        self._loop = Loop(worker.queue, self._wait)
        self._inbox: deque[Delivery] = deque()
        self._channel = connection.channel()
        self._channel.exchange_declare(EXCHANGE, exchange_type="topic", durable=True)
        declare_queue(self._channel, worker)
        self._channel.basic_qos(
            prefetch_count=min(_MAX_PREFETCHED_MESSAGES, _MAX_PREFETCHED_BATCHES * worker.batch)
        )
        self._channel.basic_consume(worker.queue, self._receive)

    def step(self) -> bool:
        """Waits up to `_POLL_SECONDS` for messages. Returns whether it handled a batch."""
        self._require_open()
        self._connection.process_data_events(0 if self._inbox else _POLL_SECONDS)
        if not self._channel.consumer_tags:
            raise AMQPConnectionError("the consumer was cancelled: its queue or channel is gone")
        batch = [self._inbox.popleft() for _ in range(min(len(self._inbox), self._worker.batch))]
        if not batch:
            return False
        while True:
            close_old_connections()  # Django does this only around HTTP requests
            try:
                with self._heartbeats.in_background():
                    dead_tags = self._process(batch)
            except (Unavailable, *OUTAGES) as error:
                self._loop.fail(error)
                if self._stop.is_set():
                    return False  # RabbitMQ requeues the batch when the connection closes
                batch = [replace(delivery, is_repeated=True) for delivery in batch]
            else:
                acknowledge(self._channel, batch, dead_tags)
                self._loop.succeed()
                return True

    def _process(self, batch: Sequence[Delivery]) -> set[int]:
        """Handles the batch, and returns the tags of the messages to dead-letter.

        Messages that need a Redis node that is down are set aside: they are moved to a delay queue.
        """
        queue = self._worker.queue
        try:
            return self._worker.process(batch)
        except PartlyUnavailable as error:
            aside_messages = [
                make_message(delivery, queue=aside_queue(queue))
                for delivery in batch
                if delivery.tag in error.aside_tags
            ]
            log.warning("%s: %d messages are set aside: %s", queue, len(aside_messages), error)
            self._set_aside(aside_messages)
            return set(error.dead_tags)

    def _set_aside(self, messages: Sequence[Message]) -> None:
        """Publishes the messages to the delay queue, and retries until that succeeds.

        It does not leave the retry to the caller, because handling the batch again would set aside
        a second copy.
        """
        # The heartbeats' thread has the connection now, so this loop must not use it to pause.
        loop = Loop(self._worker.queue, self._stop.wait)
        while True:
            try:
                messages = self._publish(messages)
                problem = "their queue is full"
            except Unavailable as error:
                problem = error.message
            if not messages:
                return loop.succeed()
            loop.fail(Unavailable(f"could not set aside {len(messages)} messages: {problem}"))
            if self._stop.is_set():
                raise Unavailable("the worker stops")

    def _receive(
        self,
        channel: BlockingChannel,
        method: Basic.Deliver,
        properties: BasicProperties,
        body: bytes,
    ) -> None:
        self._inbox.append(read_delivery(method, properties, body))

    def _wait(self, seconds: float) -> None:
        """Sleeps and keeps the heartbeats going."""
        while seconds > 0 and not self._stop.is_set():
            self._require_open()
            self._connection.sleep(min(seconds, _POLL_SECONDS))
            seconds -= _POLL_SECONDS

    def _require_open(self) -> None:
        """Raises an AMQP error if the connection is lost. pika itself would raise ValueError."""
        if not self._connection.is_open:
            raise AMQPConnectionError("the connection was lost during a handler")
