"""Counts the threads that wait for a client to send or to read a file."""

from threading import Semaphore

from common.media_limits import MAX_ARRIVING

_transfers = Semaphore(MAX_ARRIVING)
_waiters: Semaphore | None = None


def share_threads(count: int, waiters: Semaphore) -> None:
    """For a server without threads for files. They get so many of those that may wait."""
    global _transfers, _waiters
    _transfers, _waiters = Semaphore(count), waiters


def shares_threads() -> bool:
    return _waiters is not None


def begin() -> bool:
    """False if no thread is free. Otherwise `end` must follow."""
    if not _transfers.acquire(blocking=False):
        return False
    if _waiters and not _waiters.acquire(blocking=False):
        _transfers.release()
        return False
    return True


def end() -> None:
    if _waiters:
        _waiters.release()
    _transfers.release()
