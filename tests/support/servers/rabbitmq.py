"""Administers RabbitMQ, and defines the frames with which a proxy imitates an alarm."""

from collections.abc import Iterator
from contextlib import contextmanager
from urllib.parse import urlsplit

import pika
from django.conf import settings

from deploy.local.rabbitmq_management import call_management_api
from messaging.broker import aside_queue, dead_queue
from messaging.worker import Worker

# Parts of AMQP's frames.
PUBLISH = b"\x00\x3c\x00\x28"  # the class id and method id of Basic.Publish
BLOCKED = b"\x01\x00\x00\x00\x00\x00\x12\x00\x0a\x00\x3c\x0dlow on memory\xce"


def delete_queue(*names: str) -> None:
    with pika.BlockingConnection(pika.URLParameters(str(settings.RABBITMQ_URL))) as connection:
        for name in names:
            connection.channel().queue_delete(name)


def delete_queues_of(worker: Worker) -> None:
    delete_queue(worker.queue, dead_queue(worker.queue), aside_queue(worker.queue))


@contextmanager
def policy(queue: str, definition: dict[str, int]) -> Iterator[None]:
    """Sets a RabbitMQ policy during the block. Declare the queue inside the block."""
    url = str(settings.RABBITMQ_URL)
    path = f"policies{urlsplit(url).path}/{queue}"
    call_management_api(url, "PUT", path, {"pattern": f"^{queue}$", "definition": definition})
    try:
        yield
    finally:
        call_management_api(url, "DELETE", path)
