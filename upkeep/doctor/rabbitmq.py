"""Checks RabbitMQ and its queues."""

from collections.abc import Iterator
from contextlib import closing
from urllib.parse import urlsplit

import pika
from django.conf import settings
from pika.exceptions import AMQPError, ChannelClosedByBroker

from common.errors import Unavailable
from messaging.backends.rabbitmq.connections import connect, reason
from messaging.backends.rabbitmq.publisher import Publisher
from messaging.broker import dead_queue
from messaging.worker import Worker, workers
from upkeep.doctor.findings import (
    TIMEOUT_SECONDS,
    Finding,
    check_dead_letters,
    check_version,
)
from upkeep.doctor.hosts import check_cluster_version, has_several_hosts

MAX_QUEUED = 10_000
MIN_RABBITMQ_VERSION = (3, 10)  # the first version whose quorum queues dead-letter at least once


def check_rabbitmq() -> Iterator[Finding]:
    if not settings.RABBITMQ_URL:
        yield Finding("rabbitmq", "embedded")
        return
    parameters = pika.URLParameters(settings.RABBITMQ_URL)
    parameters.socket_timeout = TIMEOUT_SECONDS
    try:
        connection = connect(parameters)
    except AMQPError as error:
        raise ConnectionError(
            f"{urlsplit(settings.RABBITMQ_URL).hostname}: {reason(error)}"
        ) from error
    with closing(connection):
        yield from _check_publishing(parameters)
        for name, worker in workers().items():
            yield _check_queue(connection, worker, command=f"run_{name.partition('.')[0]}_worker")
            dead_queue_state = _declare_passively(connection, dead_queue(worker.queue))
            yield from check_dead_letters(
                worker, dead_queue_state.message_count if dead_queue_state is not None else 0
            )


def _check_publishing(parameters: pika.URLParameters) -> Iterator[Finding]:
    publisher = Publisher(parameters)
    try:
        version = publisher.server_version
        yield check_version("rabbitmq", "RabbitMQ", version, MIN_RABBITMQ_VERSION)
        if has_several_hosts():
            yield from check_cluster_version(version)
        publisher.wait()
    except Unavailable as error:
        remedy = "free memory or disk: rabbitmqctl status names the alarm"
        yield Finding("rabbitmq", error.message, remedy)
    finally:
        publisher.close()


def _check_queue(connection: pika.BlockingConnection, worker: Worker, *, command: str) -> Finding:
    declaration = _declare_passively(connection, worker.queue)
    if declaration is None:
        return Finding(worker.queue, "the queue is missing", f"start run_outbox_relay or {command}")
    messages, consumers = declaration.message_count, declaration.consumer_count
    text = f"{messages} messages, {consumers} consumers"
    if not consumers:
        return Finding(worker.queue, text, f"start {command}")
    return Finding(worker.queue, text, f"start more {command}" if messages > MAX_QUEUED else "")


def _declare_passively(
    connection: pika.BlockingConnection, queue: str
) -> pika.spec.Queue.DeclareOk | None:
    channel = connection.channel()  # RabbitMQ closes it if the queue is missing
    try:
        declaration = channel.queue_declare(queue, passive=True)
    except ChannelClosedByBroker:
        return None
    channel.close()
    return declaration.method
