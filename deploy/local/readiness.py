"""Waits until processes of the system are ready. Needs Django's settings."""

import socket
from contextlib import closing, suppress
from typing import Any
from urllib.parse import urlsplit

import pika
import psycopg2
import redis
from django.conf import settings
from pika.exceptions import AMQPError, ProbableAccessDeniedError

from common.database.transactions import alias
from common.ids import new_id
from deploy.local.probes import is_serving, responds
from deploy.local.processes import Process
from messaging.worker import workers

# These apply to URLs without a port. ELASTICSEARCH_URL must specify its port.
_DEFAULT_PORTS = {"PostgreSQL": 5432, "Redis": 6379, "RabbitMQ": 5672}


def find_server_problem() -> str | None:
    """Describes the first configured server that refuses connections or its URL's credentials."""
    for name, url, log_in in (
        ("PostgreSQL", settings.DATABASE_URL, _log_in_to_postgres),
        ("Redis", settings.REDIS_NODES[0], _log_in_to_redis),
        ("RabbitMQ", settings.RABBITMQ_URL, _log_in_to_rabbitmq),
        ("Elasticsearch", settings.ELASTICSEARCH_URL, None),
    ):
        parts = urlsplit(str(url))
        host, port = parts.hostname or "localhost", parts.port or _DEFAULT_PORTS[name]
        server = f"{name} at {host}:{port}"
        try:
            socket.create_connection((host, port), timeout=2).close()
        except OSError:
            return f"{server} is down"
        try:
            if log_in is not None:
                log_in()
        except (psycopg2.Error, redis.RedisError, AMQPError) as error:
            return f"{server} refuses the log-in: {' '.join(str(error.args[0]).split())}"
    return None


def _log_in_to_postgres() -> None:
    """Connects to a database that always exists."""
    connect("accounts", database="postgres").close()


def _log_in_to_redis() -> None:
    with redis.Redis.from_url(settings.REDIS_NODES[0]) as client:
        client.ping()


def _log_in_to_rabbitmq() -> None:
    with suppress(ProbableAccessDeniedError):  # the benchmarks make their virtual host later
        pika.BlockingConnection(pika.URLParameters(str(settings.RABBITMQ_URL))).close()


def grpc_address(server: Process, service: str) -> str:
    """Returns the address of a `run_grpc_server` process, once it serves."""
    port = server.wait_until(lambda: server.find_in_log(r"\(port (\d+)\)"))
    address = f"127.0.0.1:{port}"
    server.wait_until(lambda: is_serving(address, service))
    return address


def web_url(server: Process) -> str:
    """Returns the URL of a `runserver` or `serve` process, once it responds."""
    url: str = server.wait_until(lambda: server.find_in_log(r"(http://127\.0\.0\.1:\d+)/"))
    server.wait_until(lambda: responds(f"{url}/health"))
    return url


def monitor_url(process: Process) -> str:
    """Returns the URL at which the process serves its health and metrics."""
    url: str = process.wait_until(lambda: process.find_in_log(r"metrics on (http://\S+)"))
    return url


def wait_for_relay(relay: Process) -> None:
    """Waits until the outbox relay works, by inserting a dummy event that it must publish."""
    event_id = new_id()
    with closing(connect("tweets")) as connection, connection.cursor() as cursor:

        def is_published() -> bool:
            cursor.execute(
                "SELECT published_at FROM messaging_outboxevent WHERE id = %s", [event_id]
            )
            row: tuple[object] = cursor.fetchone()
            return row != (None,)

        cursor.execute(
            "INSERT INTO messaging_outboxevent (id, routing_key, body, created_at)"
            " VALUES (%s, 'tests.asked', '{}', now()); NOTIFY outbox",
            [event_id],
        )
        relay.wait_until(is_published)


def wait_for_worker(worker: Process, service: str) -> None:
    """Waits until the queue of the service's worker has a consumer."""
    queue = workers()[service].queue
    with pika.BlockingConnection(pika.URLParameters(str(settings.RABBITMQ_URL))) as connection:
        channel = connection.channel()
        worker.wait_until(
            lambda: channel.queue_declare(queue, passive=True).method.consumer_count > 0
        )


def connect(service: str, *, database: str | None = None) -> Any:
    """Connects to the service's database, or to another `database` on the same server.

    The psycopg2 connection is in autocommit mode.
    """
    options = settings.DATABASES[alias(service)]
    connection = psycopg2.connect(
        host=options["HOST"],
        port=options["PORT"],
        user=options["USER"],
        password=options["PASSWORD"],
        dbname=database or options["NAME"],
    )
    connection.autocommit = True
    return connection
