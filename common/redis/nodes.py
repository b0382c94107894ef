"""The nodes that hold the keys: one server, or the masters of a Redis Cluster.

`nodes()` hides the difference. Callers that can save work on a single server check
`settings.REDIS_IS_CLUSTER`.
"""

import os
import threading
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Self
from urllib.parse import urlsplit

import hiredis
import redis
from django.conf import settings
from django.core.cache import caches
from redis import RedisCluster
from redis.crc import REDIS_CLUSTER_HASH_SLOTS, key_slot

from common.redis.client import Value, redis_client

# The table of slots is read at most this often.
_REFRESH_SECONDS = 0.1


@dataclass(frozen=True, slots=True)
class Node:
    """A server, and how to connect to it."""

    address: str
    connection_class: Any = field(compare=False, repr=False)
    options: Mapping[str, Any] = field(compare=False, repr=False)
    has_replica: bool = field(default=False, compare=False)

    def connection(self) -> NodeConnection:
        """Returns an idle connection of this thread, for a `with` block."""
        idle_connections = _connections.idle.setdefault(self, [])
        connection = (
            idle_connections.pop() if idle_connections else NodeConnection(self, idle_connections)
        )
        connection.node = self  # updates `has_replica`
        return connection


def pack(*command: Value) -> bytes:
    """Encodes a command in Redis' wire format."""
    packed: bytes = hiredis.pack_command(command)  # type: ignore[arg-type]
    return packed


# The placeholder node for unassigned slots.
NO_NODE = Node("nowhere", None, {})


class _Connections(threading.local):
    def __init__(self) -> None:
        self.idle: dict[Node, list[NodeConnection]] = {}


_connections = _Connections()
os.register_at_fork(after_in_child=lambda: _connections.idle.clear())


def thread_connections() -> list[NodeConnection]:
    """Returns this thread's idle connections, which excludes any inside a `with` block."""
    return [
        connection
        for idle_connections in _connections.idle.values()
        for connection in idle_connections
    ]


class NodeConnection:
    """A connection to a node. After a failure, the next command reconnects."""

    def __init__(self, node: Node, idle: list[NodeConnection]) -> None:
        self.node = node
        self._idle = idle
        self.was_in_use = False  # it has received a reply since it was opened
        # The next two flags are reset whenever `common.redis.replication` waits for the replicas to
        # confirm the writes.
        self.has_written = self.has_closed_after_writing = False
        if node is NO_NODE:
            raise redis.ConnectionError("no node of the Redis Cluster has the slot")
        # RESP 2, because RESP 3 mixes other messages with the replies
        self._connection = node.connection_class(**{**node.options, "protocol": 2})

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._idle.append(self)

    def run(self, payload: bytes) -> Any:
        """Runs one command and returns its reply.

        The command is sent again if Redis had closed the connection while it was idle.
        """
        was_in_use = self.was_in_use
        try:
            self.send(payload)
            return self.receive(1)[0]
        except redis.ConnectionError:
            if not was_in_use:
                raise
        self.send(payload)
        return self.receive(1)[0]

    def send(self, payload: bytes) -> None:
        try:
            self._connection.send_packed_command([payload])
        except BaseException:
            self.close()
            raise

    def receive(self, count: int) -> list[Any]:
        """Returns the next replies. An error reply is a `redis.ResponseError` among them."""
        try:
            replies: list[Any] = self._connection.receive(count)
        except BaseException:  # otherwise the next command would read this command's reply
            self.close()
            raise
        self.was_in_use = True
        return replies

    def close(self) -> None:
        self._connection.disconnect()
        self.was_in_use = False
        self.has_closed_after_writing |= self.has_written


class OneServer:
    """All keys are on one server."""

    def __init__(self, client: redis.Redis) -> None:
        pool = client.connection_pool
        options = pool.connection_kwargs
        address = f"{options.get('host')}:{options.get('port')}/{options.get('db')} {id(pool)}"
        self._node = Node(address, pool.connection_class, options)

    def find(self, name: str) -> Node:
        return self._node

    def at(self, address: str) -> Node:
        return self._node

    def group(self, names: Sequence[str]) -> dict[Node, Sequence[int]]:
        """Returns the positions of the names, by the node that holds the key."""
        return {self._node: range(len(names))} if names else {}

    def all(self) -> Sequence[Node]:
        return [self._node]

    def refresh(
        self, *, after_seconds: float = _REFRESH_SECONDS, is_contradicted: bool = False
    ) -> None:
        """Does nothing, because a single server has no slots."""


