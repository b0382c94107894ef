"""A process stops whichever of its threads gets the signal."""

import subprocess
import sys

import pytest

from tests.support.commands import ROOT

_PROGRAM = """
import os, signal, sys, threading
from common.stop_signals import call_on_stop_signal

stop = threading.Event()
call_on_stop_signal(stop.set)
"""
_SIGNAL_TO_ANOTHER_THREAD = """
threading.Timer(0.2, lambda: signal.pthread_kill(threading.get_ident(), signal.{name})).start()
stop.wait()
"""
_SIGNAL_TO_A_CHILD = """
if not os.fork():
    signal.raise_signal(signal.SIGTERM)
    os._exit(0)
os.wait()
sys.exit(stop.wait(0.2))
"""


def run(code: str) -> int:
    return subprocess.run([sys.executable, "-c", _PROGRAM + code], cwd=ROOT, timeout=20).returncode


@pytest.mark.parametrize("name", ["SIGTERM", "SIGINT"])
def test_a_signal_that_another_thread_takes_wakes_the_main_thread(name: str) -> None:
    assert run(_SIGNAL_TO_ANOTHER_THREAD.format(name=name)) == 0


def test_a_signal_to_a_forked_process_does_not_stop_its_parent() -> None:
    assert run(_SIGNAL_TO_A_CHILD) == 0
