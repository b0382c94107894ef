"""Serves HTTP in this process, for a site with embedded parts.

A site with one worker runs it in the command's own process. A parent that forked it would take half
as much memory again: Python writes to the objects that it reads, so the worker would copy most
pages of the parent. `supervisor` forks several of these servers.
"""

import asyncio
import os
import signal
from threading import Thread
from types import FrameType
from typing import Any

from django.utils.module_loading import import_string

from common import lifecycle
from common.stop_signals import STOP_SIGNALS
from twitter_project.server import asgi_server
from twitter_project.server.asgi_handler import Handler

_RELEASE_SECONDS = 2.0


class DrainingServer(asgi_server.Server):
    """After SIGTERM or Ctrl-C, makes /ready respond with 503, and stops `drain_seconds` later."""

    def __init__(self, application: Any, drain_seconds: float) -> None:
        super().__init__(asgi_server.configure(application))
        self._drain_seconds = drain_seconds

    async def main_loop(self) -> None:
        await super().main_loop()
        await asyncio.sleep(self._drain_seconds)

    def handle_exit(self, sig: int, frame: FrameType | None) -> None:
        if self.should_exit:
            return  # uvicorn would drop the running requests at a second Ctrl-C
        lifecycle.mark_stopping()
        signal.setitimer(signal.ITIMER_REAL, self._drain_seconds + lifecycle.KILL_AFTER_SECONDS)
        super().handle_exit(sig, frame)


def load(threads: int, drain_seconds: float) -> DrainingServer:
    """Loads the application and starts its background threads. The server's `run` ends the process.

    uvicorn handles the stop signals only while it serves, and raises them again when it has
    finished. Before and after that time, there are no requests to wait for.
    """
    for number in STOP_SIGNALS:
        signal.signal(number, _finish)
    signal.signal(signal.SIGALRM, _give_up)
    signal.signal(signal.SIGHUP, lambda *_: None)  # like granian, it survives a hang-up
    application = import_string("twitter_project.wsgi.application")
    return DrainingServer(Handler(application, threads), drain_seconds)


def _finish(*_: object) -> None:
    """Lets the background work finish, in the time that the requests have left."""
    if not signal.getitimer(signal.ITIMER_REAL)[0]:
        signal.setitimer(signal.ITIMER_REAL, lifecycle.KILL_AFTER_SECONDS)
    lifecycle.mark_stopping()
    for finish in lifecycle.before_exit:
        finish()
    _exit()


def _give_up(*_: object) -> None:
    os.write(2, b"The server took too long to stop, and has dropped its unfinished work.\n")
    # Each gets a thread, because Django refuses queries beside an event loop, and they may hang.
    threads = [Thread(target=release) for release in tuple(lifecycle.before_giving_up)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(_RELEASE_SECONDS)
    _exit()


def _exit() -> None:
    """Skips Python's clean-up, which waits for thread pools and breaks the background threads."""
    os._exit(0)
