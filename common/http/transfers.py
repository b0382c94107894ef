"""Counts the threads that wait for a client to send or to read a file."""

from collections.abc import Iterator
from contextlib import contextmanager
from threading import Semaphore

from common.media_limits import MAX_ARRIVING

_transfers = Semaphore(MAX_ARRIVING)
_waiters: Semaphore | None = None
_refused = Semaphore(1)  # uploads that are refused, and whose first bytes are read all the same


def share_threads(count: int, waiters: Semaphore) -> None:
    """For a server without threads for files. They get so many of those that may wait."""
    global _transfers, _waiters
    _transfers, _waiters = Semaphore(count), waiters


def shares_threads() -> bool:
    return _waiters is not None


def begin() -> bool:
    """False if no thread is free. Otherwise `end` must follow."""
    return _acquire(_transfers)


def end() -> None:
    _release(_transfers)


@contextmanager
def reading_refused() -> Iterator[bool]:
    """Yields whether this thread may wait for the beginning of a refused upload."""
    may_wait = _acquire(_refused)
    try:
        yield may_wait
    finally:
        if may_wait:
            _release(_refused)


def _acquire(places: Semaphore) -> bool:
    if not places.acquire(blocking=False):
        return False
    if _waiters and not _waiters.acquire(blocking=False):
        places.release()
        return False
    return True


def _release(places: Semaphore) -> None:
    if _waiters:
        _waiters.release()
    places.release()
