"""Serves HTTP in worker processes, which granian forks and supervises."""

import os
import signal
import socket
import threading
import time
from collections.abc import Callable
from functools import partial
from multiprocessing.connection import wait
from typing import Any

from django.conf import settings
from django.utils.module_loading import import_string
from granian import Granian
from granian.constants import Interfaces
from granian.http import HTTP1Settings
from granian.log import LogLevels
from granian.server.mp import WorkerProcess

from common import lifecycle
from common.postgresql import pool
from common.stop_signals import STOP_SIGNALS, call_on_stop_signal
from twitter_project import gc_tuning
from twitter_project.server.header_limit import limit_headers

_WSGI = "twitter_project.wsgi.application"
_ASGI_HANDLER = "twitter_project.server.asgi_handler.Handler"


def serve(
    host: str,
    port: int,
    *,
    workers: int,
    threads: int,
    drain_seconds: float,
    keeps_connections: bool,
    announce: Callable[[], None],
) -> None:
    """Serves until SIGTERM or Ctrl-C. Calls `announce` once a worker listens."""
    # Workers must be forked to inherit the loaded Django. granian has no option for that.
    WorkerProcess._spawn_method = "fork"
    WorkerProcess.is_alive = _is_alive  # type: ignore[method-assign, assignment]
    server = Granian(
        _WSGI,
        address=host,
        port=port,
        interface=Interfaces.ASGINL if keeps_connections else Interfaces.WSGI,
        workers=workers,
        blocking_threads=1 if keeps_connections else threads,
        workers_kill_timeout=lifecycle.KILL_AFTER_SECONDS,
        log_level=LogLevels.warning,
        http1_settings=HTTP1Settings(max_buffer_size=settings.MAX_HEADER_BYTES),
    )
    server.on_startup(partial(_drain_before_stopping, drain_seconds))
    server.on_startup(_block_stop_signals_in_forks)
    server.on_startup(partial(_call_when_listening, host, port, announce))
    load = partial(_load_application, threads if keeps_connections else None)
    spawn = None
    if keeps_connections:
        from twitter_project.server import asgi_server  # only this mode needs uvicorn

        spawn = asgi_server.serve
    gc_tuning.freeze()
    server.serve(spawn, target_loader=load, wrap_loader=False)


# The next three functions are `on_startup` hooks. granian calls them in the main process, after it
# has set its signal handlers and before it forks its workers.


def _drain_before_stopping(seconds: float) -> None:
    """On SIGTERM or SIGINT, makes /ready respond with 503, and stops granian `seconds` later."""
    stop = signal.getsignal(signal.SIGTERM)
    assert callable(stop)

    def drain() -> None:
        lifecycle.mark_stopping()
        time.sleep(seconds)
        stop(signal.SIGTERM, None)

    call_on_stop_signal(drain)


def _block_stop_signals_in_forks() -> None:
    """Blocks stop signals in new workers, whose inherited handlers do nothing.

    So that no signal is lost, signals stay pending in the worker until `_load_application` unblocks
    them.
    """
    os.register_at_fork(
        before=lambda: signal.pthread_sigmask(signal.SIG_BLOCK, STOP_SIGNALS),
        after_in_parent=lambda: signal.pthread_sigmask(signal.SIG_UNBLOCK, STOP_SIGNALS),
    )


def _call_when_listening(host: str, port: int, action: Callable[[], None]) -> None:
    """Calls the action once a worker listens. Loading the application takes seconds."""

    def poll() -> None:
        while not lifecycle.is_stopping():
            time.sleep(0.05)
            with socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET) as probe:
                probe.settimeout(1)
                if probe.connect_ex((host, port)) == 0:
                    action()
                    return

    threading.Thread(target=poll, daemon=True).start()


def _load_application(threads: int | None) -> Callable[..., Any]:
    """Imports the application in a worker, which takes seconds.

    granian installs its signal handlers only afterwards. Until then, SIGTERM ends the worker at
    once: it has no requests to finish. SIGINT stays blocked: a terminal sends it to all processes,
    and the main process stops the workers.
    """
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGTERM])
    application: Callable[..., Any] = import_string(_WSGI)
    if threads is None:
        return limit_headers(application)
    if "media" in settings.SERVICES:  # its many threads for uploads cannot each keep a connection
        pool.turn_on(*settings.DATABASES)
    handler: Callable[..., Any] = import_string(_ASGI_HANDLER)(application, threads)
    return handler


def _is_alive(worker: WorkerProcess) -> bool:
    """Returns whether the worker process is still running.

    It replaces granian's method, which has a race: another thread may have collected the exit
    status and not stored it yet. granian then warns that it kills a worker that has already ended.
    """
    return bool(worker.inner.is_alive()) and not wait([worker.inner.sentinel], 0)
