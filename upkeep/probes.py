"""The probes behind /ready, which find out which backends respond.

A busy process must not look as if its database were down: its traffic would move to the other
processes and overload them. So a result is shared by all requests within a second, and stays valid
for some seconds more while the next probe runs.

Backends are probed in parallel, each by one thread, so a server that hangs costs one thread.
"""

import os
import socket
import ssl
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import Future, wait
from functools import partial
from pathlib import Path
from queue import SimpleQueue
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from django.conf import settings
from django.db import close_old_connections, connections
from django.utils.module_loading import import_string
from grpc_health.v1 import health_pb2, health_pb2_grpc

from common import embedded_backends
from common.database.transactions import alias
from common.redis.client import single_use_client
from common.redis.cluster_state import read_state
from grpc_services import same_version
from grpc_services.channels import channel
from messaging import failure_log
from messaging.broker import broker, dead_queue
from messaging.worker import workers
from upkeep.disks import require_writable

if TYPE_CHECKING:
    from elasticsearch import Elasticsearch

Probe = Callable[[], None]

# A result is reused while it is fresh, and stays valid for longer while the next probe runs.
FRESH_SECONDS = 1.0
VALID_SECONDS = 5.0
# These limit a caller's wait for a first result, and for a refreshed result.
DEADLINE_SECONDS = 1.0
_REFRESH_SECONDS = 0.2
_TIMEOUT_SECONDS = 2.0
_NODE_TIMEOUT_SECONDS = 1.0  # for a cluster, whose nodes are asked one after the other

_lock = threading.Lock()
_runners: dict[str, _ProbeRunner] = {}


def run_probes(probes: Mapping[str, Probe]) -> dict[str, bool]:
    """Returns whether each backend is up. A probe that misses the deadline is reported as down."""
    with _lock:
        runners = {name: _runners.get(name) or _ProbeRunner(name) for name in probes}
        _runners.update(runners)
        have_results = all(runner.has_result() for runner in runners.values())
        results = [runners[name].start_probe(probe) for name, probe in probes.items()]
    wait(results, timeout=_REFRESH_SECONDS if have_results else DEADLINE_SECONDS)
    return {name: runner.is_up() for name, runner in runners.items()}


def reset() -> None:
    """Drops all results and threads. It runs after a fork, which does not copy threads."""
    global _lock
    _lock = threading.Lock()
    for runner in _runners.values():
        runner.stop()
    _runners.clear()


os.register_at_fork(after_in_child=reset)


class _ProbeRunner:
    """A backend's last result, and the thread that probes it."""

    def __init__(self, name: str) -> None:
        self._queue: SimpleQueue[tuple[Probe, Future[bool]] | None] = SimpleQueue()
        self._result: Future[bool] | None = None
        self._started_at = float("-inf")
        self._finished_at = float("-inf")
        self._was_up = False
        threading.Thread(target=self._run_probes, name=f"probe-{name}", daemon=True).start()

    def start_probe(self, probe: Probe) -> Future[bool]:
        now = time.monotonic()
        result = self._result
        if result is None or (result.done() and now - self._finished_at > FRESH_SECONDS):
            self._result = result = Future()
            self._started_at = now
            self._queue.put((probe, result))
        return result

    def has_result(self) -> bool:
        return time.monotonic() - self._finished_at < VALID_SECONDS

    def is_up(self) -> bool:
        result = self._result
        if result is not None and result.done():
            return result.result()
        return self._was_up and time.monotonic() - self._started_at < VALID_SECONDS

    def stop(self) -> None:
        self._queue.put(None)

    def _run_probes(self) -> None:
        while request := self._queue.get():
            probe, result = request
            try:
                probe()
            except Exception:
                self._was_up = False
            else:
                self._was_up = True
            self._finished_at = time.monotonic()
            result.set_result(self._was_up)
        connections.close_all()


def databases() -> dict[str, Probe]:
    """Returns the probes of this process's databases, without which it can do nothing."""
    services: dict[str, list[str]] = {}
    for service in settings.SERVICES:
        if service == "live":  # it has no database
            continue
        services.setdefault(alias(service), []).append(service)
    if len(services) == 1:
        return {"database": partial(database, *services)}
    return {
        f"{'+'.join(names)}_database": partial(database, using) for using, names in services.items()
    }


def other_backends() -> dict[str, Probe]:
    return {name: _build(**options) for name, options in settings.PROBES.items()}


