"""Boots a simulated host, and runs the site's commands on it. supervisord replaces systemd."""

import os
import subprocess
import sys
from collections.abc import Sequence
from typing import NoReturn

from deploy.hosts import topology
from deploy.hosts.network import CLIENT_NAMESPACE, Host, Namespace
from deploy.local.processes import ROOT
from deploy.services.launching import BASE_ENVIRONMENT
from deploy.stack.supervision import Supervisor
from deploy.stack.topology import Program

# Gives each host its own shared memory. Otherwise PostgreSQL's segments would outlive a host that
# is killed.
_PRIVATE_SHM_WRAPPER = (
    "unshare",
    "--ipc",
    "sh",
    "-c",
    'mount -t tmpfs tmpfs /dev/shm && exec "$@"',
    "sh",
)


def start_storage() -> None:
    _supervise(CLIENT_NAMESPACE, "servers", [topology.prepare_storage()])


def start_servers(host: Host) -> None:
    _supervise(host, "servers", topology.list_servers(host))


def start_site(host: Host) -> None:
    _supervise(host, "site", topology.list_processes(host))


def kill(host: Host) -> None:
    host.unplug()
    host.end_processes()


def boot(host: Host) -> None:
    """Starts everything at once after `kill`, as a rebooting machine does."""
    host.plug_in()
    start_servers(host)
    start_site(host)


def list_site_pids(host: Host) -> dict[str, int]:
    return Supervisor(host.folder / "site").pids()


def exec_manage(host: Host, *arguments: str) -> NoReturn:
    """Replaces this process with manage.py on the host."""
    command = _make_manage_command(host, *arguments)
    os.execve(command[0], command, topology.make_environment(host))


def manage(host: Host, *arguments: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        _make_manage_command(host, *arguments),
        cwd=ROOT,
        env=topology.make_environment(host),
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )


def _make_manage_command(host: Host, *arguments: str) -> list[str]:
    return host.enter(sys.executable, ROOT / "manage.py", *arguments)


def _supervise(namespace: Namespace, name: str, programs: Sequence[Program]) -> None:
    folder = namespace.folder / name
    folder.mkdir(mode=0o700, exist_ok=True)
    environments = {program.name: BASE_ENVIRONMENT | program.environment for program in programs}
    Supervisor(folder).start_daemon(
        programs, environments, wrapper=namespace.enter(*_PRIVATE_SHM_WRAPPER)
    )
