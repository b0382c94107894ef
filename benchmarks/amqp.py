"""Publishes and consumes with plain pika, as the baseline of the `relay` and `consumer` rows."""

import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from itertools import islice
from typing import Any

import pika
from django.conf import settings
from pika.spec import Basic, BasicProperties

from benchmarks.samples import CheckFailed
from messaging.broker import aside_queue, dead_queue

BATCH_SIZE = 500
PREFETCH = 1000
ACK_EVERY = 100

Message = tuple[BasicProperties, bytes]


def properties(message_id: str, routing_key: str) -> BasicProperties:
    """Returns the same properties that our own messages have."""
    return BasicProperties(
        message_id=message_id,
        type=routing_key,
        timestamp=int(time.time()),
        content_type="application/json",
        delivery_mode=2,
    )


@contextmanager
def open_channel() -> Iterator[Any]:
    with pika.BlockingConnection(pika.URLParameters(str(settings.RABBITMQ_URL))) as connection:
        yield connection.channel()


def delete_queues(queue: str) -> None:
    """Deletes a worker's queue, its delay queue and its dead letters, if they exist."""
    with open_channel() as channel:
        for name in (queue, aside_queue(queue), dead_queue(queue)):
            channel.queue_delete(name)


def publish(exchange: str, routing_key: str, messages: Sequence[Message]) -> None:
    """Publishes the messages. Each batch waits until the previous batch is confirmed."""
    _Publisher(exchange, routing_key, messages).run()


def consume(queue: str, count: int) -> set[str]:
    """Consumes `count` messages from the queue, and returns their ids."""
    seen_ids: set[str] = set()

    def receive(channel: Any, method: Any, message_properties: BasicProperties, _: bytes) -> None:
        seen_ids.add(str(message_properties.message_id))
        if len(seen_ids) % ACK_EVERY == 0:
            channel.basic_ack(method.delivery_tag, multiple=True)
        if len(seen_ids) == count:
            channel.stop_consuming()

    with open_channel() as channel:
        channel.basic_qos(prefetch_count=PREFETCH)
        channel.basic_consume(queue, receive)
        channel.start_consuming()
    return seen_ids


class _Publisher:
    def __init__(self, exchange: str, routing_key: str, messages: Sequence[Message]) -> None:
        self._address = (exchange, routing_key)
        self._messages = iter(messages)
        self._count = len(messages)
        self._sent = 0
        self._unconfirmed: set[int] = set()
        self._error: object = None
        self._channel: Any = None
        self._connection = pika.SelectConnection(
            pika.URLParameters(str(settings.RABBITMQ_URL)),
            on_open_callback=lambda connection: connection.channel(on_open_callback=self._opened),
            on_open_error_callback=self._closed,
            on_close_callback=self._closed,
        )

    def run(self) -> None:
        self._connection.ioloop.start()
        if self._sent != self._count or self._unconfirmed:
            raise CheckFailed(f"not all messages were confirmed: {self._error}")

    def _opened(self, channel: Any) -> None:
        self._channel = channel
        channel.confirm_delivery(self._confirmed, callback=lambda _: self._send_batch())

    def _send_batch(self) -> None:
        for message_properties, body in islice(self._messages, BATCH_SIZE):
            self._sent += 1
            self._unconfirmed.add(self._sent)
            self._channel.basic_publish(*self._address, body, message_properties)
        if not self._unconfirmed:
            self._connection.close()

    def _confirmed(self, frame: Any) -> None:
        tag = frame.method.delivery_tag
        if isinstance(frame.method, Basic.Nack):
            self._connection.close(reply_text="a queue is full")
        elif frame.method.multiple:
            self._unconfirmed.difference_update(range(tag - BATCH_SIZE, tag + 1))
        else:
            self._unconfirmed.discard(tag)
        if not self._unconfirmed:
            self._send_batch()

    def _closed(self, _: Any, error: object) -> None:
        self._error = error
        self._connection.ioloop.stop()
