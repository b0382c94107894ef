import os
import subprocess
import sys
import time
from pathlib import Path

import pytest

from benchmarks.cpu import Meter, find_parent, is_process, read_trees
from benchmarks.stopwatch import Stopwatch
from tests.support.plugins.programs import need_proc

SECONDS = 0.2
ENOUGH = SECONDS - 0.02  # /proc counts in steps of 10 ms
BUSY = f"""
import time
while time.process_time() < {SECONDS}: pass
"""


@pytest.fixture(autouse=True)
def _on_linux() -> None:
    need_proc()


def work() -> None:
    end = time.process_time() + SECONDS
    while time.process_time() < end:
        pass


def test_a_running_server_and_its_children_are_counted():
    script = f"import subprocess; subprocess.run([{sys.executable!r}, '-c', {BUSY!r}]);"
    before = Meter([]).read().descendants_and_servers
    with subprocess.Popen(
        [sys.executable, "-c", script + "print(1, flush=True); input()"],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
    ) as server:
        assert server.stdout
        server.stdout.readline()
        assert Meter([server.pid]).read().descendants_and_servers - before >= ENOUGH
        server.communicate(b"\n")


def test_trees_are_read_by_name_with_children_that_ended():
    roots = {"this": os.getpid(), "none": 1 << 30}
    before = read_trees(roots)

    work()
    subprocess.run([sys.executable, "-c", BUSY], check=True)

    after = read_trees(roots)
    assert after["this"] - before["this"] >= SECONDS + ENOUGH
    assert after["none"] == 0


def test_a_watch_counts_this_process_only_if_it_does_a_part():
    meter = Meter([])
    waiting, working = Stopwatch(meter), Stopwatch(meter, include_self=True)

    work()

    # Both count this process's children, which other tests may have left busy.
    of_children, of_all = waiting.stop(1).cost, working.stop(1).cost
    assert of_children
    assert of_all
    assert of_all.micros - of_children.micros >= ENOUGH * 1e6


def test_a_process_is_known_by_its_command():
    name = Path("/proc/self/comm").read_text().strip()

    assert is_process(os.getpid(), name)
    assert not is_process(os.getpid(), "postgres")
    assert not is_process(1 << 30, name)
    assert find_parent(os.getpid()) == os.getppid()
