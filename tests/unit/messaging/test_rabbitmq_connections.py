"""Connections to RabbitMQ: outages, heartbeats, confirms."""

import socket
import threading
from collections.abc import Iterator, Sequence
from dataclasses import replace

import pytest

from common.errors import Unavailable
from deploy.local.conditions import wait_until
from messaging.backends.rabbitmq import broker as module
from messaging.backends.rabbitmq import connections, publisher
from messaging.backends.rabbitmq.broker import RabbitMQBroker
from messaging.broker import Broker, Message, broker, dead_queue
from messaging.events import TweetLiked
from tests.support.channels import CLOSED_PORT
from tests.support.servers.proxy import rabbitmq_proxy
from tests.support.servers.rabbitmq import BLOCKED, PUBLISH
from tests.unit.messaging.recording import JUNK, Recorder, message

pytestmark = pytest.mark.real

HEARTBEAT = b"\x08\x00\x00\x00\x00\x00\x00\xce"  # an AMQP frame
CLOSED = f"amqp://test:test@127.0.0.1:{CLOSED_PORT}/%2F"


@pytest.fixture(params=["refused", "not known"])
def reason(request: pytest.FixtureRequest, recorder: Recorder) -> Iterator[str]:
    """Why `CLOSED` cannot be reached. A name is not known while a cluster moves the broker."""

    def fail(*_: object, **__: object) -> None:
        raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")

    with pytest.MonkeyPatch.context() as patch:
        if request.param == "not known":
            patch.setattr(socket, "getaddrinfo", fail)
        yield request.param


def test_a_broker_that_is_down_is_an_outage(reason: str, recorder: Recorder):
    down = RabbitMQBroker(CLOSED)
    for call in (
        lambda: down.publish([message(1)]),
        lambda: down.depth("general_tweets"),
        lambda: down.declare([recorder.worker]),
    ):
        with pytest.raises(Unavailable, match=reason):
            call()


class FirstPause(threading.Event):
    """A stop event that is set by the first wait for it."""

    def wait(self, timeout: float | None = None) -> bool:
        self.set()
        return True


def test_a_worker_retries_while_the_broker_is_down(
    reason: str, recorder: Recorder, caplog: pytest.LogCaptureFixture
):
    RabbitMQBroker(CLOSED).consume(recorder.worker, FirstPause())

    assert "RabbitMQ is down" in caplog.text


def test_a_worker_retries_while_the_broker_does_not_answer_the_handshake(
    recorder: Recorder, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
):
    monkeypatch.setattr(connections, "CONNECT_SECONDS", 0.2)
    with rabbitmq_proxy() as (url, proxy):
        proxy.stall()
        RabbitMQBroker(url).consume(recorder.worker, FirstPause())

    assert "RabbitMQ is down" in caplog.text


@pytest.mark.slow
def test_heartbeats_are_sent_while_a_handler_runs(
    recorder: Recorder, monkeypatch: pytest.MonkeyPatch
):
    """RabbitMQ closes a connection after two missed heartbeats and delivers its messages again."""
    stop, deliveries = threading.Event(), list[int]()

    monkeypatch.setattr(module, "HEARTBEAT_SECONDS", 1)
    broker().publish([message(1), message(2)])
    with rabbitmq_proxy() as (url, proxy):

        def handle(events: Sequence[TweetLiked]) -> None:
            deliveries.extend(event.tweet_id for event in events)
            if 2 in deliveries:  # the two messages may come in one batch or in two
                stop.set()
            proxy.start_counting(HEARTBEAT)
            wait_until(lambda: proxy.count >= 8, seconds=10)

        slow = replace(recorder.worker, handlers={"tweet.liked": handle})
        RabbitMQBroker(url).consume(slow, stop)

    assert deliveries == [1, 2]
    assert broker().depth(slow.queue) == 0


@pytest.mark.long
def test_the_messages_of_a_silent_consumer_return_within_a_minute(recorder: Recorder):
    """A host that dies closes no connection."""
    stop, queue = threading.Event(), recorder.worker.queue
    broker().publish([message(1)])
    with rabbitmq_proxy() as (url, proxy):

        def fall_silent(events: Sequence[TweetLiked]) -> None:
            proxy.stall()
            stop.set()
            try:
                wait_until(lambda: broker().depth(queue) == 1, seconds=55)
            finally:
                depths.append(broker().depth(queue))
                proxy.resume()

        depths: list[int] = []
        silent = replace(recorder.worker, handlers={"tweet.liked": fall_silent})
        RabbitMQBroker(url).consume(silent, stop)

    assert depths == [1]


