"""Measures the CPU time of the processes that do a benchmark's work, and of the whole machine.

A busy machine delays work, but hardly changes the CPU time that the work takes.
"""

import ctypes
import os
import time
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path

_TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")
_PROC = Path("/proc")
_libc = ctypes.CDLL(None, use_errno=True)

# Fields of /proc/<pid>/stat after the command's name.
_PARENT_FIELD, _CHILD_TIME_FIELDS = 1, slice(13, 15)
# Fields of /proc/stat's first line, in ticks: user, nice, system, irq, softirq and steal, which is
# time that other virtual machines took.
_BUSY_FIELDS = (1, 2, 3, 6, 7, 8)


@dataclass(frozen=True, kw_only=True)
class Usage:
    """The cumulative CPU seconds at one moment."""

    this_process: float
    descendants_and_servers: float
    machine: float  # all processes


class Meter:
    """Reads the CPU time of this process, its descendants and the servers."""

    def __init__(self, server_pids: Iterable[int]) -> None:
        """Creates a meter. `server_pids` are the roots of the servers' process trees."""
        self._roots = [os.getpid(), *server_pids]

    def read(self) -> Usage:
        """Returns the current usage. This takes a few milliseconds, mostly in this process."""
        parents, child_seconds = _read_processes()
        pids = {pid for root in self._roots for pid in _tree(root, parents)}
        fields = (_PROC / "stat").read_text().split(maxsplit=max(_BUSY_FIELDS) + 1)
        own_seconds = time.process_time()
        return Usage(
            this_process=own_seconds,
            descendants_and_servers=sum(
                child_seconds[pid] + _seconds(pid) for pid in pids - {os.getpid()}
            )
            + child_seconds[os.getpid()],
            machine=sum(int(fields[number]) for number in _BUSY_FIELDS) / _TICKS_PER_SECOND,
        )


def read_trees(roots: Mapping[str, int]) -> dict[str, float]:
    """Returns the CPU seconds of each root and its descendants, including those that ended."""
    parents, child_seconds = _read_processes()
    return {
        name: sum(child_seconds[pid] + _seconds(pid) for pid in _tree(root, parents))
        for name, root in roots.items()
    }


def read_running(root: int) -> dict[int, float]:
    """Returns the CPU seconds of the process and of each running descendant, by pid."""
    return {pid: _seconds(pid) for pid in list_tree(root)}


def list_tree(root: int) -> list[int]:
    """Returns the pids of the process and its descendants."""
    return _tree(root, _read_processes()[0])


def is_process(pid: int, command: str) -> bool:
    """Returns whether the pid runs the command on this machine, outside any container."""
    try:
        return (_PROC / str(pid) / "comm").read_text().strip() == command
    except OSError:
        return False


def find_parent(pid: int) -> int:
    """Returns the parent's pid, or 0 if there is no such process."""
    try:
        return int(_stat(pid)[_PARENT_FIELD])
    except OSError:
        return 0


def _read_processes() -> tuple[dict[int, int], dict[int, float]]:
    """Returns two maps by pid: the parent, and the CPU seconds of children that ended."""
    parents, child_seconds = {}, {}
    for pid in _list_pids():
        try:
            fields = _stat(pid)
        except OSError:  # the process has ended
            continue
        parents[pid] = int(fields[_PARENT_FIELD])
        child_seconds[pid] = sum(map(int, fields[_CHILD_TIME_FIELDS])) / _TICKS_PER_SECOND
    return parents, child_seconds


def _stat(pid: int) -> list[str]:
    """Returns the fields of /proc/<pid>/stat after the command name, which may contain spaces."""
    return (_PROC / str(pid) / "stat").read_text().rpartition(")")[2].split()


def _list_pids() -> Iterable[int]:
    return [int(entry) for entry in os.listdir(_PROC) if entry.isdecimal()]


def _tree(root: int, parents: Mapping[int, int]) -> list[int]:
    """Returns the process and its descendants."""
    pids = [root] if root in parents else []
    for pid in pids:  # the list grows during the loop
        pids += [child for child, parent in parents.items() if parent == pid]
    return pids


def _seconds(pid: int) -> float:
    """Returns the CPU seconds of a process, including its ended threads.

    It reads the process's CPU clock, because /proc has a resolution of only 10 ms.
    """
    clock = ctypes.c_int()
    if _libc.clock_getcpuclockid(pid, ctypes.byref(clock)):
        return 0  # the process has ended
    try:
        return time.clock_gettime(clock.value)
    except OSError:
        return 0
