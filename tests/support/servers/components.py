"""Servers and processes of the system that tests kill, and a supervisor that restarts them."""

import os
import random
import signal
import subprocess
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

import psutil

from deploy.local.processes import Process
from deploy.services.launching import BASE_ENVIRONMENT
from deploy.services.servers import Server

_POLL_SECONDS = 0.1


class Component:
    """A server or process, running or not."""

    def __init__(self, name: str, launch: Callable[[], Process | subprocess.Popen[bytes]]) -> None:
        self.name = name
        self._launch = launch
        self._lock = threading.RLock()  # a component is not restarted while it is being killed
        self._running: Process | subprocess.Popen[bytes] | None = None
        self._ended_at: float | None = None
        self.starts = 0
        self._is_killed = False
        # The last output of each run that ended without a kill.
        self.unexpected_exits: list[str] = []

    def start(self) -> None:
        with self._lock:
            self._running = self._launch()
            self._ended_at = None
            self._is_killed = False
            self.starts += 1

    @property
    def is_running(self) -> bool:
        running = self._running
        if isinstance(running, Process):
            return running.is_running
        return running is not None and running.poll() is None

    def restart_after(self, seconds: float) -> None:
        """Starts the component if it ended at least `seconds` ago. Must be called repeatedly."""
        with self._lock:
            if self.is_running:
                return
            if self._ended_at is None:
                self._ended_at = time.monotonic()
                if not self._is_killed and isinstance(self._running, Process):
                    self.unexpected_exits.append(self._running.describe_exit())
            elif time.monotonic() - self._ended_at > seconds:
                self.start()

    def send(self, number: signal.Signals) -> None:
        """Sends a signal to the process and its descendants."""
        with self._lock:
            if self._running is None or not self.is_running:
                return
            self._is_killed = self._is_killed or number == signal.SIGKILL
            for pid in (self._running.pid, *_descendants(self._running.pid)):
                with suppress(ProcessLookupError):
                    os.kill(pid, number)

    def end(self) -> None:
        self.send(signal.SIGCONT)
        self.send(signal.SIGKILL)
        with self._lock:
            if self._running is not None:
                self._running.wait()


def server_component(server: Server, logs: Path) -> Component:
    def launch() -> subprocess.Popen[bytes]:
        server.prepare()
        with (logs / f"{server.name}.log").open("ab") as log:
            return subprocess.Popen(
                server.command(),
                cwd=server.folder,
                env=BASE_ENVIRONMENT | server.environment,
                user=server.user,
                group=server.group,
                extra_groups=None if server.user is None else [],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )

    return Component(server.name, launch)


class Supervisor:
    """Restarts ended components after 0.2 to 1 seconds."""

    def __init__(self, components: list[Component], rng: random.Random) -> None:
        self._components = components
        self._rng = rng
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()

    def stop(self) -> None:
        self._stop.set()
        self._thread.join()

    def _run(self) -> None:
        while not self._stop.wait(_POLL_SECONDS):
            for component in self._components:
                component.restart_after(self._rng.uniform(0.2, 1.0))


def _descendants(pid: int) -> list[int]:
    """Returns the pids of all descendants. PostgreSQL's backends leave its process group."""
    try:
        return [child.pid for child in psutil.Process(pid).children(recursive=True)]
    except psutil.NoSuchProcess:
        return []
