"""The process ids of the four servers, as they report them."""

from collections.abc import Iterator
from contextlib import closing

import redis
from django.conf import settings

from benchmarks.cpu import find_parent, is_process
from benchmarks.http_load import Connection, request
from deploy.local.rabbitmq_management import call_management_api
from deploy.local.readiness import connect

# The servers' process names, as in /proc/<pid>/comm.
POSTGRES, REDIS, RABBITMQ, ELASTICSEARCH = "postgres", "redis-server", "beam.smp", "java"


def find() -> dict[str, int] | None:
    """Returns each server's root pid by command, or None if a server runs in a container."""
    pids = {command: pid for pid, command in _find()}
    return pids if all(is_process(pid, command) for command, pid in pids.items()) else None


def _find() -> Iterator[tuple[int, str]]:
    """Yields pids and the names of their commands."""
    with closing(connect("tweets")) as connection, connection.cursor() as cursor:
        cursor.execute("SELECT pg_backend_pid()")
        [backend] = cursor.fetchone()
        yield find_parent(backend), POSTGRES
    with closing(redis.Redis.from_url(str(settings.REDIS_URL))) as client:
        yield client.info("server")["process_id"], REDIS
    [node] = call_management_api(str(settings.RABBITMQ_URL), "GET", "nodes")
    yield int(node["os_pid"]), RABBITMQ
    elasticsearch = Connection(str(settings.ELASTICSEARCH_URL))
    nodes = elasticsearch.fetch_json(request("GET", "/_nodes/process"))["nodes"]
    elasticsearch.close()
    [node] = nodes.values()
    yield node["process"]["id"], ELASTICSEARCH
