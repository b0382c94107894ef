"""The time that this process waits for PostgreSQL.

A server, relay or worker sets a deadline when it starts. Other commands, such as a migration, have
none, because their statements may take an hour.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

_CONNECT_SECONDS = 5.0
# A process with a deadline uses a shorter timeout, because other requests may wait for the thread.
_SERVER_CONNECT_SECONDS = 2.0
# That timeout grows with the deadline, which an operator raises when the machine is slow.
_CONNECT_SHARE_OF_DEADLINE = 0.4

_process_deadline: float | None = None
_block_deadline: ContextVar[float | None] = ContextVar("deadline", default=None)


def set_for_process(seconds: float | None) -> None:
    """Sets the deadline of every statement of this process. None removes it."""
    global _process_deadline
    _process_deadline = seconds


def seconds() -> float | None:
    """Returns the deadline of a statement, or None."""
    return _block_deadline.get() or _process_deadline


@contextmanager
def at_least(seconds: float) -> Iterator[None]:
    """Extends the process's deadline for the block. A web process does so for background work."""
    token = _block_deadline.set(_process_deadline and max(_process_deadline, seconds))
    try:
        yield
    finally:
        _block_deadline.reset(token)


@contextmanager
def while_connecting() -> Iterator[None]:
    """Sets the deadline for opening or checking a connection."""
    limit = _CONNECT_SECONDS
    if _process_deadline is not None:
        wanted = max(_SERVER_CONNECT_SECONDS, _process_deadline * _CONNECT_SHARE_OF_DEADLINE)
        limit = min(limit, _process_deadline, wanted)
    token = _block_deadline.set(limit)
    try:
        yield
    finally:
        _block_deadline.reset(token)
