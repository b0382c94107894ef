"""`manage.py` commands as child processes. Each writes its output to a log file of its own."""

import os
import re
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, NoReturn

import psutil  # type: ignore[import-untyped]

from deploy.local.conditions import choose_pause

ROOT = Path(__file__).resolve().parents[2]

# Imports take seconds, and several processes start at once on a machine with two cores.
_START_SECONDS = 180.0
_STOP_SECONDS = 20.0
_LOG_TAIL_LENGTH = 4000


class ProcessFailed(Exception):
    """A process did not start, did not end, or exited with an error. The message includes its
    log.
    """


def read_memory(root: int) -> int:
    """Returns the bytes that the process and its children use. Shared pages count once."""
    total = 0
    for pid in (root, *_find_children(root)):
        with suppress(psutil.NoSuchProcess):  # a child may end meanwhile
            total += psutil.Process(pid).memory_full_info().pss
    return total


def _find_children(pid: int) -> list[int]:
    return [child.pid for child in psutil.Process(pid).children()]


class Process:
    """A running `manage.py <arguments>`. It inherits the environment, plus `environment`."""

    def __init__(
        self,
        log: Path,
        *arguments: str,
        program: Sequence[str] = (sys.executable, "manage.py"),
        cwd: str = "",
        **environment: str,
    ) -> None:
        self.name = " ".join(arguments)
        self._log = log
        with log.open("wb") as output:
            self._process = subprocess.Popen(
                [*program, *arguments],
                cwd=cwd or ROOT,
                env={**os.environ, "PYTHONUNBUFFERED": "1", **environment},
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
            )

    @property
    def pid(self) -> int:
        return self._process.pid

    @property
    def is_running(self) -> bool:
        return self._process.poll() is None

    def find_in_log(self, pattern: str) -> str | None:
        """Returns the first group of the first match of `pattern` in the log."""
        match = re.search(pattern, self._log.read_text(errors="replace"))
        return match[1] if match else None

    def describe_exit(self) -> str:
        """Returns the exit code and the end of the log."""
        output = self._log.read_text(errors="replace")[-_LOG_TAIL_LENGTH:]
        return f"`manage.py {self.name}` ended with {self._process.returncode}:\n{output}"

    def wait_until(self, find: Callable[[], Any]) -> Any:
        """Polls until `find` returns a truthy value, and returns that value."""
        started_at = time.monotonic()
        while not (result := find()):
            if not self.is_running:
                self._fail(f"ended with exit code {self._process.returncode}")
            elapsed = time.monotonic() - started_at
            if elapsed > _START_SECONDS:
                self._fail(f"was not ready within {_START_SECONDS:.0f} s")
            time.sleep(choose_pause(elapsed))
        return result

    @contextmanager
    def paused(self) -> Iterator[None]:
        """Stops the process with SIGSTOP for the duration of the block."""
        self._process.send_signal(signal.SIGSTOP)
        # Wait until all threads have stopped. WNOWAIT avoids reaping the process.
        os.waitid(os.P_PID, self._process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)
        try:
            yield
        finally:
            self._process.send_signal(signal.SIGCONT)

    def terminate(self) -> None:
        self._process.terminate()

    def kill(self) -> None:
        self._process.kill()

    def kill_all(self) -> None:
        """Kills the process and its children, and waits for it to end."""
        children = _find_children(self.pid)
        self.kill()
        for pid in children:
            with suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
        self._process.wait()

    def read_memory(self) -> int:
        return read_memory(self.pid)

    def wait(self) -> int:
        """Waits for the process to end. Returns its exit code, which is negative after a signal.

        If the process hangs, it is killed and `ProcessFailed` is raised.
        """
        try:
            return self._process.wait(_STOP_SECONDS)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()
            self._fail(f"did not end within {_STOP_SECONDS:.0f} s")

    def _fail(self, problem: str) -> NoReturn:
        output = self._log.read_text(errors="replace")
        raise ProcessFailed(f"`manage.py {self.name}` {problem}:\n{output}")


class Processes:
    """A group of processes that share a log folder and the environment variables `defaults`."""

    def __init__(self, folder: Path, **defaults: str) -> None:
        self._folder = folder
        self._defaults = defaults
        self._start_count = 0
        self._running: list[Process] = []
        self._log_offsets: dict[Path, int] = {}

    def start(self, *arguments: str, **environment: str) -> Process:
        self._start_count += 1
        log = self._folder / f"{self._start_count:02}-{'-'.join(arguments[:2])}.log"
        process = Process(log, *arguments, **{**self._defaults, **environment})
        self._running.append(process)
        return process

    def stop(self, *processes: Process) -> list[int]:
        """Terminates the processes in parallel and returns their exit codes."""
        for process in processes:
            process.terminate()
        self._running = [process for process in self._running if process not in processes]
        return [process.wait() for process in processes]

    def stop_all(self) -> None:
        self.stop(*self._running)

    def read_new_output(self) -> str:
        """Returns the output that the logs gained since the last call."""
        parts = []
        for log in sorted(self._folder.iterdir()):
            with log.open("rb") as file:
                file.seek(self._log_offsets.get(log, 0))
                text = file.read().decode(errors="replace")
                self._log_offsets[log] = file.tell()
            if text:
                parts.append(f"--- {log.name}\n{text}")
        return "\n".join(parts)
