"""On a site with several hosts, reports the components that would not survive a host's loss.

These are warnings, because an operator may accept the risk.
"""

import json
import ssl
from base64 import b64encode
from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from functools import partial
from typing import Any
from urllib.request import Request, urlopen

import pika
from django.conf import settings
from django.db import connections
from elasticsearch import Elasticsearch

from common.redis.cluster_state import ClusterState, Node
from common.tls import accept_private_authorities
from messaging.backends.rabbitmq.members import FetchJson, find_lagging_queues, list_quorum_queues
from messaging.broker import list_queues
from upkeep.doctor.findings import TIMEOUT_SECONDS, Finding, parse_version
from upkeep.program import PROGRAM

_MAX_KEEPALIVE_SECONDS = 60
_QUORUM_NODES = 3  # the smallest cluster that keeps a majority after losing a node
# The first version that replicates its metadata with Raft by default.
_SELF_HEALING_RABBITMQ_VERSION = (4, 2)
_FAILOVER_SQL = """
SELECT (SELECT count(*) FROM pg_stat_replication),
    current_setting('synchronous_standby_names') <> ''
        AND current_setting('synchronous_commit') NOT IN ('off', 'local'),
    current_setting('idle_in_transaction_session_timeout') <> '0',
    current_setting('tcp_keepalives_idle')::integer,
    pg_has_role('pg_read_all_stats', 'USAGE')
"""


def has_several_hosts() -> bool:
    """Returns whether the URL of a database, or a gRPC target, lists different hosts."""
    databases = (str(connections[using].settings_dict["HOST"]) for using in connections)
    targets = filter(None, settings.GRPC_TARGETS.values())
    return any(len(set(hosts.split(","))) > 1 for hosts in databases) or any(
        map(_lists_several_hosts, targets)
    )


def check_processes() -> Iterator[Finding]:
    if not has_several_hosts():
        return
    if not settings.S3_BUCKET:
        text = f"the site has several hosts, and its media are in the folder {settings.MEDIA_ROOT}"
        yield _warn("storage", text, "set S3_BUCKET, unless the folder is shared and replicated")
    targets = filter(None, settings.GRPC_TARGETS.values())
    if settings.GRPC_KEEPALIVE_SECONDS is None and any(map(_lists_several_hosts, targets)):
        text = "calls to a frozen server would fail for over a minute"
        yield _warn("grpc", text, "set GRPC_KEEPALIVE_SECONDS=2")


def check_postgresql(component: str, using: str) -> Iterator[Finding]:
    with connections[using].cursor() as cursor:
        cursor.execute(_FAILOVER_SQL)
        standbys, is_synchronous, has_timeout, keepalive_seconds, sees_standbys = cursor.fetchone()
    if not (standbys or has_several_hosts()):
        return
    if standbys and is_synchronous:
        yield Finding(component, f"commits wait for a standby ({standbys} connected)")
    else:
        text = "has no synchronous standby, so a failover may lose acknowledged writes"
        yield _warn(
            component, text, "turn on Patroni's synchronous_mode, or your provider's failover"
        )
    if not has_timeout:
        text = "a transaction of a vanished process keeps its locks"
        yield _warn(component, text, "set idle_in_transaction_session_timeout = 20s")
    if keepalive_seconds > _MAX_KEEPALIVE_SECONDS:
        text = f"a connection of a vanished host stays open for over {keepalive_seconds} s"
        yield _warn(component, text, "set tcp_keepalives_idle = 30")
    if "," in str(connections[using].settings_dict["HOST"]) and not sees_standbys:
        text = "a primary that was frozen and replaced could fill the cache with old rows"
        yield _warn(component, text, "grant pg_read_all_stats to the site's role")


def check_index(client: Elasticsearch, name: str) -> Iterator[Finding]:
    health = client.cluster.health(index=name)
    shards, nodes = health["active_primary_shards"], health["number_of_data_nodes"]
    if health["status"] == "red":
        return
    if shards != settings.ELASTICSEARCH_SHARDS:
        text = f"its number of shards is {shards}, not {settings.ELASTICSEARCH_SHARDS}"
        yield _warn(name, text, f"correct ELASTICSEARCH_SHARDS, or run {PROGRAM} rebuild_search")
    if health["active_shards"] < 2 * shards and (nodes > 1 or has_several_hosts()):
        remedy = "start another node" if nodes == 1 else "set its auto_expand_replicas to 0-1"
        yield _warn(name, "a shard has no replica", remedy)


