"""Limits the threads that wait for one server, so that the others can go on while it hangs.

If all slots are taken, a thread waits briefly for one. After that wait has timed out once, further
calls fail without waiting, until a running call finishes.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from threading import Event, Semaphore

WAIT_SECONDS = 1.0  # below the 2 s that load balancers give a probe


class ThreadSlots:
    def __init__(self, count: int | None = None) -> None:
        """Without `count`, there is no limit until `leave_one_free` is called."""
        self._slots = Semaphore(count) if count else None
        self._is_stalled = Event()

    def leave_one_free(self, threads: int) -> None:
        self._slots = Semaphore(max(threads - 1, 1))

    @contextmanager
    def take(self, make_error: Callable[[], Exception]) -> Iterator[None]:
        """Wraps a call, or raises the error if no slot is free. It must not be nested."""
        slots = self._slots
        if slots is None:
            yield
            return
        if not slots.acquire(timeout=0 if self._is_stalled.is_set() else WAIT_SECONDS):
            self._is_stalled.set()
            raise make_error()
        try:
            yield
        finally:
            slots.release()
            self._is_stalled.clear()
