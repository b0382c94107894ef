from collections.abc import Iterator

import pytest
from redis.cluster import ClusterNode, RedisCluster

from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.local.redis_cluster import SLOT_COUNT, RedisClusterServers
from tests.support.servers.redis_cluster import make_cluster

pytestmark = [pytest.mark.real, pytest.mark.slow, pytest.mark.long]

_KEYS = [f"key:{number}" for number in range(2000)]


@pytest.fixture
def servers() -> Iterator[RedisClusterServers]:
    with make_cluster() as servers:
        yield servers


@pytest.fixture
def client(servers: RedisClusterServers) -> Iterator[RedisCluster]:
    with RedisCluster(
        startup_nodes=[ClusterNode(ports.LOOPBACK, node.port) for node in servers.nodes]
    ) as client:
        yield client


def test_a_cluster_serves_all_slots_with_one_replica_each(servers: RedisClusterServers) -> None:
    masters = servers.masters()

    assert sum(map(servers.count_slots, masters)) == SLOT_COUNT
    assert [len(servers.replicas_of(master)) for master in masters] == [1, 1, 1]


def test_a_replica_takes_over_and_the_killed_master_returns_as_its_replica(
    servers: RedisClusterServers, client: RedisCluster
) -> None:
    write(client)
    [replica] = servers.replicas_of(servers.masters()[0])

    killed = servers.kill_master(0)
    servers.wait_healthy()
    assert servers.masters()[0] is replica
    assert has_all(client)

    servers.restart(killed)
    servers.wait_healthy()
    assert servers.replicas_of(replica) == [killed]


def test_slots_move_with_their_keys_to_a_new_master_and_back(
    servers: RedisClusterServers, client: RedisCluster
) -> None:
    write(client)
    first = servers.masters()[0]
    before = servers.count_slots(first)

    added = servers.add_master()
    servers.move_slots(first, added, 300)
    assert servers.count_slots(added) == 300
    assert added.run("DBSIZE") > 0
    assert has_all(client)

    servers.remove_node(added)
    assert sum(map(servers.count_slots, servers.masters())) == SLOT_COUNT
    assert servers.count_slots(first) == before
    assert has_all(client)


def test_nothing_is_left_running(servers: RedisClusterServers) -> None:
    nodes = [*servers.nodes, servers.add_replica(servers.masters()[0])]
    servers.end()

    assert not any(ports.is_taken(node.port) for node in nodes)


def write(client: RedisCluster) -> None:
    for key in _KEYS:
        client.set(key, key)
    wait_until(lambda: is_replicated(client))


def is_replicated(client: RedisCluster) -> bool:
    return all(client.wait(1, 1000, target_nodes=master) for master in client.get_primaries())


def has_all(client: RedisCluster) -> bool:
    return [client.get(key) for key in _KEYS] == [key.encode() for key in _KEYS]
