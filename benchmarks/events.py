"""Builds events, both as AMQP messages and as the deliveries that a worker receives."""

from collections.abc import Iterable, Sequence

from benchmarks import amqp
from benchmarks.samples import CheckFailed
from common.ids import created_at
from messaging.codec import encode
from messaging.events import Event, TweetCreated
from messaging.worker import Delivery, Worker


def make_created_event(id: int, user_id: int, content: str = "The first snow.") -> TweetCreated:
    return TweetCreated(
        id=id, user_id=user_id, content=content, parent_id=None, created_at=created_at(id)
    )


def message(event: TweetCreated) -> amqp.Message:
    return amqp.properties(str(event.id), event.routing_key), encode(event).encode()


def delivery(id: int, event: Event) -> Delivery:
    body = encode(event).encode()
    return Delivery(tag=id, message_id=str(id), routing_key=event.routing_key, body=body)


def handle(worker: Worker, batches: Iterable[Sequence[Delivery]]) -> None:
    for batch in batches:
        if worker.process(batch):
            raise CheckFailed("the handler dead-lettered messages")
