"""Messages that are set aside while a node of a Redis Cluster is down, on a real RabbitMQ."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

import pika
import pytest
from django.conf import settings

from common.errors import NodeDown
from deploy.local.conditions import wait_until
from messaging.backends.rabbitmq.messages import read_delivery
from messaging.backends.rabbitmq.queues import acknowledge
from messaging.broker import broker, dead_queue
from messaging.events import TweetLiked
from messaging.worker import Worker, workers
from tests.unit.messaging.recording import consuming, message

pytestmark = pytest.mark.real

QUEUE = "test_aside"
ASIDE = f"{QUEUE}.aside"
QUEUES = (QUEUE, dead_queue(QUEUE), ASIDE)


class Recorder:
    """A worker with a queue of its own, and the ids that it handled."""

    def __init__(self) -> None:
        self.handled: list[int] = []
        self.repeated: list[int] = []
        self.lost: set[int] = set()  # tweets on the node that is down
        self.worker = Worker(
            queue=QUEUE,
            handlers={"tweet.liked": self._handle},
            redelivery_handlers={"tweet.liked": self._handle_again},
        )

    def _handle(self, events: Sequence[TweetLiked]) -> None:
        found = [event.tweet_id for event in events]
        self.handled.extend(id for id in found if id not in self.lost)
        if self.lost.intersection(found):
            raise NodeDown("a node is down")

    def _handle_again(self, events: Sequence[TweetLiked]) -> None:
        self.repeated.extend(event.tweet_id for event in events)
        self._handle(events)


@pytest.fixture
def recorder(monkeypatch: pytest.MonkeyPatch, transactional_db: None) -> Iterator[Recorder]:
    recorder = Recorder()
    monkeypatch.setitem(workers(), "test", recorder.worker)
    broker().declare([recorder.worker])
    for queue in QUEUES:
        broker().purge(queue)
    yield recorder
    with pika.BlockingConnection(pika.URLParameters(str(settings.RABBITMQ_URL))) as connection:
        for queue in QUEUES:
            connection.channel().queue_delete(queue)


def test_other_messages_are_handled_meanwhile(recorder: Recorder) -> None:
    recorder.lost = {1}
    with consuming(recorder.worker):
        broker().publish([message(1)])
        wait_until(lambda: broker().depth(ASIDE) == 1)

        broker().publish([message(n) for n in range(2, 30)])
        wait_until(lambda: set(recorder.handled) >= set(range(2, 30)))
        assert 1 not in recorder.handled

        recorder.lost = set()
        wait_until(lambda: 1 in recorder.handled)
        assert 1 in recorder.repeated
        wait_until(lambda: all(broker().depth(queue) == 0 for queue in QUEUES))
    assert broker().depth(dead_queue(QUEUE)) == 0


def test_dead_letters_in_the_batch_are_not_set_aside(recorder: Recorder) -> None:
    recorder.lost = {1}
    broken = replace(message(2), body=b"not JSON")
    with consuming(recorder.worker):
        broker().publish([message(1), broken, message(3)])
        wait_until(lambda: broker().depth(dead_queue(QUEUE)) == 1)
        recorder.lost = set()
        wait_until(lambda: set(recorder.handled) == {1, 3})


def test_messages_come_back_whole_and_in_order(recorder: Recorder) -> None:
    recorder.lost = set(range(1, 6))
    sent = [replace(message(n), traceparent=f"00-{n:032x}-{n:016x}-01") for n in range(1, 6)]
    with consuming(recorder.worker):
        broker().publish(sent)
        wait_until(lambda: broker().depth(ASIDE) == 5)

    wait_until(lambda: broker().depth(QUEUE) == 5)
    with pika.BlockingConnection(pika.URLParameters(str(settings.RABBITMQ_URL))) as connection:
        channel = connection.channel()
        back = [read_delivery(*channel.basic_get(QUEUE)) for _ in sent]
    assert [(one.message_id, one.routing_key, one.body, one.traceparent) for one in back] == [
        (one.message_id, one.routing_key, one.body, one.traceparent) for one in sent
    ]
    assert all(one.is_repeated for one in back)
    recorder.lost = set()
    wait_until(lambda: broker().run_once(recorder.worker) == 5)
    assert recorder.handled == [1, 2, 3, 4, 5]


def test_a_crash_before_the_acknowledgement_loses_nothing(
    recorder: Recorder, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The message is then in both queues."""
    recorder.lost = {1}
    crashes: list[int] = []

    def crash(channel: Any, batch: Sequence[Any], dead: set[int]) -> None:
        if not crashes:
            crashes.append(len(batch))
            channel.connection.close()
        acknowledge(channel, batch, dead)

    monkeypatch.setattr("messaging.backends.rabbitmq.consumer.acknowledge", crash)
    broker().publish([message(1)])
    with consuming(recorder.worker):
        wait_until(lambda: crashes and recorder.repeated)
        recorder.lost = set()
        wait_until(lambda: 1 in recorder.handled)
        wait_until(lambda: all(broker().depth(queue) == 0 for queue in QUEUES))
    assert broker().depth(QUEUE) == 0
