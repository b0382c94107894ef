"""Keeps tests and benchmarks from deleting data that is not theirs. Needs Django's settings.

A run claims each store before it uses it. It may claim a store that is empty, or that contains the
mark that an earlier run has written. A run removes its mark only after it has emptied the store, so
the next run can reuse the store of a run that was killed.
"""

from collections.abc import Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager, suppress
from dataclasses import dataclass
from typing import Any, Protocol
from urllib.parse import unquote, urlsplit

import httpx
import pika
import psycopg2
import redis
from django.conf import settings
from elasticsearch import ApiError, Elasticsearch
from pika.adapters.blocking_connection import BlockingChannel
from pika.exceptions import AMQPError, ChannelClosedByBroker, ProbableAccessDeniedError
from psycopg2 import sql
from psycopg2.extensions import parse_dsn

from deploy.local.errors import DeployError
from deploy.local.rabbitmq_management import call_management_api
from deploy.services.lifecycle import is_started_here
from messaging.broker import list_queues

MARK = "microblog_tests"

_LOOPBACK_NAMES = ("127.0.0.1", "localhost")
_EMPTY_DATABASE_SQL = "DROP SCHEMA public CASCADE; CREATE SCHEMA public"
_ERRORS = (psycopg2.Error, redis.RedisError, AMQPError, ApiError, httpx.HTTPError)


class Store(Protocol):
    """The data of one run on one server."""

    @property
    def url(self) -> str: ...

    def describe(self) -> str:
        """Returns the store's name and the variable that configures it."""

    def is_free(self) -> bool:
        """Returns whether the store is empty or marked. Changes nothing."""

    def mark(self) -> None:
        """Creates the store if needed, marks it, and deletes an earlier run's data."""

    def release(self) -> None:
        """Empties the store and removes the mark."""


@contextmanager
def claim(stores: Sequence[Store], *, are_reserved: bool = False) -> Iterator[None]:
    """Claims the stores. If any holds other data, raises DeployError before changing anything.

    `are_reserved` means that the stores' names are reserved for this run on the servers of `make
    services`. If this clone started those servers, the stores are claimed without the check.
    """
    for store in stores:
        with _explain_errors(store):
            if not (are_reserved and _is_on_own_server(store)) and not store.is_free():
                raise DeployError(
                    f"{_describe_location(store)} holds data that this run would delete: "
                    "name an empty one, or unset the variable to use `make services`"
                )
    with ExitStack() as stack:
        for store in stores:
            with _explain_errors(store):
                store.mark()
            stack.callback(store.release)
        yield


def _is_on_own_server(store: Store) -> bool:
    host, _, port = _address(store).rpartition(":")
    return host in _LOOPBACK_NAMES and port.isdigit() and is_started_here(int(port))


def _address(store: Store) -> str:
    return urlsplit(store.url).netloc.rpartition("@")[2]


def _describe_location(store: Store) -> str:
    return f"{store.describe()} at {_address(store)}"


@contextmanager
def _explain_errors(store: Store) -> Iterator[None]:
    try:
        yield
    except _ERRORS as error:
        reason = " ".join(str(error).split()) or type(error).__name__
        raise DeployError(f"{_describe_location(store)} can't be used: {reason}") from error


@dataclass(frozen=True)
class Database:
    """A PostgreSQL database. Its mark is an empty schema."""

    url: str
    variable: str = "DATABASE_URL"
    is_temporary: bool = False  # whether `release` drops it

    @property
    def name(self) -> str:
        return str(parse_dsn(self.url)["dbname"])

    def describe(self) -> str:
        return f"the database {self.name} ({self.variable})"

    def is_free(self) -> bool:
        return not self._exists() or bool(
            self._run(
                "SELECT WHERE to_regnamespace(%s) IS NOT NULL OR NOT EXISTS ("
                " SELECT FROM pg_class JOIN pg_namespace AS schema ON schema.oid = relnamespace"
                " WHERE nspname !~ '^(pg_|information_schema$)')",
                MARK,
            )
        )

    def mark(self) -> None:
        if not self._exists():
            self._run_on_server("CREATE DATABASE {}")
        self._run(f"CREATE SCHEMA IF NOT EXISTS {MARK}; {_EMPTY_DATABASE_SQL}")

    def release(self) -> None:
        if self.is_temporary:
            self._run_on_server("DROP DATABASE {} WITH (FORCE)")
        else:
            self._run(f"{_EMPTY_DATABASE_SQL}; DROP SCHEMA IF EXISTS {MARK}")

    def _exists(self) -> bool:
        query = "SELECT FROM pg_database WHERE datname = %s"
        return bool(self._run(query, self.name, database="postgres"))

    def _run_on_server(self, statement: str) -> None:
        self._run(sql.SQL(statement).format(sql.Identifier(self.name)), database="postgres")

    def _run(self, statement: str | sql.Composed, *values: str, database: str = "") -> int:
        """Executes the statement, and returns the number of rows that it selected or changed."""
        with closing(psycopg2.connect(self.url, dbname=database or self.name)) as connection:
            connection.autocommit = True
            with connection.cursor() as cursor:
                cursor.execute(statement, values or None)
                return cursor.rowcount


