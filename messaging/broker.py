"""The interface of a message broker. `settings.BROKER` selects the backend."""

import threading
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from typing import Protocol, cast

from django.conf import settings
from django.utils.module_loading import import_string

from messaging.worker import Worker, workers

EXCHANGE = "events"


def dead_queue(queue: str) -> str:
    return f"{queue}.dead"


def aside_queue(queue: str) -> str:
    """Returns the delay queue in which messages wait while a Redis node that they need is down."""
    return f"{queue}.aside"


def list_queues() -> list[str]:
    """Returns all queues of the workers, in the order in which a message can move through them."""
    queues = [worker.queue for worker in workers().values()]
    return [*map(aside_queue, queues), *queues, *map(dead_queue, queues)]


@dataclass(frozen=True, kw_only=True)
class Message:
    message_id: str
    routing_key: str
    body: bytes
    timestamp: int  # seconds since 1970
    traceparent: str | None = None
    queue: str | None = None  # the only queue that gets it; None means all bound queues


class Broker(Protocol):
    """A message broker. Every method raises `Unavailable` while the broker is unreachable."""

    def declare(self, workers: Sequence[Worker]) -> None:
        """Creates the exchange and the workers' queues, without which messages would be lost."""

    def publish(self, messages: Sequence[Message]) -> list[Message]:
        """Publishes the messages, and waits until every queue has confirmed or refused them.

        Returns the refused messages, each with the `queue` that was full.
        """

    def run_once(self, worker: Worker) -> int:
        """Handles one batch from the worker's queue. Returns its size."""

    def consume(self, worker: Worker, stop: threading.Event) -> None:
        """Handles messages until `stop` is set. Retries after lost connections and outages."""

    def depth(self, queue: str) -> int:
        """Returns the number of messages in the queue."""

    def dead_letters(self, worker: Worker, limit: int) -> list[Message]:
        """Returns the oldest dead letters of the worker's queue. Does not remove them."""

    def send_back(self, worker: Worker, limit: int) -> int:
        """Moves up to `limit` dead letters back to the worker's queue. Returns their number."""

    def purge(self, queue: str) -> None:
        """Deletes the messages in the queue."""

    def close(self) -> None:
        """Closes this thread's connection, if it has one."""


@cache
def broker() -> Broker:
    options = dict(settings.BROKER)
    return cast(Broker, import_string(options.pop("BACKEND"))(**options))
