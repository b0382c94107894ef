"""The promises of `messaging.broker.Broker`, tested on the backend in use."""

import threading
from collections.abc import Sequence
from dataclasses import replace

import pytest

from common.errors import Unavailable
from deploy.local.conditions import wait_until
from messaging.broker import broker, dead_queue
from messaging.events import TweetLiked
from messaging.worker import workers
from tests.support.servers.rabbitmq import delete_queue, policy
from tests.unit.messaging.recording import JUNK, Recorder, consuming, message

pytestmark = pytest.mark.embedded


@pytest.mark.core
def test_messages_are_handled_in_order_and_removed(recorder: Recorder):
    broker().publish([message(n) for n in range(1, 251)])
    assert broker().depth(recorder.worker.queue) == 250
    sizes = [broker().run_once(recorder.worker) for _ in range(4)]
    assert sizes == [100, 100, 50, 0]
    assert recorder.handled == list(range(1, 251))
    assert broker().depth(recorder.worker.queue) == 0


@pytest.mark.core
def test_an_unreadable_message_becomes_a_dead_letter_and_others_are_handled(recorder: Recorder):
    broker().publish([message(1), JUNK, message(2)])
    broker().run_once(recorder.worker)
    assert recorder.handled == [1, 2]
    wait_until(lambda: broker().depth(dead_queue(recorder.worker.queue)) == 1)
    (dead,) = broker().dead_letters(recorder.worker, 10)
    assert (dead.message_id, dead.routing_key, dead.body) == ("junk", "tweet.liked", b"junk")
    wait_until(
        lambda: broker().depth(dead_queue(recorder.worker.queue)) == 1
    )  # reading does not remove it


def test_dead_letters_can_be_moved_back_to_their_queue(recorder: Recorder, three_dead: list[str]):
    assert broker().send_back(recorder.worker, 10) == 3
    assert broker().depth(dead_queue(recorder.worker.queue)) == 0
    assert broker().depth(recorder.worker.queue) == 3


@pytest.fixture
def three_dead(recorder: Recorder) -> list[str]:
    """The ids of three dead letters."""
    ids = ["junk 1", "junk 2", "junk 3"]
    broker().publish([replace(JUNK, message_id=id) for id in ids])
    broker().run_once(recorder.worker)
    wait_until(lambda: broker().depth(dead_queue(recorder.worker.queue)) == 3)
    return ids


@pytest.mark.real
def test_dead_letters_return_to_a_queue_that_was_deleted(
    recorder: Recorder, three_dead: list[str]
) -> None:
    delete_queue(recorder.worker.queue)
    broker().close()  # the command is a new process

    assert broker().send_back(recorder.worker, 10) == 3

    assert broker().depth(recorder.worker.queue) == 3


@pytest.mark.real
def test_dead_letters_stay_where_they_are_if_their_queue_is_full(
    recorder: Recorder, three_dead: list[str]
) -> None:
    queue = recorder.worker.queue
    delete_queue(queue)
    with policy(queue, {"max-length": 1}):
        broker().declare([recorder.worker])
        wait_until(lambda: broker().publish([message(1)]))  # the limit is soft

        assert broker().send_back(recorder.worker, 10) == 0

    wait_until(lambda: broker().depth(dead_queue(queue)) == 3)


@pytest.mark.real
def test_dead_letters_survive_any_number_of_looks(recorder: Recorder) -> None:
    """20 is the default delivery limit of RabbitMQ 4."""
    dead = dead_queue(recorder.worker.queue)
    delete_queue(dead)
    with policy(dead, {"delivery-limit": 20}):
        broker().declare([recorder.worker])
        broker().publish([replace(JUNK, queue=dead)])
        for _ in range(25):
            wait_until(lambda: broker().dead_letters(recorder.worker, 10))


@pytest.mark.real
def test_a_message_whose_only_queue_was_deleted_is_refused(
    recorder: Recorder, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The relay stores it, declares the queue and publishes it again."""
    worker = replace(recorder.worker, handlers={"tests.asked": lambda _: None})
    monkeypatch.setitem(workers(), "test", worker)
    asked = replace(message(1), routing_key="tests.asked")
    broker().declare([worker])
    assert broker().publish([asked]) == []
    delete_queue(worker.queue)

    assert broker().publish([asked]) == [replace(asked, queue=worker.queue)]


@pytest.mark.core
def test_an_outage_keeps_the_messages_in_the_queue(recorder: Recorder):
    broker().publish([message(1)])
    recorder.outage = True
    with pytest.raises(Unavailable):
        broker().run_once(recorder.worker)
    broker().close()
    recorder.outage = False
    wait_until(lambda: broker().run_once(recorder.worker) == 1)
    assert recorder.handled == [1]


def test_a_consumer_handles_new_messages(recorder: Recorder):
    with consuming(recorder.worker):
        broker().publish([message(n) for n in range(1, 301)])
        wait_until(lambda: len(recorder.handled) == 300)
    assert recorder.handled == list(range(1, 301))
    assert broker().depth(recorder.worker.queue) == 0


def test_a_consumer_retries_after_an_outage_of_a_dependency(recorder: Recorder):
    recorder.outage = True
    with consuming(recorder.worker):
        broker().publish([message(1), message(2)])
        recorder.outage = False
        wait_until(lambda: recorder.handled == [1, 2])


def test_a_consumer_stopped_during_an_outage_keeps_its_messages_in_the_queue(recorder: Recorder):
    recorder.outage = True
    with consuming(recorder.worker):
        broker().publish([message(1)])
    recorder.outage = False
    wait_until(lambda: broker().run_once(recorder.worker) == 1)
    assert recorder.handled == [1]


def test_two_consumers_share_the_work(recorder: Recorder):
    with consuming(recorder.worker), consuming(recorder.worker):
        broker().publish([message(n) for n in range(1, 101)])
        wait_until(lambda: set(recorder.handled) == set(range(1, 101)))


@pytest.mark.real
def test_a_second_consumer_helps_a_busy_one(recorder: Recorder):
    """The worker handles single messages, as it does with slices."""
    is_busy, is_helped = threading.Event(), threading.Event()

    def handle(events: Sequence[TweetLiked]) -> None:
        if events[0].tweet_id == 1:
            is_busy.set()
            is_helped.wait(10)
        else:
            is_helped.set()

    recorder.worker = replace(recorder.worker, handlers={"tweet.liked": handle}, batch=1)
    broker().publish([message(n) for n in range(1, 101)])
    with consuming(recorder.worker):
        assert is_busy.wait(10)
        with consuming(recorder.worker):
            assert is_helped.wait(5)
