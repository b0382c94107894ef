"""Finds free TCP ports, and the process that listens on a taken port."""

import socket
import threading
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from deploy.local.errors import DeployError

LOOPBACK = "127.0.0.1"
LISTEN_STATE = "0A"  # a state in /proc/net/tcp
BLOCK_SIZE = 100
# These blocks lie below the ephemeral ports, which the kernel may give to any process at any
# moment.
_BLOCKS = range(20_000, 25_000, BLOCK_SIZE)


def is_taken(port: int) -> bool:
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((LOOPBACK, port))
            probe.listen(1)
        except OSError:
            return True
    return False


def _reserve_ports() -> Iterator[int]:
    """Yields ports from blocks that this process reserves by binding each block's first port."""
    for first in _BLOCKS:
        with socket.socket() as holder:
            try:
                holder.bind((LOOPBACK, first))
            except OSError:
                continue
            holder.detach()  # keeps the port bound until this process ends
        yield from range(first + 1, first + BLOCK_SIZE)


_reserved = _reserve_ports()
_lock = threading.Lock()


def find_free() -> int:
    """Returns a port that no other caller, in any process, gets while this process runs."""
    with _lock:
        for port in _reserved:
            if not is_taken(port):
                return port
    raise DeployError(f"no port from {_BLOCKS.start} to {_BLOCKS.stop - 1} is free")


def accepts_connections(port: int) -> bool:
    with socket.socket() as client:
        client.settimeout(1)
        return client.connect_ex((LOOPBACK, port)) == 0


def describe_listener(port: int) -> str:
    """Describes the process on `port` and how to stop it, naming the clone that started it."""
    sockets = {f"socket:[{inode}]" for inode in _listening_inodes(port)}
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            if any(str(handle.readlink()) in sockets for handle in (process / "fd").iterdir()):
                return _describe(process)
    return f"another process: as root, `lsof -i :{port}` shows which"


def _listening_inodes(port: int) -> set[str]:
    inodes = set()
    for table in (Path("/proc/net/tcp"), Path("/proc/net/tcp6")):
        with suppress(OSError):
            for line in table.read_text().splitlines()[1:]:
                fields = line.split()
                if fields[3] == LISTEN_STATE and int(fields[1].rpartition(":")[2], 16) == port:
                    inodes.add(fields[9])
    return inodes


def _describe(process: Path) -> str:
    name = (process / "comm").read_text().strip()
    folder = (process / "cwd").readlink()
    for parent in (folder, *folder.parents):
        clone_file = parent / "clone"
        if clone_file.is_file():
            clone = clone_file.read_text().strip()
            return (
                f"{name} (pid {process.name}) of the clone {clone}: run `make services-stop` there"
            )
    return f"{name} (pid {process.name}, in {folder}): stop it first"
