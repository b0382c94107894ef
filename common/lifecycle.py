"""The flag that says whether this server is stopping.

The workers that granian forks share the flag, so /ready responds with 503 in each of them and a
load balancer sends its requests elsewhere.
"""

import mmap
import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager

KILL_AFTER_SECONDS = 15  # how long a stopping server may take to finish its work

# A process calls these when its last request has ended. They finish its background work.
before_exit: list[Callable[[], None]] = []
# It calls these instead when its time is up. They release the leases of unfinished work.
before_giving_up: list[Callable[[], object]] = []

_flag = mmap.mmap(-1, 1)
# The first descriptor is readable while the flag is set, so an event loop can wait for it.
STOPPING_FD, _sender_fd = os.pipe()


def stop_sharing() -> None:
    """Gives a forked worker a flag of its own, so that it can stop while the others serve."""
    global _flag, STOPPING_FD, _sender_fd
    _flag = mmap.mmap(-1, 1)
    STOPPING_FD, _sender_fd = os.pipe()


def mark_stopping(stopping: bool = True) -> None:
    if stopping == is_stopping():
        return
    _flag[0] = stopping
    if stopping:
        os.write(_sender_fd, b"!")
    else:
        os.read(STOPPING_FD, 1)


def is_stopping() -> bool:
    return bool(_flag[0])


@contextmanager
def releasing_if_given_up(release: Callable[[], object]) -> Iterator[None]:
    """Has `release` called from another thread if the server must exit before the block ends."""
    before_giving_up.append(release)
    try:
        yield
    finally:
        before_giving_up.remove(release)