def database(using: str) -> None:
    """Runs a query on a persistent connection, as PostgreSQL forks a process per connection."""
    close_old_connections()
    with connections[using].cursor() as cursor:
        cursor.execute("SELECT 1")


def redis(url: str) -> None:
    with single_use_client(url, timeout=_TIMEOUT_SECONDS) as client:
        client.ping()


def redis_cluster(urls: Sequence[str]) -> None:
    """Raises only if the whole cluster is down.

    An unserved slot is ignored, because moving the traffic to another process would not help.
    """
    if not read_state(urls, timeout=_NODE_TIMEOUT_SECONDS).is_ok:
        raise RuntimeError("the cluster is down")


def rabbitmq(url: str) -> None:
    """Opens a TCP connection, with TLS if the URL asks for it.

    It does not begin an AMQP handshake, because RabbitMQ logs unfinished handshakes.
    """
    parts = urlsplit(url)
    host, is_secure = parts.hostname or "localhost", parts.scheme == "amqps"
    address = (host, parts.port or (5671 if is_secure else 5672))
    with socket.create_connection(address, timeout=_TIMEOUT_SECONDS) as connection:
        if is_secure:
            _tls_context(url).wrap_socket(connection, server_hostname=host).close()


def _tls_context(url: str) -> ssl.SSLContext:
    import pika  # imported late, because web processes need it only here

    options = pika.URLParameters(url).ssl_options
    return options.context if options else ssl.create_default_context()


def elasticsearch(url: str) -> None:
    from elasticsearch import Elasticsearch  # a slow import, needed only with Elasticsearch

    with Elasticsearch(
        url, request_timeout=_TIMEOUT_SECONDS, max_retries=0, **settings.ELASTICSEARCH_TLS
    ) as client:
        if is_index_red(client):
            raise RuntimeError("the index is red")


def is_index_red(client: Elasticsearch) -> bool:
    """Returns whether the search index lacks a shard. Ignores the cluster's other indices."""
    name = settings.ELASTICSEARCH_INDEX
    health = client.cluster.health(index=f"{name}*", level="indices")
    # Either the index does not exist, or a restarted cluster has not found its indices yet.
    if not health["indices"]:
        return bool(health["status"] == "red")
    return any(
        index["status"] == "red"
        for index_name, index in health["indices"].items()
        if index_name == name or index_name.startswith(f"{name}-")
    )


def grpc(url: str, service: str) -> None:
    stub = health_pb2_grpc.HealthStub(channel(service))
    request = health_pb2.HealthCheckRequest(service=service)
    reply = stub.Check(request, timeout=_TIMEOUT_SECONDS, metadata=same_version.metadata())
    if reply.status != health_pb2.HealthCheckResponse.SERVING:
        raise RuntimeError(f"{url} is not serving")


def embedded() -> None:
    """Always succeeds, because an embedded backend is up as long as the process is."""


def embedded_redis() -> None:
    _require_one("redis")


def embedded_search() -> None:
    """Raises if the index exists twice, is damaged, or is on a disk that takes no files."""
    _require_one("search")
    if "search" not in settings.SERVICES:
        return
    # These are imported late, because only processes with the search service need them.
    from search.backends.sqlite import SqliteIndex
    from search.index import index

    if isinstance(embedded_index := index(), SqliteIndex):
        require_writable(Path(settings.SEARCH_INDEX["path"]).parent)
        embedded_index.check()


def media_folder() -> None:
    require_writable(Path(settings.MEDIA_ROOT))


def embedded_broker() -> None:
    """Raises if the embedded broker exists twice, has dead letters, or a loop does not work.

    Only our own code publishes to this broker, so a dead letter means that something is broken.
    """
    _require_one("broker")
    if failure_log.is_any_worker_broken():
        raise RuntimeError("a loop fails, or a worker is missing")
    close_old_connections()
    for worker in workers().values():
        if broker().depth(dead_queue(worker.queue)):
            raise RuntimeError(f"{worker.queue} has dead letters")


def _require_one(backend: str) -> None:
    """Raises if the backend has two instances, each of which would hold some of the data."""
    if embedded_backends.count(backend) > 1:
        raise RuntimeError(f"this process has more than one {backend}")


def _build(BACKEND: str, **options: Any) -> Probe:
    return partial(import_string(BACKEND), **options)
