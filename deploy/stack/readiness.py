"""Checks whether a program of the stack is ready."""

import csv
import socket
from collections.abc import Callable
from contextlib import suppress

from deploy.local import ports
from deploy.local.probes import is_serving
from deploy.stack.topology import PERSISTENT_PROGRAM_PORTS


def readiness_check(name: str, stack_ports: dict[str, int]) -> Callable[[], bool]:
    """Returns a function that checks whether the program is ready.

    The relay and the workers are always considered ready, because their events can wait in a queue.
    """
    if name.startswith("web_") or name in ("live_1", "live_2"):
        return lambda: _is_up(name, stack_ports["PROXY_ADMIN"])
    if "_grpc_" in name:
        return lambda: is_serving(f"{ports.LOOPBACK}:{stack_ports[name.upper()]}")
    if name in PERSISTENT_PROGRAM_PORTS:
        return lambda: ports.accepts_connections(stack_ports[PERSISTENT_PROGRAM_PORTS[name]])
    return lambda: True


def _is_up(server: str, admin_port: int) -> bool:
    """Returns whether the proxy sends requests to the server."""
    with suppress(OSError):
        with socket.create_connection((ports.LOOPBACK, admin_port), timeout=2) as admin:
            admin.sendall(b"show stat\n")
            table = admin.makefile().read().lstrip("# ").splitlines()
        return any(
            row["svname"] == server and row["status"] == "UP" and row["check_status"] == "L7OK"
            for row in csv.DictReader(table)
        )
    return False
