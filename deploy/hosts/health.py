"""Checks that all servers are healthy enough for the site to survive the loss of one host.

It works only in the network namespaces in which `make hosts` simulates three hosts.
"""

import time
from collections.abc import Callable, Iterable
from functools import partial
from typing import Any

import httpx
import redis

from deploy.hosts.configuration import read_secrets
from deploy.hosts.filling import REDIS_PORTS
from deploy.hosts.network import FOLDER, HOSTS, Host
from deploy.local import rabbitmq_management
from deploy.local.errors import DeployError
from messaging.backends.rabbitmq.members import find_lagging_queues, list_quorum_queues

_TIMEOUT_SECONDS = 5
_client = httpx.Client(timeout=_TIMEOUT_SECONDS, trust_env=False)

# A check returns the problem that one host sees, or an empty string.
Check = Callable[[Host], str]


def wait_for(checks: Iterable[Check], seconds: float) -> None:
    """Waits until all checks pass. After `seconds`, raises DeployError with the first problem."""
    deadline = time.monotonic() + seconds
    for check in checks:
        while problem := _find_problem(check):
            if time.monotonic() > deadline:
                raise DeployError(f"after {seconds:.0f} s, {problem}; the logs are in {FOLDER}")
            time.sleep(1)


def check_postgresql(host: Host) -> str:
    members = read_members(host)
    roles = sorted(member["role"] for member in members if member["state"] in _RUNNING_STATES)
    expected_roles = ["leader", "replica", "sync_standby"]
    if not _get(f"http://{host.address}:8008/config").get("synchronous_mode"):
        expected_roles = ["leader", "replica", "replica"]
    have_same_timeline = len({member.get("timeline") for member in members}) == 1
    return "" if roles == expected_roles and have_same_timeline else f"the members are {members}"


_RUNNING_STATES = ("running", "streaming")


def check_rabbitmq(host: Host) -> str:
    ask = partial(query_rabbitmq, host)
    nodes = ask("nodes?columns=name,running,partitions")
    if sum(node["running"] and not node.get("partitions") for node in nodes) != len(HOSTS):
        return f"the nodes are {nodes}"
    queues = list_quorum_queues(ask, "/")
    if incomplete_queues := [queue.name for queue in queues if queue.members < len(HOSTS)]:
        return f"{', '.join(incomplete_queues)} lack a member"
    lagging = find_lagging_queues(ask, queues)
    return f"a member of {', '.join(lagging)} is offline or behind" if lagging else ""


def check_elasticsearch(host: Host) -> str:
    health = _get(f"http://{host.address}:9200/_cluster/health")
    status, nodes = health["status"], health["number_of_nodes"]
    return "" if (status, nodes) == ("green", len(HOSTS)) else f"it is {status} with {nodes} nodes"


def check_redis_ping(host: Host) -> str:
    for port in REDIS_PORTS:
        _query_redis(host, port, "PING")
    return ""


def check_redis_cluster(host: Host) -> str:
    master, replica = (_query_redis(host, port, "INFO", "replication") for port in REDIS_PORTS)
    if master["role"] != "master" or replica.get("master_link_status") != "up":
        return "the host lacks its master or its replica"
    # Redis reports a replication link as up for a minute after its last packet, so also check
    # `lag`, the number of seconds since that packet.
    if master.get("slave0", {}).get("lag") not in (0, 1):
        return "the master's replica is behind"
    for port in REDIS_PORTS:
        nodes = _query_redis(host, port, "CLUSTER NODES").values()
        is_ok = _query_redis(host, port, "CLUSTER INFO")["cluster_state"] == "ok"
        if not is_ok or any("fail" in node["flags"] for node in nodes):
            return f"the node on port {port} sees a failure"
    return ""


def check_site(host: Host) -> str:
    """Checks the web, live and media servers, and the proxy."""
    for port in (8000, 8001, 8002, 80):
        response = _get(f"http://{host.address}:{port}/ready")
        if response["status"] != "ok":
            return f"port {port} answers {response}"
    return ""


ALL_CHECKS = (
    check_postgresql,
    check_rabbitmq,
    check_elasticsearch,
    check_redis_cluster,
    check_site,
)


def read_members(host: Host) -> list[dict[str, Any]]:
    """Returns the members of Patroni's cluster."""
    members: list[dict[str, Any]] = _get(f"http://{host.address}:8008/cluster")["members"]
    return members


def query_rabbitmq(host: Host, path: str) -> Any:
    url = f"amqp://microblog:{read_secrets()['RABBITMQ_PASSWORD']}@{host.address}"
    return rabbitmq_management.call_management_api(url, "GET", path, timeout=_TIMEOUT_SECONDS)


def _find_problem(check: Check) -> str:
    for host in HOSTS:
        try:
            problem = check(host)
        except (httpx.HTTPError, redis.RedisError, ValueError) as error:
            problem = str(error).partition("\n")[0] or type(error).__name__
        if problem:
            return f"{check.__name__.removeprefix('check_')} on {host.name}: {problem}"
    return ""


def _get(url: str) -> Any:
    return _client.get(url).raise_for_status().json()


def _query_redis(host: Host, port: int, *command: str) -> Any:
    with redis.Redis(
        host.address,
        port,
        password=read_secrets()["REDIS_PASSWORD"],
        socket_timeout=_TIMEOUT_SECONDS,
        decode_responses=True,
    ) as client:
        return client.execute_command(*command)
