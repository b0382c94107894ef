"""Limits the number of threads that wait for a client to upload or download a file."""

from collections.abc import Iterator
from contextlib import contextmanager
from threading import Semaphore

from common.limits.media import MAX_ARRIVING_UPLOADS

_transfers = Semaphore(MAX_ARRIVING_UPLOADS)
_waiters: Semaphore | None = None
_refused_uploads = Semaphore(1)  # for reading the first bytes of a refused upload


def share_threads(count: int, waiters: Semaphore) -> None:
    """Allows `count` transfers at once, each of which also takes a slot of `waiters`.

    `waiters` limits all of the server's threads that may block for a long time.

    A server calls this function if it has no separate threads for files.
    """
    global _transfers, _waiters
    _transfers, _waiters = Semaphore(count), waiters


def shares_threads() -> bool:
    return _waiters is not None


def begin() -> bool:
    """Reserves a thread, which `end` must release. Returns False if no thread is free."""
    return _acquire(_transfers)


def end() -> None:
    _release(_transfers)


@contextmanager
def reading_refused() -> Iterator[bool]:
    """Yields whether this thread may wait for the beginning of a refused upload."""
    may_wait = _acquire(_refused_uploads)
    try:
        yield may_wait
    finally:
        if may_wait:
            _release(_refused_uploads)


def _acquire(slots: Semaphore) -> bool:
    if not slots.acquire(blocking=False):
        return False
    if _waiters and not _waiters.acquire(blocking=False):
        slots.release()
        return False
    return True


def _release(slots: Semaphore) -> None:
    if _waiters:
        _waiters.release()
    slots.release()
