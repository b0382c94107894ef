"""The clients of a Redis Cluster: django_redis and `redis_client`."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

import pytest
import redis
from django.core.cache import cache
from redis.cluster import RedisCluster

from common.errors import OUTAGES
from common.redis.client import redis_client
from deploy.local.redis_cluster import RedisClusterServers, Security
from tests.support.servers.certificates import Authority
from tests.support.servers.redis_cluster import make_cluster, on_cluster
from upkeep import probes
from upkeep.doctor.redis import check_redis

pytestmark = [pytest.mark.real, pytest.mark.slow]

_KEYS = [f"key:{number}" for number in range(100)]


@pytest.fixture
def cluster(redis_cluster: RedisClusterServers) -> Iterator[RedisClusterServers]:
    with on_cluster(redis_cluster):
        redis_client().flushdb()
        yield redis_cluster


@pytest.fixture
def own_cluster() -> Iterator[RedisClusterServers]:
    """One whose nodes the test kills."""
    with make_cluster(replicas=0) as servers, on_cluster(servers):
        yield servers


@pytest.mark.usefixtures("cluster")
def test_the_cache_keeps_values_in_the_cluster() -> None:
    for key in _KEYS:
        cache.set(key, key, 60)

    assert [cache.get(key) for key in _KEYS] == _KEYS
    assert cache.get("another") is None


@pytest.mark.usefixtures("cluster")
def test_all_threads_share_one_client() -> None:
    assert isinstance(redis_client(), RedisCluster)
    assert redis_client().ping()  # connects

    with ThreadPoolExecutor(8) as threads:
        clients = set(threads.map(lambda _: id(redis_client().nodes_manager), range(16)))
    assert len(clients) == 1


@pytest.mark.long
def test_keys_of_a_dead_node_are_an_outage_and_others_are_served(
    own_cluster: RedisClusterServers,
) -> None:
    for key in _KEYS:
        redis_client().set(key, "value")
    dead = own_cluster.kill_master(0)

    answered = 0
    for key in _KEYS:
        with suppress(*OUTAGES):
            assert redis_client().get(key) == b"value"
            answered += 1
    assert 0 < answered < len(_KEYS)
    assert cache.get("key") in (None, "value")  # raises nothing

    own_cluster.restart(dead)
    own_cluster.wait_healthy()
    assert all(redis_client().set(key, "value") for key in _KEYS)


@pytest.mark.long
def test_a_process_starts_and_recovers_without_the_cluster(
    own_cluster: RedisClusterServers,
) -> None:
    """The first use of the client fails, and a later one succeeds."""
    for node in own_cluster.nodes:
        node.kill()

    with pytest.raises(redis.ConnectionError):
        redis_client().ping()
    cache.set("key", 1)
    assert cache.get("key") is None

    for node in own_cluster.nodes:
        own_cluster.restart(node)
    own_cluster.wait_healthy()
    cache.set("key", 1)
    assert cache.get("key") == 1


@pytest.mark.parametrize("has_authority", [True, False])
@pytest.mark.long
def test_each_client_speaks_tls_and_verifies_the_nodes(tmp_path: Path, has_authority: bool) -> None:
    signer = Authority(tmp_path, is_minimal=True)
    security = Security("a/b@c", *signer.issue("server", is_for_localhost=False), signer.file)
    authority = signer.file if has_authority else Authority(tmp_path, "other").file
    with (
        make_cluster(replicas=0, security=security) as servers,
        on_cluster(servers, TLS_CA_FILE=authority),
    ):
        for use in (use_client, probes.other_backends()["redis"], check_by_doctor):
            if has_authority:
                use()
            else:
                with pytest.raises(redis.ConnectionError, match="certificate verify failed"):
                    use()


def use_client() -> None:
    redis_client().set("key", "value")


def check_by_doctor() -> None:
    problems = [each.text for each in check_redis() if each.is_problem]
    assert all("has no replica" in problem for problem in problems)
