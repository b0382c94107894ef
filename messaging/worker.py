"""A worker declares a queue and the handler of each type of event in it.

A handler takes a batch of events of one type, and must be idempotent. If it raises an outage, the
broker backend keeps the messages and retries with backoff. While only a node of a Redis Cluster is
down, the backend moves the affected messages to a delay queue for some seconds ("sets them aside"),
and continues with other messages. Any other error makes its message a dead letter.
"""

import logging
from collections.abc import Callable, Mapping, Sequence, Set
from dataclasses import dataclass, field
from functools import cache
from itertools import groupby
from time import perf_counter
from typing import Any, cast

from django.conf import settings
from django.utils.module_loading import import_string

from common.errors import OUTAGES, NodeDown, Unavailable
from common.observability import tracing
from common.observability.metrics import (
    DEAD_LETTERS,
    HANDLER_SECONDS,
    MESSAGES_HANDLED,
    MESSAGES_RETRIED,
)
from common.redis import replication
from messaging.codec import Poison, decode
from messaging.events import Event

log = logging.getLogger(__name__)

Handler = Callable[[Sequence[Any]], None]

BATCH_SIZE = 100


class PartlyUnavailable(Unavailable):
    """A node that some messages need is down. Other messages can be handled meanwhile."""

    def __init__(self, message: str, *, aside_tags: Set[int], dead_tags: Set[int]) -> None:
        super().__init__(message)
        self.aside_tags = aside_tags  # the tags of the messages to handle later
        self.dead_tags = dead_tags  # the tags of dead letters


# This is many times the size of our largest event.
MAX_BODY_BYTES = 64 * 1024


@dataclass(slots=True)  # not frozen, because that takes four times as long to create
class Delivery:
    """A message that a broker delivers.

    A body of more than `MAX_BODY_BYTES` may be truncated to just above the limit.
    """

    tag: int  # the broker's own number for the delivery
    message_id: str
    routing_key: str
    body: bytes
    traceparent: str | None = None
    is_repeated: bool = False  # a worker may have handled it, in part or whole


type _DecodedDelivery = tuple[Delivery, Event]


@dataclass(kw_only=True)
class _Failures:
    """The tags of a batch's messages that were not handled."""

    dead_tags: set[int]
    aside_tags: set[int] = field(default_factory=set)
    reason: NodeDown | None = None  # why some messages are set aside

    def set_aside(self, group: Sequence[_DecodedDelivery], reason: NodeDown) -> None:
        self.aside_tags |= {delivery.tag for delivery, _ in group} - self.dead_tags
        self.reason = reason


@dataclass(frozen=True, kw_only=True)
class Worker:
    queue: str
    handlers: Mapping[str, Handler]
    # These handlers replace those in `handlers` for messages that are delivered again.
    redelivery_handlers: Mapping[str, Handler] = field(default_factory=dict)
    # An earlier release bound these routing keys. Messages that still wait are acknowledged.
    retired_keys: Sequence[str] = ()
    batch: int = BATCH_SIZE
    # Whether a batch is handled type by type, in the order of `handlers` and not of the events.
    sorts_by_type: bool = False

    @property
    def bindings(self) -> list[str]:
        return sorted(self.handlers)

    def process(self, deliveries: Sequence[Delivery]) -> set[int]:
        """Handles the deliveries. Returns the tags of those that must become dead letters.

        Raises `Unavailable` while a dependency is down, and `PartlyUnavailable` while only one of
        its nodes is. In both cases it is safe to handle all deliveries again.
        """
        if self.retired_keys:
            deliveries = [
                delivery for delivery in deliveries if delivery.routing_key not in self.retired_keys
            ]
        decoded_deliveries = self._read_all(deliveries)
        failures = _Failures(
            dead_tags={delivery.tag for delivery in deliveries}
            - {delivery.tag for delivery, _ in decoded_deliveries}
        )
        if self.sorts_by_type:
            types = list(self.handlers)
            decoded_deliveries.sort(
                key=lambda pair: (types.index(pair[0].routing_key), not pair[0].is_repeated)
            )
        for (routing_key, is_repeated), pairs in groupby(decoded_deliveries, key=_group_key):
            group = list(pairs)
            handlers = (
                {**self.handlers, **self.redelivery_handlers} if is_repeated else self.handlers
            )
            try:
                failures.dead_tags |= self._handle(handlers[routing_key], group)
            except NodeDown as error:
                failures.set_aside(group, error)
        try:
            replication.wait()
        except NodeDown as error:
            failures.set_aside(decoded_deliveries, error)
        if failures.dead_tags:
            DEAD_LETTERS.labels(self.queue).inc(len(failures.dead_tags))
        if failures.reason:
            message = f"a part of {self.queue}'s dependencies is down: {failures.reason}"
            raise PartlyUnavailable(
                message, aside_tags=failures.aside_tags, dead_tags=failures.dead_tags
            ) from failures.reason
        return failures.dead_tags

    def _read_all(self, deliveries: Sequence[Delivery]) -> list[_DecodedDelivery]:
        """Pairs each delivery with its decoded event. Logs and skips unreadable deliveries."""
        decoded_deliveries = []
        for delivery in deliveries:
            try:
                decoded_deliveries.append(
                    (delivery, self.read(delivery.routing_key, delivery.body))
                )
            except Poison as error:
                log.error(
                    "%s: dead letter %r (%s): %s",
                    self.queue, delivery.message_id, delivery.routing_key, error,
                )  # fmt: skip
        return decoded_deliveries

    def read(self, routing_key: str, body: bytes) -> Event:
        """Decodes a message. Raises `Poison` if it is unreadable, too large or has no handler."""
        if routing_key not in self.handlers:
            raise Poison(f"{self.queue} does not handle {routing_key!r}")
        if len(body) > MAX_BODY_BYTES:
            raise Poison(f"larger than {MAX_BODY_BYTES} bytes")
        return decode(routing_key, body)

    def _handle(self, handler: Handler, group: Sequence[_DecodedDelivery]) -> set[int]:
        routing_key = group[0][0].routing_key
        parents = [delivery.traceparent for delivery, _ in group]
        started_at = perf_counter()
        try:
            with tracing.batch(f"{self.queue} {routing_key}", parents):
                handler([event for _, event in group])
        except (Unavailable, *OUTAGES) as error:
            MESSAGES_RETRIED.labels(self.queue).inc(len(group))
            if isinstance(error, NodeDown):
                raise
            raise Unavailable(f"a dependency of {self.queue} is down: {error}") from error
        except Exception:
            if len(group) > 1:  # retry one by one, to dead-letter only the failing events
                return set().union(*(self._handle(handler, [pair]) for pair in group))
            delivery = group[0][0]
            log.exception(
                "%s: dead letter %r (%s)", self.queue, delivery.message_id, delivery.routing_key
            )
            return {delivery.tag}
        HANDLER_SECONDS.labels(self.queue, routing_key).observe(perf_counter() - started_at)
        MESSAGES_HANDLED.labels(self.queue, routing_key).inc(len(group))
        return set()


def _group_key(decoded_delivery: _DecodedDelivery) -> tuple[str, bool]:
    delivery = decoded_delivery[0]
    return delivery.routing_key, delivery.is_repeated


@cache
def workers() -> dict[str, Worker]:
    """Returns the workers by name: a service's name, or `service.suffix` for further workers."""
    return {name: cast(Worker, import_string(path)) for name, path in settings.WORKERS.items()}