@dataclass(frozen=True)
class RedisDatabase:
    """A numbered database of Redis, or a whole cluster. Its mark is a key."""

    url: str
    is_cluster: bool = False

    def describe(self) -> str:
        return f"the Redis database {urlsplit(self.url).path.lstrip('/') or 0} (REDIS_URL)"

    def is_free(self) -> bool:
        with self._connect() as client:
            return bool(client.exists(MARK)) or next(client.scan_iter(count=1000), None) is None

    def mark(self) -> None:
        with self._connect() as client:
            empty_redis(client)

    def release(self) -> None:
        with self._connect() as client:
            client.flushdb()

    def _connect(self) -> Any:
        return (redis.RedisCluster if self.is_cluster else redis.Redis).from_url(self.url)


def empty_redis(client: Any) -> None:
    """Empties a claimed Redis database and keeps its mark."""
    client.flushdb()
    client.set(MARK, "")


@dataclass(frozen=True)
class Queues:
    """The workers' queues in a virtual host of RabbitMQ. Their mark is an extra queue."""

    url: str
    is_temporary: bool = False  # whether `mark` creates the virtual host and `release` deletes it

    def describe(self) -> str:
        return f"the virtual host {unquote(self._quoted_name())} (RABBITMQ_URL)"

    def is_free(self) -> bool:
        """Returns whether the queues are marked, or have neither messages nor consumers.

        Consumers matter because the queues of a healthy running site are empty too.
        """
        try:
            with self._connect() as connection:
                queues = {name: _find_queue(connection, name) for name in (MARK, *list_queues())}
        except ProbableAccessDeniedError:  # the virtual host is missing
            if self.is_temporary:
                return True
            raise
        return queues[MARK] is not None or not any(
            queue.message_count or queue.consumer_count for queue in queues.values() if queue
        )

    def mark(self) -> None:
        if self.is_temporary:
            self._manage("PUT")
        with self._connect() as connection:
            connection.channel().queue_declare(MARK, durable=True)
            _purge_queues(connection)

    def release(self) -> None:
        if self.is_temporary:
            self._manage("DELETE")
            return
        with self._connect() as connection:
            _purge_queues(connection)
            connection.channel().queue_delete(MARK)

    def _quoted_name(self) -> str:
        return urlsplit(self.url).path.removeprefix("/") or "%2F"

    def _connect(self) -> pika.BlockingConnection:
        return pika.BlockingConnection(pika.URLParameters(self.url))

    def _manage(self, method: str) -> None:
        call_management_api(self.url, method, f"vhosts/{self._quoted_name()}")


def _purge_queues(connection: pika.BlockingConnection) -> None:
    for name in list_queues():
        with _ignore_missing_queue(connection) as channel:
            channel.queue_purge(name)


def _find_queue(connection: pika.BlockingConnection, name: str) -> Any:
    """Returns the queue's message and consumer counts, or None if it is missing."""
    with _ignore_missing_queue(connection) as channel:
        return channel.queue_declare(name, passive=True).method
    return None


@contextmanager
def _ignore_missing_queue(connection: pika.BlockingConnection) -> Iterator[BlockingChannel]:
    """Yields a new channel, and ignores that RabbitMQ closes it if a queue is missing."""
    with suppress(ChannelClosedByBroker), connection.channel() as channel:
        yield channel


@dataclass(frozen=True)
class Index:
    """An Elasticsearch index and the indices of its rebuilds. Its mark is an unused template."""

    url: str
    name: str

    def describe(self) -> str:
        return f"the index {self.name} (ELASTICSEARCH_URL)"

    def is_free(self) -> bool:
        with self._connect() as client:
            if client.cluster.exists_component_template(name=self._mark_name()):
                return True
            if not (names := self._list_indices(client)):
                return True
            # Unlike a search, the statistics include documents that are not yet refreshed.
            stats = client.indices.stats(index=names, metric=["docs", "indexing"])
            totals = stats["_all"]["primaries"]
            return not (totals["docs"]["count"] or totals["indexing"]["index_total"])

    def mark(self) -> None:
        with self._connect() as client:
            client.cluster.put_component_template(name=self._mark_name(), template={})
            self._delete_indices(client)

    def release(self) -> None:
        with self._connect() as client:
            self._delete_indices(client)
            client.options(ignore_status=404).indices.delete_index_template(name=self.name)
            client.cluster.delete_component_template(name=self._mark_name())

    def _mark_name(self) -> str:
        return f"{MARK}_{self.name}"

    def _delete_indices(self, client: Elasticsearch) -> None:
        if names := self._list_indices(client):
            client.indices.delete(index=names)

    def _list_indices(self, client: Elasticsearch) -> list[str]:
        return list(client.indices.get(index=f"{self.name},{self.name}-*", ignore_unavailable=True))

    def _connect(self) -> Elasticsearch:
        return Elasticsearch(self.url, request_timeout=30, **settings.ELASTICSEARCH_TLS)
