"""Forks the workers of a site without RabbitMQ, and replaces those that end.

Each worker is a server of `single_process`, but only the first does the background work. It is
replaced only after it has ended, so that work never runs twice. This process has no threads and no
connections, which makes it safe to fork at any time. docs/decisions/workers.md says more.
"""

import logging
import multiprocessing
import os
import signal
import sys
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from multiprocessing.connection import wait
from multiprocessing.process import BaseProcess
from threading import Thread

from django.core.management.base import CommandError

from common import lifecycle
from common.observability import monitor
from common.resilience.backoff import waits
from common.stop_signals import STOP_SIGNALS
from messaging import failure_log
from twitter_project import gc_tuning

# Serves until the process ends. It gets the worker's index, and a function to call once it listens.
type Serve = Callable[[int, Callable[[], None]], None]

# A worker that ends sooner than this after its start is replaced after a pause, which doubles.
_STEADY_SECONDS = 30.0
# A worker ends itself when its time to stop is up. If it hangs, it is killed this much later.
_GRACE_SECONDS = 5.0

log = logging.getLogger(__name__)


def _pauses() -> Iterator[float]:
    return waits(first=1.0, maximum=_STEADY_SECONDS)


@dataclass
class _Worker:
    index: int
    process: BaseProcess | None = None
    start_at: float = 0.0  # of the running process, or of the next one
    pauses: Iterator[float] = field(default_factory=_pauses)


class Supervisor:
    def __init__(self, serve: Serve, count: int) -> None:
        self._serve = serve
        self._workers = [_Worker(index) for index in range(count)]
        self._signal_reader, self._signal_writer = os.pipe()
        self._listening_reader, self._listening_writer = os.pipe()
        # Nothing is written to this pipe. It ends for the workers when this process ends.
        self._life_reader, self._life_writer = os.pipe()
        self._is_stopping = False

    def run(self, announce: Callable[[], None], *, drain_seconds: float) -> None:
        """Serves until SIGTERM or Ctrl-C. Calls `announce` once all workers listen.

        Raises `CommandError` if a worker ends before that.
        """
        os.set_blocking(self._signal_writer, False)
        signal.set_wakeup_fd(self._signal_writer, warn_on_full_buffer=False)
        for number in (*STOP_SIGNALS, signal.SIGHUP):
            signal.signal(number, lambda *_: None)
        gc_tuning.freeze()
        try:
            self._start_all(announce)
            while not self._is_stopping:
                self._replace_ended_workers()
        finally:
            self._stop_all(drain_seconds + lifecycle.KILL_AFTER_SECONDS + _GRACE_SECONDS)

    def _start_all(self, announce: Callable[[], None]) -> None:
        for worker in self._workers:
            self._start(worker)
        starting_count = len(self._workers)
        while starting_count:
            starting_count -= self._wait(None)
            if self._is_stopping:
                return
            for worker in self._workers:
                if worker.process and not worker.process.is_alive():
                    raise CommandError(f"the site did not start: {_describe_end(worker.process)}")
        announce()

    def _replace_ended_workers(self) -> None:
        start_times = [worker.start_at for worker in self._workers if not worker.process]
        self._wait(min(start_times) - time.monotonic() if start_times else None)
        if self._is_stopping:
            return
        for worker in self._workers:
            if worker.process and not worker.process.is_alive():
                self._schedule(worker, worker.process)
            if not worker.process and worker.start_at <= time.monotonic():
                self._start(worker)

    def _wait(self, seconds: float | None) -> int:
        """Waits for a signal or a worker's news. Returns how many workers have begun to listen."""
        sentinels = [worker.process.sentinel for worker in self._workers if worker.process]
        readable = wait([self._signal_reader, self._listening_reader, *sentinels], seconds)
        if self._signal_reader in readable:
            self._is_stopping = any(n in STOP_SIGNALS for n in os.read(self._signal_reader, 256))
        if self._listening_reader in readable:
            return len(os.read(self._listening_reader, 256))
        return 0

    def _schedule(self, worker: _Worker, ended_process: BaseProcess) -> None:
        now = time.monotonic()
        if now - worker.start_at >= _STEADY_SECONDS:
            pause, worker.pauses = 0.0, _pauses()
        else:
            pause = next(worker.pauses)
        log.error("%s; replacing it in %.1f s", _describe_end(ended_process), pause)
        failure_log.mark_missing(worker.index)
        monitor.forget_process(ended_process.pid)
        ended_process.close()
        worker.process, worker.start_at = None, now + pause

    def _start(self, worker: _Worker) -> None:
        process = multiprocessing.get_context("fork").Process(
            target=self._work, args=[worker.index], name=f"worker {worker.index + 1}"
        )
        # The new process inherits our handlers, so its signals must wait until it has its own.
        signal.pthread_sigmask(signal.SIG_BLOCK, STOP_SIGNALS)
        try:
            process.start()
        finally:
            signal.pthread_sigmask(signal.SIG_UNBLOCK, STOP_SIGNALS)
        worker.process, worker.start_at = process, time.monotonic()
        log.info("%s has the pid %s", process.name, process.pid)

    def _stop_all(self, seconds: float) -> None:
        processes = [worker.process for worker in self._workers if worker.process]
        for process in processes:
            process.terminate()
        deadline = time.monotonic() + seconds
        for process in processes:
            process.join(max(0.0, deadline - time.monotonic()))
            process.kill()
            process.join()

    # The next two methods run in a worker.

    def _work(self, index: int) -> None:
        signal.set_wakeup_fd(-1)
        for number in STOP_SIGNALS:
            signal.signal(number, signal.SIG_DFL)
        signal.pthread_sigmask(signal.SIG_UNBLOCK, STOP_SIGNALS)
        os.close(self._life_writer)
        Thread(target=self._end_with_parent, name="parent", daemon=True).start()
        lifecycle.stop_sharing()
        failure_log.report_as(index)

        def report_listening() -> None:
            failure_log.mark_present()
            os.write(self._listening_writer, b"!")

        try:
            self._serve(index, report_listening)
        except CommandError as error:
            sys.exit(f"CommandError: {error}")

    def _end_with_parent(self) -> None:
        """Exits without draining, because systemd or Docker is about to start the site again."""
        os.read(self._life_reader, 1)
        os._exit(1)


def _describe_end(process: BaseProcess) -> str:
    code = process.exitcode or 0
    cause = f"by signal {-code}" if code < 0 else f"with exit code {code}"
    return f"{process.name} has ended {cause}"
