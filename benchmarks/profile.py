"""A flame graph of the process that does a row's work."""

import os
import subprocess
import sys
import time
from pathlib import Path

from benchmarks.harness import Comparison

PROFILE_DIR = Path(__file__).parent / "profiles"
# Maps each profiling target to the benchmark row that generates its load.
TARGETS = {
    "feed": "feed",
    "mastodon_home": "everyday.home",
    "home": "home",
    "post": "post",
    "likes": "likes",
    "media": "media",
    "notify": "notify",
    "indexing": "indexing",
    "fanout": "worker",
    "relay": "relay",
    "search": "search",
}
_PROFILE_SECONDS = 15
_SAMPLES_PER_SECOND = 500


class NoProfile(Exception):
    """Profiling failed. The message gives the reason in one line."""


def record(target: str, comparison: Comparison) -> Path:
    """Profiles the process and its children under load, without running the baseline."""
    PROFILE_DIR.mkdir(exist_ok=True)
    path = PROFILE_DIR / f"{target}.svg"
    comparison.ours()  # warm up
    profiler = subprocess.Popen(
        [
            str(Path(sys.executable).with_name("py-spy")), "record", "--subprocesses",
            "--pid", str(comparison.pid or os.getpid()), "--duration", str(_PROFILE_SECONDS),
            "--rate", str(_SAMPLES_PER_SECOND), "--output", str(path),
        ],
        stdout=subprocess.DEVNULL,
        stderr=subprocess.PIPE,
        text=True,
    )  # fmt: skip
    deadline = time.monotonic() + _PROFILE_SECONDS
    while time.monotonic() < deadline:
        comparison.ours()
    _, errors = profiler.communicate()
    if profiler.returncode != 0:
        raise NoProfile(f"py-spy: {errors.strip().splitlines()[-1]}")
    return path
