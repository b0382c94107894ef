"""Doctor, /ready and the metrics while nodes of a Redis Cluster are killed and slots move."""

import os
import signal
from collections.abc import Iterable, Iterator

import pytest
from django.conf import settings

from common.redis.cluster_metrics import ClusterMetrics
from common.redis.cluster_state import SLOTS, read_state
from deploy.local.conditions import wait_until
from deploy.local.redis_cluster import Node, RedisClusterServers
from tests.support.servers.redis_cluster import make_cluster, on_cluster
from upkeep import probes
from upkeep.doctor.redis import check_redis
from upkeep.doctor.runner import run_check

pytestmark = [pytest.mark.real, pytest.mark.slow, pytest.mark.long]


@pytest.fixture(scope="module")
def cluster() -> Iterator[RedisClusterServers]:
    with make_cluster(node_timeout_seconds=1.0) as servers, on_cluster(servers):
        yield servers


@pytest.fixture(autouse=True)
def _healed(cluster: RedisClusterServers) -> Iterator[None]:
    """Each test leaves the cluster as it was."""
    yield
    for node in cluster.nodes:
        if not node.is_running:
            cluster.restart(node)
    cluster.wait_healthy()


def problems() -> list[str]:
    return [f"{each.component}: {each.text}" for each in check_redis() if each.is_problem]


def measure() -> dict[tuple[str, ...], float]:
    return {
        (
            sample.name.removeprefix("microblog_redis_cluster_"),
            *sample.labels.values(),
        ): sample.value
        for family in ClusterMetrics().collect()
        for sample in family.samples
    }


def is_ready() -> bool:
    try:
        probes.other_backends()["redis"]()
    except Exception:
        return False
    return True


def kill(cluster: RedisClusterServers, nodes: Iterable[Node]) -> None:
    """Returns when the other nodes know it. Replicas are killed first, so none takes over."""
    for node in nodes:
        node.kill()
    ids = {node.id for node in cluster.nodes if not node.is_running}
    wait_until(lambda: find_down() == ids)


def find_down() -> set[str]:
    state = read_state(settings.REDIS_NODES, timeout=1.0)
    return {node.id for node in state.nodes if not node.is_up}


@pytest.mark.usefixtures("cluster")
def test_a_healthy_cluster() -> None:
    assert problems() == []
    assert is_ready()

    found = measure()
    assert found["ok",] == 1
    assert found["nodes", "master", "up"] == found["nodes", "replica", "up"] == 3
    assert found["nodes", "master", "down"] == found["nodes", "replica", "down"] == 0
    assert found["unserved_slots",] == found["masters_without_replica",] == 0
    lags = [value for name, value in found.items() if name[0] == "replica_lag_bytes"]
    assert len(lags) == 3


def test_a_replica_is_down(cluster: RedisClusterServers) -> None:
    [master, *_] = cluster.masters()
    [replica] = cluster.replicas_of(master)
    kill(cluster, [replica])

    assert problems() == [
        f"redis: {master.address} has no replica",
        f"redis: {replica.address} is down",
    ]
    assert is_ready()
    assert measure()["nodes", "replica", "down"] == measure()["masters_without_replica",] == 1


def test_a_silent_replica_is_behind(cluster: RedisClusterServers) -> None:
    [master, *_] = cluster.masters()
    [replica] = cluster.replicas_of(master)
    warning = (f"redis {master.address}", f"its replica {replica.address} is behind")

    def list_warnings() -> list[tuple[str, str]]:
        return [(each.component, each.text) for each in check_redis() if each.is_warning]

    os.kill(replica.pid, signal.SIGSTOP)
    try:
        wait_until(lambda: warning in list_warnings(), 60)
    finally:
        os.kill(replica.pid, signal.SIGCONT)
    wait_until(lambda: warning not in list_warnings(), 60)


def test_slots_without_a_master_are_no_reason_to_stop_traffic(
    cluster: RedisClusterServers,
) -> None:
    [master, *_] = cluster.masters()
    kill(cluster, [*cluster.replicas_of(master), master])
    slots = measure()["unserved_slots",]

    assert 0 < slots < SLOTS
    assert f"redis: {int(slots):,} of its slots are not served" in problems()
    assert is_ready()


def test_most_masters_are_down(cluster: RedisClusterServers) -> None:
    for master in cluster.masters()[:2]:
        master.kill()
    left = [node for node in cluster.nodes if node.is_running]
    wait_until(lambda: {node.run("CLUSTER INFO")["cluster_state"] for node in left} == {"fail"})

    assert not is_ready()
    assert measure()["ok",] == 0
    assert any("a node cannot reach most masters" in problem for problem in problems())


def test_no_node_answers(cluster: RedisClusterServers) -> None:
    for node in cluster.nodes:
        node.kill()

    assert not is_ready()
    assert measure() == {("ok",): 0}
    [finding] = run_check("redis", check_redis)
    assert "does not answer" in finding.text


def test_a_move_of_slots_that_nobody_finishes(cluster: RedisClusterServers) -> None:
    source, target, _ = cluster.masters()
    [[slot, _]] = source.run("CLUSTER NODES")[source.address]["slots"]
    source.run("CLUSTER SETSLOT", slot, "MIGRATING", target.id)
    try:
        found = problems()
    finally:
        source.run("CLUSTER SETSLOT", slot, "STABLE")

    assert found == [f"redis {source.address}: slots are being moved from or to it"]


def test_a_node_that_evicts_and_needs_all_slots(cluster: RedisClusterServers) -> None:
    node = cluster.masters()[1]
    changed = {
        "maxmemory": "100mb",
        "maxmemory-policy": "allkeys-lru",
        "cluster-require-full-coverage": "yes",
    }
    before = {"maxmemory": "0", "maxmemory-policy": "noeviction"}
    for name, value in changed.items():
        node.run("CONFIG SET", name, value)
    try:
        found = problems()
    finally:
        for name, value in (before | {"cluster-require-full-coverage": "no"}).items():
            node.run("CONFIG SET", name, value)

    assert found == [
        f"redis {node.address}: evicts keys when it is full (allkeys-lru)",
        f"redis {node.address}: refuses all keys while a slot is not served",
    ]
