"""A worker's writes are on a replica before it acknowledges its messages."""

import os
import signal
from collections.abc import Iterator
from typing import Any

import pytest

from common.errors import NodeDown
from common.redis import replication
from common.redis.commands import run, run_all
from common.redis.nodes import nodes
from deploy.local.conditions import wait_until
from deploy.local.redis_cluster import Node, RedisClusterServers
from tests.support.servers.redis_cluster import make_cluster, node_of, on_cluster, with_redis

pytestmark = [pytest.mark.real, pytest.mark.slow, pytest.mark.long]

NAMES = [f"key:{number}" for number in range(100)]


@pytest.fixture(scope="module")
def own_servers() -> Iterator[RedisClusterServers]:
    with make_cluster(3, 1) as servers:
        yield servers


@pytest.fixture
def cluster(own_servers: RedisClusterServers) -> Iterator[RedisClusterServers]:
    with on_cluster(own_servers):
        write()  # Redis hides replicas that nothing was written to
        wait_until(has_replicas)
        yield own_servers


@pytest.fixture
def master(cluster: RedisClusterServers) -> Node:
    """The master that has the first key."""
    return node_of(cluster, NAMES[0])


@pytest.fixture
def replica(cluster: RedisClusterServers, master: Node) -> Node:
    [found] = cluster.replicas_of(master)
    return found


def has_replicas() -> bool:
    nodes().refresh()
    return all(node.has_replica for node in nodes().all())


def write() -> None:
    assert set(run_all([("SET", name, "value") for name in NAMES])) == {b"OK"}


def read() -> list[Any]:
    return run_all([("GET", name) for name in NAMES], is_partial=True)


def waits() -> bool:
    """Whether everything that was written is on a replica."""
    write()
    try:
        replication.wait()
    except NodeDown:
        return False
    return True


def test_one_server_is_not_waited_for() -> None:
    run("SET", "key", "value")
    replication.wait()


def test_a_thread_that_wrote_nothing_waits_for_no_node() -> None:
    with with_redis("redis+cluster://127.0.0.1:1"):  # nothing listens there
        replication.wait()


def test_replicas_have_everything_afterwards(cluster: RedisClusterServers) -> None:
    write()
    replication.wait()

    replicas = [node for master in cluster.masters() for node in cluster.replicas_of(master)]
    assert sum(node.run("DBSIZE") for node in replicas) == len(NAMES)


def test_a_connection_that_closed_after_a_write_is_an_outage(master: Node) -> None:
    write()
    master.run("CLIENT KILL TYPE normal")
    run("GET", NAMES[0])

    with pytest.raises(NodeDown):
        replication.wait()
    assert waits()


@pytest.mark.long
def test_a_replica_that_hangs_is_an_outage_until_the_cluster_notices(
    cluster: RedisClusterServers, replica: Node
) -> None:
    assert waits()
    os.kill(replica.pid, signal.SIGSTOP)
    try:
        assert not waits()
        wait_until(waits, 30)
    finally:
        os.kill(replica.pid, signal.SIGCONT)
    cluster.wait_healthy()


def test_a_master_that_dies_after_a_write_is_an_outage_until_its_replica_took_over(
    cluster: RedisClusterServers, master: Node
) -> None:
    assert waits()
    write()
    master.kill()
    with pytest.raises(NodeDown):
        replication.wait()
    assert any(isinstance(reply, Exception) for reply in read())
    replication.wait()  # nothing was written to the dead node since

    wait_until(lambda: read() == [b"value"] * len(NAMES), 30)
    assert waits()
    cluster.restart(master)
    cluster.wait_healthy()


def test_a_write_is_not_confirmed_by_a_master_that_was_replaced(
    cluster: RedisClusterServers, master: Node, replica: Node
) -> None:
    assert waits()
    write()
    replica.run("CLUSTER FAILOVER FORCE")
    cluster.wait_healthy()
    wait_until(lambda: cluster.replicas_of(replica) == [master])
    with pytest.raises(NodeDown):
        replication.wait()
    assert waits()