class Cluster:
    """Each key is on the master that has the slot of its name."""

    def __init__(self, client: RedisCluster) -> None:
        self._client = client
        # All nodes have the options of the first node: password, timeouts, TLS.
        self._pool = client.get_redis_connection(client.get_nodes()[0]).connection_pool  # type: ignore[no-untyped-call]
        self._lock = threading.Lock()
        self._slots: Sequence[Node] = ()
        self._masters: Sequence[Node] = ()
        self._last_responder: list[str] = []  # asked first, which avoids nodes that hang
        self._read_at = float("-inf")

    def find(self, name: str) -> Node:
        return self._slot_table()[key_slot(name.encode())]

    def at(self, address: str) -> Node:
        return next((node for node in self.all() if node.address == address), self._node(address))

    def group(self, names: Sequence[str]) -> dict[Node, Sequence[int]]:
        groups: dict[Node, list[int]] = {}
        slots = self._slot_table()
        for position, name in enumerate(names):
            groups.setdefault(slots[key_slot(name.encode())], []).append(position)
        return dict(groups)

    def all(self) -> Sequence[Node]:
        self._slot_table()
        return self._masters

    def refresh(
        self, *, after_seconds: float = _REFRESH_SECONDS, is_contradicted: bool = False
    ) -> None:
        """Reloads the table of slots, unless it was loaded within the last `after_seconds`.

        `is_contradicted` means that a node's reply disagrees with the table. The node that supplied
        the table is then not preferred as the source.
        """
        with self._lock:
            if time.monotonic() - self._read_at < after_seconds:
                return
            if is_contradicted:
                self._last_responder = []
            slots = self._read_slots()
            self._masters = [node for node in dict.fromkeys(slots) if node is not NO_NODE]
            self._slots = slots
            self._read_at = time.monotonic()

    def _slot_table(self) -> Sequence[Node]:
        if not self._slots:
            self.refresh()
        return self._slots

    def _read_slots(self) -> list[Node]:
        """Returns each slot's master. Raises `redis.ConnectionError` if no node responds."""
        addresses = [*self._last_responder, *(node.address for node in self._masters)]
        options = settings.CACHES["default"]["OPTIONS"]
        # Also try the configured hostnames, which may resolve to other IP addresses by this time.
        addresses += map(_address, options["NODES"])
        for address in dict.fromkeys(addresses):
            try:
                with self._node(address).connection() as connection:
                    connection.send(pack("CLUSTER", "SLOTS"))
                    (ranges,) = connection.receive(1)
            except redis.ConnectionError, redis.TimeoutError:
                continue
            # a node that left the cluster knows no slots
            if ranges and not isinstance(ranges, redis.ResponseError):
                self._last_responder = [address]
                return self._parse(ranges, source_address=address)
        raise redis.ConnectionError("no node of the Redis Cluster answers")

    def _parse(self, ranges: Sequence[Any], *, source_address: str) -> list[Node]:
        slots: list[Node] = [NO_NODE] * REDIS_CLUSTER_HASH_SLOTS
        for first, last, master, *replicas in ranges:
            host = master[0].decode() if master[0] else source_address.rpartition(":")[0]
            node = self._node(f"{host}:{master[1]}", has_replica=bool(replicas))
            slots[first : last + 1] = [node] * (last + 1 - first)
        return slots

    def _node(self, address: str, *, has_replica: bool = False) -> Node:
        host, _, port = address.rpartition(":")
        options = self._pool.connection_kwargs | {"host": host, "port": int(port)}
        return Node(address, self._pool.connection_class, options, has_replica)


def _address(url: str) -> str:
    parts = urlsplit(url)
    return f"{parts.hostname}:{parts.port or 6379}"


Nodes = OneServer | Cluster

_nodes: dict[Any, Nodes] = {}
_creation_lock = threading.Lock()
_thread_state = threading.local()


def nodes() -> Nodes:
    """Returns the configured server or cluster."""
    cache = caches["default"]
    if getattr(_thread_state, "cache", None) is not cache:
        _thread_state.nodes, _thread_state.cache = _find_nodes(), cache
    cached_nodes: Nodes = _thread_state.nodes
    return cached_nodes


def _find_nodes() -> Nodes:
    client = redis_client()
    key = client if isinstance(client, RedisCluster) else client.connection_pool
    client_nodes = _nodes.get(key)
    if client_nodes is None:
        with _creation_lock:
            nodes_class = Cluster if isinstance(client, RedisCluster) else OneServer
            client_nodes = _nodes.setdefault(key, nodes_class(client))
    return client_nodes
