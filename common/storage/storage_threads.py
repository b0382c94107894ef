"""Keeps one thread of a WSGI server free, so that pages load while the storage hangs.

granian's WSGI server has one thread pool for all requests, so calls to the storage get one slot
fewer than there are threads. If all slots are taken, the last free thread waits briefly for a slot.
After that wait has timed out once, further calls fail without waiting, until a running call
finishes.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from threading import Event, Semaphore

from common.errors import Unavailable
from common.observability.metrics import STORAGE_FAILURES

_WAIT_SECONDS = 1.0  # below the 2 s that load balancers give a probe

_slots: Semaphore | None = None  # None if the server has separate threads for files
_is_stalled = Event()


def leave_one_free(threads: int) -> None:
    global _slots
    _slots = Semaphore(max(threads - 1, 1))


@contextmanager
def storage_slot() -> Iterator[None]:
    """Wraps a call to the storage. Raises `Unavailable`. It must not be nested."""
    slots = _slots
    if slots is None:
        yield
        return
    if not slots.acquire(timeout=0 if _is_stalled.is_set() else _WAIT_SECONDS):
        _is_stalled.set()
        STORAGE_FAILURES.inc()
        raise Unavailable("the storage of files is slow: try again later")
    try:
        yield
    finally:
        slots.release()
        _is_stalled.clear()
