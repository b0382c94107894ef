"""The hosts of `make hosts` as a site under test, and the faults that a host can suffer."""

import signal
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

import httpx

from deploy.hosts import health, machines
from deploy.hosts.cluster_setup import database_url
from deploy.hosts.configuration import read_secrets
from deploy.hosts.network import HOSTS, Host
from tests.chaos.site import Site


class Fault(NamedTuple):
    begin: Callable[[Host], object]
    end: Callable[[Host], object]
    is_reachable: bool = False  # whether clients can still reach the host


FAULTS = {
    "kill": Fault(machines.kill, machines.boot),
    "freeze": Fault(
        lambda host: host.send_signal(signal.SIGSTOP), lambda host: host.send_signal(signal.SIGCONT)
    ),
    "cut": Fault(Host.cut_off, Host.reconnect, is_reachable=True),
}


class ThreeHosts(Site):
    unavailable = (502, 503, 504)  # HAProxy sends these if its backend is down
    slowness = 10.0

    def __init__(self, folder: Path) -> None:
        super().__init__(list(map(web_of, HOSTS)))
        self.folder = folder

    @property
    def postgres_url(self) -> str:
        return f"{database_url('microblog')}&password={read_secrets()['DATABASE_PASSWORD']}"

    def manage(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return machines.manage(HOSTS[0], *arguments)

    def list_queues(self) -> list[dict[str, Any]]:
        return list(health.query_rabbitmq(HOSTS[0], "queues?columns=name,messages"))

    def route_to(self, hosts: list[Host]) -> None:
        """Sends the load only to these hosts, as a load balancer would.

        The length of `webs` must not change, because other threads are reading the list.
        """
        self.webs[:] = [web_of(hosts[index % len(hosts)]) for index in range(len(HOSTS))]


def web_of(host: Host) -> str:
    return f"http://{host.address}"


def describe_roles(host: Host) -> str:
    """Describes the host's roles that another host must take over."""
    [role] = [
        member["role"] for member in health.read_members(host) if member["host"] == host.address
    ]
    roles = {"leader": ["primary"], "sync_standby": ["synchronous standby"]}.get(role, [])
    queues = health.query_rabbitmq(host, "queues?columns=leader")
    if count := sum(queue.get("leader") == f"rabbit@{host.address}" for queue in queues):
        roles.append(f"leader of {count} {'queue' if count == 1 else 'queues'}")
    if httpx.get(f"{web_of(host)}:9200/_cat/master?h=ip").text.strip() == host.address:
        roles.append("master of Elasticsearch")
    return ", ".join(roles) or "no leader"