def test_a_worker_reconnects_if_broker_and_dependency_fail_during_a_handler(
    recorder: Recorder, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
):
    stop, deliveries = threading.Event(), list[int]()
    monkeypatch.setattr(module, "HEARTBEAT_SECONDS", 1)
    broker().publish([message(1)])
    with rabbitmq_proxy() as (url, proxy):

        def handle(events: Sequence[TweetLiked]) -> None:
            if "lost during a handler" not in caplog.text:
                proxy.cut()
                wait_until(lambda: "lost during a handler" in caplog.text, seconds=10)
                raise Unavailable("a dependency is down")
            stop.set()
            deliveries.extend(event.tweet_id for event in events)

        failing = replace(recorder.worker, handlers={"tweet.liked": handle})
        RabbitMQBroker(url).consume(failing, stop)

    assert deliveries == [1]
    assert broker().depth(failing.queue) == 0


@pytest.mark.parametrize(
    ("reply", "reason"),
    [(BLOCKED, "low on memory"), (b"", "no confirm within")],
    ids=["alarm", "slow"],
)
def test_a_batch_without_a_confirm_is_not_published_again(
    reply: bytes, reason: str, recorder: Recorder, monkeypatch: pytest.MonkeyPatch
) -> None:
    """During an alarm RabbitMQ reads nothing, and handles everything afterwards."""
    monkeypatch.setattr(publisher, "_CONFIRM_SECONDS", 0.2)
    with rabbitmq_proxy() as (url, proxy):
        blocked = RabbitMQBroker(url)
        blocked.publish([message(1)])
        proxy.stall(after=PUBLISH, reply=reply)
        for last in (4, 5, 6):
            with pytest.raises(Unavailable, match=reason):
                blocked.publish([message(n) for n in range(2, last)])
        proxy.resume()
        wait_until(lambda: publishes(blocked, [message(n) for n in range(2, 6)]))
        wait_until(lambda: publishes(blocked, [message(2)]))  # is a new one now
        blocked.close()

    assert broker().depth(recorder.worker.queue) == 6


def publishes(broker: Broker, messages: Sequence[Message]) -> bool:
    try:
        return broker.publish(messages) == []
    except Unavailable:
        return False


def test_heartbeats_are_sent_between_batches(
    recorder: Recorder, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Otherwise the next batch would find out that the connection is dead."""
    monkeypatch.setattr(module, "PUBLISHER_HEARTBEAT_SECONDS", 1)
    with rabbitmq_proxy() as (url, proxy):
        quiet = RabbitMQBroker(url)
        quiet.publish([message(1)])
        proxy.start_counting(HEARTBEAT)
        wait_until(lambda: proxy.count >= 2)
        quiet.close()


def test_connections_that_the_broker_closed_can_be_closed() -> None:
    with rabbitmq_proxy() as (url, proxy):
        broker = RabbitMQBroker(url)
        broker.publish([message(1)])
        depth = broker.depth(dead_queue("general_tweets"))
        assert proxy.cut() == 2
        broker.close()
        assert broker.depth(dead_queue("general_tweets")) == depth  # on a new connection
        broker.close()


@pytest.mark.parametrize(
    "last", [b"\x00\x0a\x00\x29", b"\x00\x14\x00\x0b", b"\x00\x55\x00\x0b"],
    ids=["connection open", "channel open", "confirms on"],
)  # fmt: skip
def test_a_broker_that_dies_during_the_handshake_is_an_outage(last: bytes):
    with rabbitmq_proxy() as (url, proxy):
        proxy.close_after(last)
        down: Broker = RabbitMQBroker(url)
        for _ in range(2):
            with pytest.raises(Unavailable):
                down.publish([message(1)])


def test_a_batch_takes_few_system_calls(recorder: Recorder, monkeypatch: pytest.MonkeyPatch):
    broker().publish([message(1)])  # connects
    sent: list[int] = []
    send = socket.socket.send

    def count(self: socket.socket, data: bytes, *flags: int) -> int:
        sent.append(len(data))
        return send(self, data, *flags)

    monkeypatch.setattr(socket.socket, "send", count)
    large = replace(JUNK, body=b"a" * 300_000)  # several frames
    broker().publish([message(2), large, *map(message, range(3, 300))])

    assert sum(sent) > 300_000
    assert len(sent) < 30  # each message has three frames
    assert broker().depth(recorder.worker.queue) == 300
