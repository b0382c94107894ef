"""A `messaging.broker.Broker` on RabbitMQ. Each thread has connections of its own."""

import logging
import threading
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import batched

from pika.adapters.blocking_connection import BlockingChannel
from pika.exceptions import AMQPConnectionError, AMQPError

from common.errors import Unavailable
from messaging.backends.rabbitmq.connections import connect, reason, url_parameters
from messaging.backends.rabbitmq.consumer import Consumer, Heartbeats
from messaging.backends.rabbitmq.messages import count_returns, read_delivery, read_message
from messaging.backends.rabbitmq.publisher import Publisher
from messaging.backends.rabbitmq.queues import (
    ReceivedMessage,
    acknowledge,
    declare_queue,
    delete_retired_queues,
    get_messages,
)
from messaging.broker import EXCHANGE, Message, dead_queue
from messaging.loops import Loop
from messaging.worker import BATCH_SIZE, Worker, workers

# RabbitMQ keeps giving messages to the consumer of a dead host until it has missed two heartbeats.
HEARTBEAT_SECONDS = 10
# The connection for one-off calls does not send heartbeats while idle, so its timeout is longer.
IDLE_HEARTBEAT_SECONDS = 60
# The relay locks rows of the outbox while it publishes, so its publisher must detect a dead
# connection sooner.
PUBLISHER_HEARTBEAT_SECONDS = 5

# Listing a dead letter requeues it. After this many times, it is replaced by a fresh copy.
_MAX_RETURNS = 10


log = logging.getLogger(__name__)


