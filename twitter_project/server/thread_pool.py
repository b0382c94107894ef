"""Threads that run blocking calls for an event loop, at less cost than `run_in_executor`."""

import asyncio
import time
from collections import OrderedDict
from collections.abc import Callable
from contextlib import suppress
from queue import SimpleQueue
from threading import Lock, Thread
from typing import Any

_Call = tuple[asyncio.Future[Any], Callable[..., Any], tuple[Any, ...]]

# The mean duration of a call follows about this many of the latest calls.
_AVERAGED_CALLS = 64


class ThreadPool:
    """Starts threads as calls need them, and prefers the thread that worked last.

    A site with one request at a time thus uses one thread and one connection to the database.
    """

    def __init__(self, size: int, name: str) -> None:
        self._size = size
        self._name = name
        self._thread_count = 0
        self._lock = Lock()
        self._idle: list[SimpleQueue[_Call]] = []  # the inboxes of threads without a call
        self._backlog: OrderedDict[asyncio.Future[Any], _Call] = OrderedDict()
        self._mean_seconds = 0.0

    @property
    def waiting_count(self) -> int:
        return len(self._backlog)

    def estimate_wait(self) -> float:
        """Returns the seconds that the waiting calls will probably take."""
        return len(self._backlog) * self._mean_seconds / self._size

    def is_waiting(self, future: asyncio.Future[Any]) -> bool:
        return future in self._backlog

    def withdraw(self, future: asyncio.Future[Any]) -> bool:
        """Removes a waiting call. Returns False if a thread has already taken it."""
        with self._lock:
            return self._backlog.pop(future, None) is not None

    def run[T](self, function: Callable[..., T], *arguments: Any) -> asyncio.Future[T]:
        """Schedules a call. Calls begin in order, unless they are cancelled while they wait."""
        future: asyncio.Future[T] = asyncio.get_running_loop().create_future()
        call = (future, function, arguments)
        with self._lock:
            if self._idle:
                inbox = self._idle.pop()
            elif self._thread_count < self._size:
                inbox = self._start_thread()
            else:
                self._backlog[future] = call
                return future
        inbox.put(call)
        return future

    def _start_thread(self) -> SimpleQueue[_Call]:
        inbox: SimpleQueue[_Call] = SimpleQueue()
        name = f"{self._name}_{self._thread_count}"
        Thread(target=self._work, args=[inbox], name=name, daemon=True).start()
        self._thread_count += 1
        return inbox

    def _work(self, inbox: SimpleQueue[_Call]) -> None:
        while True:
            self._run_next(inbox)

    def _run_next(self, inbox: SimpleQueue[_Call]) -> None:
        future, function, arguments = inbox.get()
        result, error, started_at = None, None, time.monotonic()
        try:
            if not future.cancelled():
                result = function(*arguments)
        except BaseException as exception:
            error = exception
        seconds = time.monotonic() - started_at
        with self._lock:
            self._mean_seconds += (seconds - self._mean_seconds) / _AVERAGED_CALLS
            if self._backlog:
                inbox.put(self._backlog.popitem(last=False)[1])
            else:
                self._idle.append(inbox)
        # This comes last, so that the event loop seldom wakes up only to wait for the GIL.
        with suppress(RuntimeError):  # the loop has closed
            future.get_loop().call_soon_threadsafe(_finish, future, result, error)


def _finish(future: asyncio.Future[Any], result: Any, error: BaseException | None) -> None:
    if future.cancelled():
        return
    if error is None:
        future.set_result(result)
    else:
        future.set_exception(error)
