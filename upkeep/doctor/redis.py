"""Checks a single Redis server, or a Redis Cluster and each of its nodes."""

from collections.abc import Collection, Iterator, Sequence
from urllib.parse import urlsplit

import redis
from django.conf import settings

from common.errors import one_line
from common.redis.client import single_use_client
from common.redis.cluster_state import ClusterState, Node, read_state
from upkeep.doctor.findings import TIMEOUT_SECONDS, Finding, check_version, compare_clock
from upkeep.doctor.hosts import check_redis_placement

MAX_MEMORY_SHARE = 0.9
MIN_REDIS_VERSION = (6, 2)
# A replica reports to its master every second.
MAX_REPLICA_LAG_SECONDS = 2


def check_redis() -> Iterator[Finding]:
    if settings.REDIS_IS_CLUSTER:
        yield from check_redis_cluster(settings.REDIS_NODES)
    elif settings.REDIS_URL:
        yield from check_redis_server("redis", settings.REDIS_URL)
    else:
        yield Finding("redis", "embedded")


def check_redis_server(component: str, url: str) -> Iterator[Finding]:
    with single_use_client(url, timeout=TIMEOUT_SECONDS) as client:
        version = client.info("server")["redis_version"]
        yield check_version(component, "Redis", version, MIN_REDIS_VERSION)
        memory = client.info("memory")
        limit, used_bytes = memory["maxmemory"], memory["used_memory"]
        if limit and used_bytes > MAX_MEMORY_SHARE * limit:
            text = f"uses {used_bytes:,} of {limit:,} bytes"
            yield Finding(
                component, text, "raise maxmemory, or use a Redis Cluster with more masters"
            )
        if limit and memory["maxmemory_policy"] != "noeviction":
            text = f"evicts keys when it is full ({memory['maxmemory_policy']})"
            yield Finding(component, text, "set maxmemory-policy to noeviction")
        persistence = client.info("persistence")
        if "err" in (persistence["rdb_last_bgsave_status"], persistence["aof_last_write_status"]):
            text = "can't write to its disk, and may refuse writes because of it"
            yield Finding(
                component, text, 'free the disk, or start it with --save "" and no appendonly'
            )
        elif settings.IS_PRODUCTION and _keeps_snapshots(client):
            text = "keeps snapshots, which would bring back outdated timelines after a crash"
            yield Finding(component, text, 'add `save ""` to its configuration', is_warning=True)

        def read() -> float:
            seconds, microseconds = client.time()
            return float(seconds) + float(microseconds) / 1e6

        yield compare_clock(component, read)


def _keeps_snapshots(client: redis.Redis) -> bool:
    try:
        return bool(client.config_get("save").get("save"))
    except redis.ResponseError:  # hosted servers forbid CONFIG
        return False


def check_redis_cluster(urls: Sequence[str]) -> Iterator[Finding]:
    """Checks every node of the cluster, whether or not `REDIS_URL` lists it."""
    state = read_state(urls, timeout=TIMEOUT_SECONDS)
    masters = [node for node in state.nodes if node.is_master and node.slots]
    replicas = [node for node in state.nodes if not node.is_master]
    yield Finding("redis", f"a cluster of {len(masters)} masters and {len(replicas)} replicas")
    yield from _check_slots(state)
    yield from check_redis_placement(state)
    for node in state.masters_without_replica:
        remedy = f"redis-cli --cluster add-node NEW {node.address} --cluster-slave"
        yield Finding("redis", f"{node.address} has no replica", remedy)
    live_nodes = [node for node in state.nodes if node.is_up]
    for node in live_nodes:
        yield from _check_node(node)
    for node in state.nodes:
        if node.is_up:
            continue
        forget_command = (
            f"redis-cli --cluster call {live_nodes[0].address} CLUSTER FORGET {node.id}"
        )
        yield Finding("redis", f"{node.address} is down", f"start it, or {forget_command}")
    known_addresses = {node.address for node in state.nodes}
    for url in urls:
        yield from _check_listed(url, known_addresses)


def _check_slots(state: ClusterState) -> Iterator[Finding]:
    if not state.is_ok:
        remedy = "start most of the masters, or repair the network between the nodes"
        yield Finding("redis", "the cluster is down: a node cannot reach most masters", remedy)
    if state.unserved_slots:
        text = f"{state.unserved_slots:,} of its slots are not served"
        yield Finding("redis", text, "start their master, or redis-cli --cluster fix")


def _check_node(node: Node) -> Iterator[Finding]:
    component = f"redis {node.address}"
    try:
        yield from check_redis_server(component, node.url)
        yield from _check_membership(component, node)
        yield from _check_replication(component, node)
    except (redis.ConnectionError, redis.TimeoutError) as error:
        text = one_line(error)[:200]
        yield Finding(component, f"does not answer: {text}", "open its port to this machine")


def _check_membership(component: str, node: Node) -> Iterator[Finding]:
    option = "cluster-require-full-coverage"
    with single_use_client(node.url, timeout=TIMEOUT_SECONDS) as client:
        # Each node must be asked, because only a migrating slot's source and target report it.
        if any(peer["migrations"] for peer in client.cluster("NODES").values()):
            remedy = "wait; if nobody moves them: redis-cli --cluster fix"
            yield Finding(component, "slots are being moved from or to it", remedy)
        try:
            is_required = client.config_get(option).get(option) == "yes"
        except redis.ResponseError:  # a hosted Redis hides CONFIG
            return
    if is_required:
        text = "refuses all keys while a slot is not served"
        yield Finding(component, text, f"set {option} to no")


def _check_replication(component: str, node: Node) -> Iterator[Finding]:
    """Warns of lagging replicas, which would bring back outdated timelines if they took over."""
    with single_use_client(node.url, timeout=TIMEOUT_SECONDS) as client:
        info = client.info("replication")
    remedy = "wait until it has caught up before you stop another node"
    if info.get("master_link_status") == "down":
        yield Finding(component, "is not connected to its master", remedy, is_warning=True)
    for number in range(info["connected_slaves"]):
        replica = info.get(f"slave{number}")
        if replica and (replica["state"] != "online" or replica["lag"] > MAX_REPLICA_LAG_SECONDS):
            text = f"its replica {replica['ip']}:{replica['port']} is behind"
            yield Finding(component, text, remedy, is_warning=True)


def _check_listed(url: str, known_addresses: Collection[str]) -> Iterator[Finding]:
    """Reports a node in REDIS_URL that is gone. Processes discover the cluster by these nodes."""
    parts = urlsplit(url)
    address = f"{parts.hostname}:{parts.port or 6379}"
    if address in known_addresses:
        return
    try:
        with single_use_client(url, timeout=TIMEOUT_SECONDS) as client:
            client.ping()
    except redis.ConnectionError, redis.TimeoutError:
        text = f"REDIS_URL lists {address}, which does not answer"
        yield Finding("redis", text, "list another node in its place")
