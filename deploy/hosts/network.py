"""Simulates three hosts and their failures on one Linux machine, as bridged network namespaces.

The bridge is in a fourth namespace, with the S3 server and the clients. Nothing is added to the
machine's own network, and no namespace has a route to it.
"""

import os
import signal
import subprocess
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from deploy.local import commands
from deploy.local.conditions import wait_until
from deploy.local.errors import DeployError
from deploy.services import programs

FOLDER = Path("/var/lib/microblog-hosts")
_KILL_TIMEOUT_SECONDS = 30


@dataclass(frozen=True)
class Namespace:
    name: str
    address: str

    @property
    def folder(self) -> Path:
        return FOLDER / self.name

    @property
    def exists(self) -> bool:
        return Path("/run/netns", self.name).exists()

    def enter(self, *command: str | Path) -> list[str]:
        """Returns a command line that runs `command` in this namespace."""
        return [str(programs.get("ip")), "netns", "exec", self.name, *map(str, command)]

    def list_pids(self) -> list[int]:
        return [int(pid) for pid in _ip("netns", "pids", self.name).split()]

    def send_signal(self, number: signal.Signals) -> bool:
        """Signals all processes in the namespace, including any that start in the meantime.

        Returns False if the namespace has no processes.
        """
        signalled_pids: set[int] = set()
        while pids := set(self.list_pids()) - signalled_pids:
            for pid in pids:
                with suppress(ProcessLookupError):
                    os.kill(pid, number)
            signalled_pids |= pids
        return bool(signalled_pids)

    def end_processes(self) -> None:
        self.send_signal(signal.SIGSTOP)  # keeps supervisors from restarting their children
        try:
            wait_until(lambda: not self.send_signal(signal.SIGKILL), _KILL_TIMEOUT_SECONDS)
        except TimeoutError:
            raise DeployError(f"the processes of {self.name} do not end") from None


@dataclass(frozen=True)
class Host(Namespace):
    def unplug(self) -> None:
        """Takes the link down. Connections are not closed, so the peers are not notified."""
        _ip("-n", CLIENT_NAMESPACE.name, "link", "set", self.name, "down")

    def plug_in(self) -> None:
        _ip("-n", CLIENT_NAMESPACE.name, "link", "set", self.name, "up")

    def cut_off(self) -> None:
        """Drops all packets between this host and the other two. Clients still reach it."""
        peers = ", ".join(host.address for host in HOSTS if host != self)
        rules = f"""
            table ip cut {{
                chain input {{ type filter hook input priority 0; ip saddr {{ {peers} }} drop; }}
                chain output {{ type filter hook output priority 0; ip daddr {{ {peers} }} drop; }}
            }}
        """
        commands.run(*self.enter(programs.get("nft"), "-f", "-"), stdin=rules)

    def reconnect(self) -> None:
        commands.run(*self.enter(programs.get("nft"), "flush", "ruleset"))


CLIENT_NAMESPACE = Namespace("microblog-net", "10.42.0.1")
HOSTS = tuple(Host(f"microblog-{number}", f"10.42.0.1{number}") for number in (1, 2, 3))
NAMESPACES = (*HOSTS, CLIENT_NAMESPACE)
# Keeps the kernel from using the gRPC ports as ephemeral ports, as the operators' manual requires.
# The setting applies only to the namespace in which the command runs.
_RESERVE_PORTS_COMMAND = "echo 50051-50053 > /proc/sys/net/ipv4/ip_local_reserved_ports"


def create() -> None:
    for namespace in NAMESPACES:
        _ip("netns", "add", namespace.name)
        _ip("-n", namespace.name, "link", "set", "lo", "up")
    _ip("-n", CLIENT_NAMESPACE.name, "link", "add", "eth0", "type", "bridge")
    for host in HOSTS:
        peer = ("peer", "name", "eth0", "netns", host.name)
        _ip(
            "-n",
            CLIENT_NAMESPACE.name,
            "link",
            "add",
            host.name,
            "master",
            "eth0",
            "type",
            "veth",
            *peer,
        )
        host.plug_in()
        subprocess.run(host.enter("sh", "-c", _RESERVE_PORTS_COMMAND), check=True)
    for namespace in NAMESPACES:
        _ip("-n", namespace.name, "address", "add", f"{namespace.address}/24", "dev", "eth0")
        _ip("-n", namespace.name, "link", "set", "eth0", "up")


def remove() -> None:
    """Kills all processes in the namespaces, and deletes the namespaces with links and rules."""
    for namespace in NAMESPACES:
        if namespace.exists:
            namespace.end_processes()
            _ip("netns", "delete", namespace.name)


def _ip(*arguments: str) -> str:
    return commands.run(programs.get("ip"), *arguments)
