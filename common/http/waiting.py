"""Limits the number of a server's threads that wait for a worker, or for single sign-on."""

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from threading import Semaphore

from common.resilience.thread_slots import ThreadSlots

PROVIDER_SLOTS = ThreadSlots()  # for the pages that wait for the provider of single sign-on
_limits = [Semaphore(8)]  # for servers with a thread per request


def share_threads(count: int, waiters: Semaphore) -> None:
    """Lets `count` threads wait at once. `waiters` limits all threads that may block for long."""
    _limits[:] = Semaphore(count), waiters


@contextmanager
def reserve_thread() -> Iterator[bool]:
    """Yields whether this thread may wait."""
    with ExitStack() as stack:
        for limit in _limits:
            if not limit.acquire(blocking=False):
                yield False
                return
            stack.callback(limit.release)
        yield True
