"""A Redis Cluster that a session's tests share, and helpers that kill nodes and move slots."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest
from django.test import override_settings
from redis.crc import key_slot

from common.redis.nodes import nodes
from deploy.local.ports import LOOPBACK
from deploy.local.redis_cluster import Node, RedisClusterServers
from tests.support.plugins.programs import require_program
from tests.support.settings import read_settings

# This is long enough to avoid failovers. A test that kills nodes starts a cluster of its own.
NODE_TIMEOUT_SECONDS = 15.0
_SETTINGS = ("REDIS_URL", "REDIS_NODES", "REDIS_IS_CLUSTER", "CACHES", "PROBES")


def make_cluster(*arguments: Any, **options: Any) -> RedisClusterServers:
    """Returns a cluster that is not started yet. Skips the test if Redis is not installed."""
    require_program("redis-server")
    require_program("redis-cli")
    return RedisClusterServers(*arguments, **options)


@pytest.fixture(scope="session")
def redis_cluster() -> Iterator[RedisClusterServers]:
    """Three masters without replicas, started when the first test asks for them.

    A test must flush them before it uses them.
    """
    with make_cluster(replicas=0, node_timeout_seconds=NODE_TIMEOUT_SECONDS) as servers:
        yield servers


def on_cluster(servers: RedisClusterServers, **environment: str) -> Any:
    """Returns settings in which `REDIS_URL` points to this cluster."""
    return with_redis(servers.url, **environment)


def with_redis(url: str, **environment: str) -> Any:
    """Returns settings with this `REDIS_URL`."""
    values = read_settings({"REDIS_URL": url, **environment})
    return override_settings(**{name: values[name] for name in _SETTINGS})


def node_of(servers: RedisClusterServers, key: str) -> Node:
    """Returns the node that has the key, according to our client's slot map."""
    address = nodes().find(key).address
    return next(node for node in servers.nodes if node.address == address)


def owner(cluster: RedisClusterServers, key: str) -> Node:
    """Returns the master that has the key, according to the cluster itself."""
    slot = key_slot(key.encode())
    for first, last, (_, port, *_), *_ in cluster.masters()[0].run("CLUSTER SLOTS"):
        if first <= slot <= last:
            return next(node for node in cluster.nodes if node.port == port)
    raise AssertionError(f"no node has {key}")


@contextmanager
def without(servers: RedisClusterServers, node: Node) -> Iterator[None]:
    """Kills the node for the duration of the block, and then restarts it without its data."""
    node.kill()
    try:
        yield
    finally:
        servers.restart(node)
        servers.wait_healthy()


class Move:
    """The move of one slot, step by step, as `redis-cli --cluster reshard` does it."""

    def __init__(self, servers: RedisClusterServers, key: str, target: Node) -> None:
        """Begins to move the key's slot."""
        self._servers = servers
        self._slot = str(key_slot(key.encode()))
        self._source, self._target = owner(servers, key), target
        target.run("CLUSTER SETSLOT", self._slot, "IMPORTING", self._source.id)
        self._source.run("CLUSTER SETSLOT", self._slot, "MIGRATING", target.id)

    def keys(self) -> list[str]:
        """Returns the keys that have not moved yet."""
        names: list[str] = self._source.run("CLUSTER GETKEYSINSLOT", self._slot, "1000")
        return names

    def take(self, *names: str) -> None:
        """Moves these keys."""
        if names:
            address = (LOOPBACK, str(self._target.port))
            self._source.run("MIGRATE", *address, "", "0", "5000", "KEYS", *names)

    def end(self) -> None:
        """Moves the other keys, and gives the slot to the target."""
        self.take(*self.keys())
        for node in (self._target, self._source, *self._servers.masters()):
            node.run("CLUSTER SETSLOT", self._slot, "NODE", self._target.id)
        self._servers.wait_healthy()


def count_errors(servers: RedisClusterServers, code: str) -> int:
    """Returns how often the nodes have replied with this error code, such as ASK."""
    statistics = (node.run("INFO", "errorstats").get(f"errorstat_{code}") for node in servers.nodes)
    return sum(int(entry["count"]) for entry in statistics if entry)
