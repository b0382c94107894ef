"""The state of a Redis Cluster, as one of its nodes sees it.

The `doctor` command, `/ready` and the metrics read it. Requests don't: their client discovers the
nodes itself.
"""

import random
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

import redis

from common.redis.client import single_use_client

SLOTS = 16_384


@dataclass(frozen=True, slots=True)
class Node:
    id: str
    url: str
    address: str
    is_master: bool
    is_up: bool  # according to the majority of masters
    master_id: str  # set only for a replica
    slots: int


@dataclass(frozen=True, slots=True)
class ClusterState:
    is_ok: bool  # False if the node refuses all keys because it cannot reach most masters
    nodes: tuple[Node, ...]

    @property
    def unserved_slots(self) -> int:
        """The number of slots whose master is down or missing. Commands on their keys fail."""
        return SLOTS - sum(node.slots for node in self.nodes if node.is_up)

    @property
    def masters_without_replica(self) -> list[Node]:
        """The masters that have slots, but no running replica that could take over."""
        replicated_ids = {
            node.master_id for node in self.nodes if not node.is_master and node.is_up
        }
        return [
            node
            for node in self.nodes
            if node.is_master and node.is_up and node.slots and node.id not in replicated_ids
        ]


def read_state(urls: Sequence[str], *, timeout: float) -> ClusterState:
    """Asks the nodes in random order until one responds. If none does, raises the last error."""
    error: Exception = redis.ConnectionError("no nodes")
    for url in random.sample(urls, len(urls)):
        try:
            with (
                single_use_client(url, timeout=timeout) as client,
                client.pipeline(transaction=False) as pipeline,
            ):
                pipeline.execute_command("CLUSTER INFO")
                pipeline.execute_command("CLUSTER NODES")
                information, nodes = pipeline.execute()
        except (redis.ConnectionError, redis.TimeoutError) as node_error:
            error = node_error
            continue
        return ClusterState(
            information["cluster_state"] == "ok",
            tuple(_read_node(url, address, node) for address, node in nodes.items()),
        )
    raise error


def _read_node(url: str, address: str, info: dict[str, Any]) -> Node:
    flags = info["flags"].split(",")
    host, _, port = address.rpartition(":")
    node_address = f"{info['hostname'] or host}:{port}"
    parts = urlsplit(url)
    user, at, _ = parts.netloc.rpartition("@")
    return Node(
        id=info["node_id"],
        url=parts._replace(netloc=f"{user}{at}{node_address}").geturl(),
        address=node_address,
        is_master="master" in flags,
        is_up=not {"fail", "noaddr", "handshake"} & set(flags),
        master_id=info["master_id"],
        slots=sum(int(span[-1]) - int(span[0]) + 1 for span in info["slots"]),
    )
