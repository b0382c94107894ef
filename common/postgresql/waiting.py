"""Waits for PostgreSQL's responses, up to the deadline.

On its own, libpq waits as long as the connection is open, which is forever if the server hangs. So
psycopg2 calls `_wait` instead, which costs some five microseconds per statement. As side effects,
Ctrl-C can interrupt a statement, and psycopg2 does not support COPY.
"""

import select
import time
from typing import Any

import psycopg2
from psycopg2.extensions import POLL_OK, POLL_READ, set_wait_callback

from common.postgresql import deadlines

_READABLE, _WRITABLE = select.POLLIN, select.POLLOUT

_hung_at = float("-inf")  # the time of the last missed deadline
_RECENT_SECONDS = 60.0


class NoResponse(psycopg2.OperationalError):
    """A missed deadline. The statement may have run; its connection is closed."""


def hung_recently() -> bool:
    """Returns whether a server missed a deadline in the last minute."""
    return time.monotonic() - _hung_at < _RECENT_SECONDS


def forget_hangs() -> None:
    """Forgets the last missed deadline. Tests use it."""
    global _hung_at
    _hung_at = float("-inf")


def _wait(connection: Any) -> None:
    """Waits until the connection is ready. psycopg2 closes the connection if this raises."""
    seconds = deadlines.seconds()
    ends_at = None if seconds is None else time.monotonic() + seconds
    while (state := connection.poll()) != POLL_OK:
        poller = select.poll()
        # The socket may change between iterations, while libpq tries a host name's addresses.
        poller.register(connection.fileno(), _READABLE if state == POLL_READ else _WRITABLE)
        remaining_ms = None if ends_at is None else max(0.0, ends_at - time.monotonic()) * 1000
        if not poller.poll(remaining_ms):
            _give_up(seconds)


def _give_up(seconds: float | None) -> None:
    global _hung_at
    _hung_at = time.monotonic()
    raise NoResponse(f"PostgreSQL did not answer within {seconds:g} s")


def install() -> None:
    set_wait_callback(_wait)
