"""A decoder does not outlive the process that started it."""

import json
import subprocess
import sys

import psutil
import pytest

from deploy.local.conditions import wait_until
from tests.support.commands import ROOT

# The decoder inherits the test's pipes, so its input stays open when this parent ends.
_PARENT = """
import subprocess, sys, time
subprocess.Popen([sys.executable, "-m", "media.processing.child"])
time.sleep(600)
"""


def has_ended(process: psutil.Process) -> bool:
    try:
        return bool(process.status() == psutil.STATUS_ZOMBIE)
    except psutil.NoSuchProcess:
        return True


@pytest.mark.slow
@pytest.mark.parametrize("has_job", [True, False])
def test_a_decoder_ends_after_its_parent(has_job: bool) -> None:
    pipe, command = subprocess.PIPE, [sys.executable, "-c", _PARENT]
    with subprocess.Popen(command, cwd=ROOT, stdin=pipe, stdout=pipe, text=True) as parent:
        assert parent.stdin
        assert parent.stdout
        assert parent.stdout.readline() == "ready\n"
        [decoder] = psutil.Process(parent.pid).children()
        parent.kill()
        parent.wait()

        if has_job:
            print(json.dumps({"source": "", "folder": ""}), file=parent.stdin, flush=True)
        else:
            parent.stdin.close()

        wait_until(lambda: has_ended(decoder))
