"""CPU time of the processes that do a row's work, and of all others.

A busy machine delays work, but hardly changes the CPU time that the work takes.
"""

import ctypes
import os
import time
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path

_TICKS_A_SECOND = os.sysconf("SC_CLK_TCK")
_PROC = Path("/proc")
_libc = ctypes.CDLL(None, use_errno=True)

# Fields of /proc/<pid>/stat after the command's name.
_PARENT, _OF_CHILDREN = 1, slice(13, 15)
# Of /proc/stat's first line, in ticks: user, nice, system, irq, softirq and steal, which is time
# that other virtual machines took.
_BUSY = (1, 2, 3, 6, 7, 8)


@dataclass(frozen=True, kw_only=True)
class Usage:
    """Seconds of CPU until a moment."""

    here: float  # this process
    others: float  # its descendants and the servers
    machine: float  # all processes


class Meter:
    """Reads the CPU time of this process, its descendants and the servers."""

    def __init__(self, server_pids: Iterable[int]) -> None:
        """The pids are the roots of the servers' process trees."""
        self._roots = [os.getpid(), *server_pids]

    def read(self) -> Usage:
        """Takes a few milliseconds, most of them of this process."""
        parents, of_children = _read_processes()
        found = {pid for root in self._roots for pid in _tree(root, parents)}
        fields = (_PROC / "stat").read_text().split(maxsplit=max(_BUSY) + 1)
        here = time.process_time()
        return Usage(
            here=here,
            others=sum(of_children[pid] + _seconds(pid) for pid in found - {os.getpid()})
            + of_children[os.getpid()],
            machine=sum(int(fields[number]) for number in _BUSY) / _TICKS_A_SECOND,
        )


def read_trees(roots: Mapping[str, int]) -> dict[str, float]:
    """The CPU seconds of each root and its descendants, also of those that ended."""
    parents, of_children = _read_processes()
    return {
        name: sum(of_children[pid] + _seconds(pid) for pid in _tree(root, parents))
        for name, root in roots.items()
    }


def list_tree(root: int) -> list[int]:
    """The pids of the process and its descendants."""
    return _tree(root, _read_processes()[0])


def is_process(pid: int, command: str) -> bool:
    """Whether the pid is one of this machine, not of a container, and runs the command."""
    try:
        return (_PROC / str(pid) / "comm").read_text().strip() == command
    except OSError:
        return False


def find_parent(pid: int) -> int:
    """0 if there is no such process."""
    try:
        return int(_stat(pid)[_PARENT])
    except OSError:
        return 0


def _read_processes() -> tuple[dict[int, int], dict[int, float]]:
    """By pid: the parent, and the CPU seconds of children that ended."""
    parents, of_children = {}, {}
    for pid in _list_pids():
        try:
            fields = _stat(pid)
        except OSError:  # it ended
            continue
        parents[pid] = int(fields[_PARENT])
        of_children[pid] = sum(map(int, fields[_OF_CHILDREN])) / _TICKS_A_SECOND
    return parents, of_children


def _stat(pid: int) -> list[str]:
    """The fields after the command's name, which may contain anything."""
    return (_PROC / str(pid) / "stat").read_text().rpartition(")")[2].split()


def _list_pids() -> Iterable[int]:
    return [int(entry) for entry in os.listdir(_PROC) if entry.isdecimal()]


def _tree(root: int, parents: Mapping[int, int]) -> list[int]:
    """The process and its descendants."""
    found = [root] if root in parents else []
    for pid in found:  # grows meanwhile
        found += [child for child, parent in parents.items() if parent == pid]
    return found


def _seconds(pid: int) -> float:
    """CPU seconds of a running process and its ended threads. /proc counts in steps of 10 ms."""
    clock = ctypes.c_int()
    if _libc.clock_getcpuclockid(pid, ctypes.byref(clock)):
        return 0  # it ended
    try:
        return time.clock_gettime(clock.value)
    except OSError:
        return 0
