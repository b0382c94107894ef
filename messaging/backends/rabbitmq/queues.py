"""Declares the queues, gets messages one at a time, and acknowledges them."""

from collections.abc import Iterator, Sequence, Set
from typing import Any

from pika.adapters.blocking_connection import BlockingChannel
from pika.spec import BasicProperties

from messaging.broker import EXCHANGE, aside_queue, dead_queue
from messaging.worker import Delivery, Worker

# A message is dead-lettered after this many deliveries, in case it keeps crashing its worker.
# Unreadable messages are rejected at once.
DELIVERY_LIMIT = 50
MAX_LENGTH = 1_000_000
MAX_DEAD_LETTERS = 100_000
# Messages that are set aside return to their queue after this time.
ASIDE_SECONDS = 2.0
_RETIRED_QUEUES = ("media_slices",)  # up to data format 7

# pika's method frame, properties and body.
type ReceivedMessage = tuple[Any, BasicProperties, bytes]


def declare_queue(channel: BlockingChannel, worker: Worker) -> None:
    """Declares the worker's queue and bindings, `dead_queue` and `aside_queue`."""
    dead_letter_queue = dead_queue(worker.queue)
    aside_ms = round(ASIDE_SECONDS * 1000)
    queues = {
        dead_letter_queue: {"x-max-length": MAX_DEAD_LETTERS},
        worker.queue: _dead_letter_arguments(dead_letter_queue)
        | {"x-delivery-limit": DELIVERY_LIMIT},
        aside_queue(worker.queue): _dead_letter_arguments(worker.queue)
        | {"x-message-ttl": aside_ms},
    }
    for name, arguments in queues.items():
        channel.queue_declare(name, durable=True, arguments={"x-queue-type": "quorum", **arguments})
    for routing_key in worker.bindings:
        channel.queue_bind(worker.queue, EXCHANGE, routing_key)
    for routing_key in worker.retired_keys:
        channel.queue_unbind(worker.queue, EXCHANGE, routing_key)


def delete_retired_queues(channel: BlockingChannel) -> None:
    """Deletes the queues whose work is no longer needed, with the messages that still wait."""
    for queue in _RETIRED_QUEUES:
        for name in (aside_queue(queue), queue, dead_queue(queue)):
            channel.queue_delete(name)


def _dead_letter_arguments(queue: str) -> dict[str, Any]:
    """Returns the arguments that send a queue's rejected and expired messages to `queue`."""
    return {
        "x-max-length": MAX_LENGTH,
        "x-overflow": "reject-publish",  # required for at-least-once dead-lettering
        "x-dead-letter-exchange": "",
        "x-dead-letter-routing-key": queue,
        "x-dead-letter-strategy": "at-least-once",
    }


def acknowledge(channel: BlockingChannel, batch: Sequence[Delivery], dead_tags: Set[int]) -> None:
    """Dead-letters the deliveries with `dead_tags` and acknowledges the others."""
    for tag in sorted(dead_tags):
        channel.basic_reject(tag, requeue=False)
    handled_tags = [delivery.tag for delivery in batch if delivery.tag not in dead_tags]
    if handled_tags:
        channel.basic_ack(handled_tags[-1], multiple=True)


def get_messages(channel: BlockingChannel, queue: str, limit: int) -> Iterator[ReceivedMessage]:
    """Yields up to `limit` messages of the queue without acknowledging them."""
    for _ in range(limit):
        method, properties, body = channel.basic_get(queue)
        if method is None or properties is None or body is None:
            return
        yield method, properties, body