def check_redis_placement(state: ClusterState) -> Iterator[Finding]:
    if len(set(map(_host_of, state.nodes))) == 1:
        return
    masters = [node for node in state.nodes if node.is_master and node.slots]
    for host, count in Counter(map(_host_of, masters)).items():
        if 2 * count >= len(masters):
            text = f"{host} has {count} of {len(masters)} masters, so its loss stops the cluster"
            yield _warn("redis", text, "run CLUSTER FAILOVER on a replica on another host")
    for master in masters:
        hosts = {_host_of(node) for node in state.nodes if node.master_id == master.id}
        if hosts == {_host_of(master)}:
            text = f"{master.address} has no replica on another host"
            yield _warn("redis", text, "run CLUSTER REPLICATE on a replica on another host")


def check_queue_members() -> Iterator[Finding]:
    """Checks that the quorum queues have enough members. New nodes are not added automatically."""
    if not settings.RABBITMQ_URL:
        return
    if not settings.RABBITMQ_MANAGEMENT_URL:
        if has_several_hosts():
            text = "it is unknown on how many nodes the queues are"
            yield _warn("rabbitmq", text, "set RABBITMQ_MANAGEMENT_URL")
        return
    parameters = pika.URLParameters(settings.RABBITMQ_URL)
    fetch_json = partial(_fetch_management_json, parameters)
    nodes = len(fetch_json("nodes?columns=name"))
    if nodes >= _QUORUM_NODES:
        yield from check_cluster(fetch_json, parameters.virtual_host, nodes=nodes)
    elif nodes > 1 or has_several_hosts():
        text = f"a cluster of {nodes} has no majority after a loss"
        yield _warn("rabbitmq", text, f"run {_QUORUM_NODES} nodes")


def check_cluster(fetch_json: FetchJson, virtual_host: str, *, nodes: int) -> Iterator[Finding]:
    version = fetch_json("overview?columns=rabbitmq_version")["rabbitmq_version"]
    if not has_several_hosts():  # otherwise `check_rabbitmq` reports it
        yield from check_cluster_version(version)
    names = list_queues()
    site_queues = [
        queue
        for queue in list_quorum_queues(fetch_json, virtual_host)
        if queue.name in names and queue.members
    ]
    if undersized_queues := [queue.name for queue in site_queues if queue.members < _QUORUM_NODES]:
        text = (
            f"queues with fewer than {_QUORUM_NODES} members: "
            f"{len(undersized_queues)}, such as {undersized_queues[0]}"
        )
        yield _warn("rabbitmq", text, "run rabbitmq-queues grow NODE all for each new node")
    else:
        yield Finding("rabbitmq", f"a cluster of {nodes} nodes")
    has_status = _uses_raft(version)
    if lagging_queues := find_lagging_queues(fetch_json, site_queues, has_status=has_status):
        text = (
            "queues with a member that is offline or behind: "
            f"{len(lagging_queues)}, such as {lagging_queues[0]}"
        )
        yield _warn("rabbitmq", text, "start all nodes, and wait before you take one down")


def check_cluster_version(version: str) -> Iterator[Finding]:
    if not _uses_raft(version):
        text = f"a node of version {version} may not rejoin after a network partition"
        yield _warn("rabbitmq", text, "upgrade to RabbitMQ 4.2 or newer")


def _uses_raft(version: str) -> bool:
    return parse_version(version) >= _SELF_HEALING_RABBITMQ_VERSION


def _fetch_management_json(parameters: Any, path: str) -> Any:
    """Calls the management API as the user of RABBITMQ_URL, who needs the tag `monitoring`."""
    login = f"{parameters.credentials.username}:{parameters.credentials.password}"
    url = f"{str(settings.RABBITMQ_MANAGEMENT_URL).rstrip('/')}/api/{path}"
    request = Request(url)  # noqa: S310 the settings allow only http and https
    request.add_unredirected_header("Authorization", f"Basic {b64encode(login.encode()).decode()}")
    tls = ssl.create_default_context(cafile=settings.TLS_CA_FILE or None)
    accept_private_authorities(tls)
    with closing(urlopen(request, timeout=TIMEOUT_SECONDS, context=tls)) as response:  # noqa: S310
        return json.load(response)


def _lists_several_hosts(target: str) -> bool:
    addresses = target.removeprefix("ipv4:").removeprefix("ipv6:").split(",")
    return len({address.rpartition(":")[0] for address in addresses}) > 1


def _host_of(node: Node) -> str:
    return node.address.rpartition(":")[0]


def _warn(component: str, text: str, remedy: str) -> Finding:
    return Finding(component, text, remedy, is_warning=True)
