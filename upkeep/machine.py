"""Finds out how many web workers this machine can carry. It works without Django's settings."""

import math
import os
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from common.limits.media import MEGABYTE
from common.limits.workers import MAX_WORKERS

# This covers a worker, its two decoders while they work on photos, and its share of PostgreSQL. So
# 1 GB carries one worker, and 2 GB carry two, although the kernel keeps some of that for itself.
MEMORY_PER_WORKER = 768 * MEGABYTE


@dataclass(frozen=True)
class Machine:
    cores: int
    memory: int  # in bytes

    @property
    def workers(self) -> int:
        return max(1, min(self.cores, self.memory // MEMORY_PER_WORKER, MAX_WORKERS))

    def __str__(self) -> str:
        cores = f"{self.cores} core{'s' * (self.cores > 1)}"
        return f"{cores} and {self.memory / (1024 * MEGABYTE):.1f} GB of memory"


def measure(root: Path = Path("/")) -> Machine:
    """Returns what this process may use, within the limits of its container or its systemd unit."""
    cores = [os.process_cpu_count() or 1]
    memory = [os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")]
    for group in _iter_control_groups(root):
        # Each limit has one form in version 2 of control groups, and another in version 1.
        match _read_numbers(group, "cpu.max", "cpu.cfs_quota_us", "cpu.cfs_period_us"):
            case [quota, period]:
                cores.append(math.ceil(quota / period))
        memory += _read_numbers(group, "memory.max", "memory.limit_in_bytes")
    return Machine(min(cores), min(memory))


def _iter_control_groups(root: Path) -> Iterator[Path]:
    """Yields the folders of this process's groups and of their parents, whose limits apply too."""
    with suppress(OSError):  # only Linux has the file
        for line in (root / "proc/self/cgroup").read_text().splitlines():
            _, controllers, name = line.split(":", 2)
            group = Path(name.lstrip("/"))
            for folder in (group, *group.parents):
                yield root / "sys/fs/cgroup" / controllers / folder


def _read_numbers(group: Path, *names: str) -> list[int]:
    """Leaves out missing files, and `max` and -1, which mean no limit."""
    words = []
    for name in names:
        with suppress(OSError):
            words += (group / name).read_text().split()
    return [int(word) for word in words if word.isdecimal()]
