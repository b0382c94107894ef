"""Measures two sites, each in a process and a database of its own."""

import json
import os
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from urllib.parse import urlsplit

from django.conf import settings

from benchmarks.growth import remote
from benchmarks.growth.visiting import Cost
from benchmarks.samples import CheckFailed

SCALE = 10
GATE = 3.0
# On the smaller site, a cost below this many PostgreSQL buffers is rounded up. Otherwise one more
# index level, which turns two buffers into four, would look like growth.
MIN_BUFFERS = 100


@dataclass(frozen=True, order=True)
class Growth:
    """The cost of a case on both sites."""

    ratio: float
    name: str
    small: float
    large: float
    is_cpu: bool

    def __str__(self) -> str:
        unit = "ms" if self.is_cpu else "buffers"
        return f"{self.ratio:.1f}x {self.name}: {self.small:,.0f} to {self.large:,.0f} {unit}"


def compare(
    user_count: int, *, min_buffers: int = MIN_BUFFERS, federates: bool = False
) -> list[Growth]:
    """Returns each case's growth, worst first. Empties the Redis database.

    `user_count` is the number of users on the smaller site. `min_buffers` does not apply to the
    cases that need federation.
    """
    pairs = zip(*(measure(user_count, scale, federates) for scale in (1, SCALE)), strict=True)
    return sorted(
        (_compute_growth(small, large, min_buffers) for small, large in pairs), reverse=True
    )


def _compute_growth(small: Cost, large: Cost, min_buffers: int) -> Growth:
    min_buffers = MIN_BUFFERS if small.is_remote else min_buffers
    base_cost = small.figure if small.is_cpu else max(small.figure, small.cap, min_buffers)
    ratio = large.figure / base_cost / (SCALE if small.is_linear else 1)
    return Growth(ratio, small.name, small.figure, large.figure, small.is_cpu)


def measure(user_count: int, scale: int, federates: bool) -> list[Cost]:
    costs = run_site("benchmarks.growth", str(user_count), str(scale), federates=federates)
    return [Cost(*cost) for cost in costs]


def run_site(module: str, *arguments: str, federates: bool) -> Any:
    """Runs the module with a site of its own. Returns the JSON that it writes to a given file."""
    database = urlsplit(settings.DATABASE_URL)
    with TemporaryDirectory(prefix="growth-") as folder:
        file = Path(folder, "result.json")
        variables = {
            "DJANGO_SETTINGS_MODULE": "benchmarks.growth.settings",
            "DATABASE_URL": database._replace(path=f"{database.path}_growth").geturl(),
            "REDIS_URL": str(settings.REDIS_URL),
            "DATA_DIR": folder,
            **(remote.ENVIRONMENT if federates else {}),
        }
        result = subprocess.run(
            [sys.executable, "-m", module, *arguments, file],
            cwd=settings.BASE_DIR,
            env={**os.environ, **variables},  # noqa: TID251 the child inherits the environment
            capture_output=True,
            text=True,
            check=False,
        )
        if result.returncode:
            raise CheckFailed(result.stderr.strip())
        return json.loads(file.read_text())