class RabbitMQBroker:
    def __init__(self, url: str) -> None:
        self._parameters = url_parameters(url, heartbeat=IDLE_HEARTBEAT_SECONDS)
        self._consumer_parameters = url_parameters(url, heartbeat=HEARTBEAT_SECONDS)
        self._publisher_parameters = url_parameters(url, heartbeat=PUBLISHER_HEARTBEAT_SECONDS)
        self._thread = threading.local()

    def declare(self, workers: Sequence[Worker]) -> None:
        """Declares the exchange and the workers' queues.

        It opens a new connection, because an idle connection may be dead, which takes a minute to
        detect.
        """
        try:
            with connect(self._publisher_parameters) as connection:
                channel = connection.channel()
                channel.exchange_declare(EXCHANGE, exchange_type="topic", durable=True)
                for worker in workers:
                    declare_queue(channel, worker)
                delete_retired_queues(channel)
        except AMQPError as error:
            raise Unavailable(f"RabbitMQ: {reason(error)}") from error

    def publish(self, messages: Sequence[Message]) -> list[Message]:
        """Publishes the messages, and returns those that a queue refused.

        RabbitMQ doesn't say which queue refused a message, so it is published again to each of its
        queues separately. The queues with room get it twice.
        """
        if not messages:
            return []
        publisher = self._publisher()
        refused_messages = publisher.publish(messages)
        retries = [
            replace(message, queue=worker.queue)
            for worker in workers().values()
            for message in refused_messages
            if message.queue is None and message.routing_key in worker.handlers
        ]
        refused_messages = [
            message for message in refused_messages if message.queue
        ] + publisher.publish(retries)
        publisher.forget()
        return refused_messages

    def _publisher(self) -> Publisher:
        """Returns this thread's publisher. Declares all queues before it opens a new publisher.

        RabbitMQ may have lost the queues when the last connection broke, and it drops a message
        that has no queue.
        """
        publisher: Publisher | None = getattr(self._thread, "publisher", None)
        if publisher is None or not publisher.is_open:
            self.declare(list(workers().values()))
            publisher = self._thread.publisher = Publisher(self._publisher_parameters)
        return publisher

    def run_once(self, worker: Worker) -> int:
        def handle(channel: BlockingChannel) -> int:
            deliveries = [
                read_delivery(*message)
                for message in get_messages(channel, worker.queue, worker.batch)
            ]
            if deliveries:
                acknowledge(channel, deliveries, worker.process(deliveries))
            return len(deliveries)

        return self._call(handle)

    def consume(self, worker: Worker, stop: threading.Event) -> None:
        try:
            self._consume(worker, stop)
        finally:
            self.close()

    def _consume(self, worker: Worker, stop: threading.Event) -> None:
        loop = Loop(worker.queue, stop.wait)
        while not stop.is_set():
            try:
                with (
                    connect(self._consumer_parameters) as connection,
                    Heartbeats(connection, every_seconds=HEARTBEAT_SECONDS / 4) as heartbeats,
                ):
                    consumer = Consumer(connection, heartbeats, worker, stop, self.publish)
                    loop.succeed()
                    while not stop.is_set():
                        consumer.step()
            # Any other error ends the process. Reconnecting at once would use up the delivery limit
            # of all prefetched messages.
            except AMQPError as error:
                if not stop.is_set():
                    loop.fail(Unavailable(f"RabbitMQ is down: {reason(error)}"))

    def depth(self, queue: str) -> int:
        return self._call(
            lambda channel: channel.queue_declare(queue, passive=True).method.message_count
        )

    def purge(self, queue: str) -> None:
        self._call(lambda channel: channel.queue_purge(queue))

    def dead_letters(self, worker: Worker, limit: int) -> list[Message]:
        """Returns the oldest dead letters, and replaces often-requeued messages by fresh copies.

        Reading a message without acknowledging it requeues it. RabbitMQ counts these deliveries,
        and deletes the message at the queue's delivery limit, which is 20 by default since version
        4.0.
        """
        queue = dead_queue(worker.queue)

        def read(channel: BlockingChannel) -> list[Message]:
            messages = list(get_messages(channel, queue, limit))
            self._move(
                channel,
                [message for message in messages if count_returns(*message) >= _MAX_RETURNS],
                queue,
            )
            return [read_message(*message) for message in messages]

        return self._call_on_new_channel(read)

    def send_back(self, worker: Worker, limit: int) -> int:
        def move(channel: BlockingChannel) -> int:
            dead_messages = get_messages(channel, dead_queue(worker.queue), limit)
            return sum(
                self._move(channel, batch, worker.queue)
                for batch in batched(dead_messages, BATCH_SIZE)
            )

        self.declare([worker])
        return self._call_on_new_channel(move)

    def _move(
        self, channel: BlockingChannel, messages: Sequence[ReceivedMessage], queue: str
    ) -> int:
        """Publishes copies to the queue and acknowledges the messages. Returns their number."""
        copies = [replace(read_message(*message), queue=queue) for message in messages]
        refused_ids = {id(copy) for copy in self.publish(copies)}
        if refused_ids:
            log.warning("%s is full: %d messages stay where they are", queue, len(refused_ids))
        for (method, *_), copy in zip(messages, copies, strict=True):
            if id(copy) not in refused_ids:
                channel.basic_ack(method.delivery_tag)
        return len(copies) - len(refused_ids)

    def close(self) -> None:
        thread_state = vars(self._thread)
        channel, publisher = thread_state.pop("channel", None), thread_state.pop("publisher", None)
        if channel is not None and channel.is_open:
            with suppress(AMQPError):  # RabbitMQ closed it while it was idle
                channel.connection.close()
        if publisher is not None:
            publisher.close()

    def _call[T](self, action: Callable[[BlockingChannel], T]) -> T:
        """Runs `action` on this thread's channel. Opens a new channel if the last one closed."""
        try:
            return action(self._channel())
        except AMQPError as error:
            vars(self._thread).pop("channel", None)
            raise Unavailable(f"RabbitMQ: {reason(error)}") from error

    def _call_on_new_channel[T](self, action: Callable[[BlockingChannel], T]) -> T:
        """Runs `action` on a new channel. Unacknowledged messages return to their queue."""

        def call(channel: BlockingChannel) -> T:
            with channel.connection.channel() as new_channel:
                return action(new_channel)

        return self._call(call)

    def _channel(self) -> BlockingChannel:
        channel: BlockingChannel | None = getattr(self._thread, "channel", None)
        if channel is not None:
            with suppress(AMQPConnectionError):  # RabbitMQ closed it while it was idle
                channel.connection.process_data_events()
        if channel is None or not channel.is_open:
            channel = self._thread.channel = connect(self._parameters).channel()
        return channel
