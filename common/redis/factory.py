"""Makes django_redis, and with it `redis_client`, use a client of a Redis Cluster.

`CACHES` uses this factory if `REDIS_URL` points to a cluster. The client belongs to the process:
all threads share it, its connections to each node, and its map of the slots.
"""

import threading
from typing import Any
from urllib.parse import urlsplit

import redis
from django.utils.functional import SimpleLazyObject
from django_redis.pool import ConnectionFactory
from redis.backoff import NoBackoff
from redis.cluster import ClusterNode, RedisCluster
from redis.exceptions import RedisClusterException
from redis.maint_notifications import MaintNotificationsConfig
from redis.retry import Retry

_clients: dict[str, _Client] = {}
_lock = threading.Lock()


class ClusterFactory(ConnectionFactory):  # type: ignore[misc]
    def connect(self, url: str) -> Any:
        """Returns the client or, if no node responds, a lazy client that connects on first use."""
        try:
            return self._find_or_make(url)
        except redis.ConnectionError:
            return SimpleLazyObject(lambda: self._find_or_make(url))

    def disconnect(self, connection: Any) -> None:
        connection.disconnect_connection_pools()

    def _find_or_make(self, url: str) -> _Client:
        if url not in _clients:
            client = self._make(url)
            with _lock:
                _clients.setdefault(url, client)
        return _clients[url]

    def _make(self, url: str) -> _Client:
        # With the scheme rediss://, redis-py would use its own connection class instead of ours.
        parameters = self.make_connection_params(url.replace("rediss://", "redis://", 1))
        try:
            return _Client(
                startup_nodes=[_node(node_url) for node_url in self.options["NODES"][1:]],
                # Discovery always starts at the nodes of REDIS_URL, because their hostnames may
                # later resolve to other IP addresses.
                dynamic_startup_nodes=False,
                require_full_coverage=False,  # keep working while some slots have no master
                # One retry is enough: a failure makes the client reload the slot map.
                retry=Retry(NoBackoff(), 1),
                maint_notifications_config=MaintNotificationsConfig(enabled=False),
                **parameters | self.pool_cls_kwargs,
            )
        except RedisClusterException as error:
            raise redis.ConnectionError(str(error)) from error


class _Client(RedisCluster):
    def execute_command(self, *args: Any, **options: Any) -> Any:
        """Runs a command. Raises `ConnectionError` if no node responds or serves the key's slot."""
        try:
            return super().execute_command(*args, **options)  # type: ignore[no-untyped-call]
        except RedisClusterException as error:
            raise redis.ConnectionError(str(error)) from error


def _node(url: str) -> ClusterNode:
    parts = urlsplit(url)
    return ClusterNode(parts.hostname, parts.port or 6379)  # type: ignore[no-untyped-call]
