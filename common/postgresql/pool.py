"""Keeps the connections that `common.postgresql.sharing` lends to threads."""

import threading
from contextvars import ContextVar
from typing import Any

from django.db import OperationalError

from common.postgresql import deadlines

# The connections that a process with background work keeps. Its watcher has one more.
SIZE = 6
FURTHER_WORKER_SIZE = 5  # those of a worker that only serves requests
# All workers together never have more connections to one database. PostgreSQL accepts 100 by
# default, and commands need some.
MAX_CONNECTIONS = 80
# If no connection comes back in this time, they are probably waiting for a lock. The thread then
# opens another one, so that a locked table stops only the work that needs it.
WAIT_SECONDS = 0.5

State = dict[str, Any]  # a connection, and the attributes with which Django describes it


class Pool:
    """Never opens or closes a connection itself, so a hanging server cannot block its lock."""

    def __init__(self, size: int = SIZE, limit: int = MAX_CONNECTIONS - 1) -> None:
        """It keeps `size` connections, and grows to `limit` while they are stuck."""
        self._size, self._limit = size, limit
        self._changed = threading.Condition(threading.Lock())
        self._idle: dict[object, State] = {}  # by connection, in the order of their return
        self._borrowed_count = 0

    def borrow(self, preferred_connection: object) -> State | None:
        """Returns an idle connection, or None if the caller should open one.

        A thread prefers its last connection, which has already prepared the thread's statements.
        At the pool's limit, it waits as long as for a statement, and then raises an outage's error.
        """
        with self._changed:
            if not (
                self._wait_for_place(self._size, WAIT_SECONDS)
                or self._wait_for_place(self._limit, deadlines.seconds())
            ):
                raise OperationalError(f"all {self._limit} connections of this process are busy")
            self._borrowed_count += 1
            if not self._idle:
                return None
            return self._idle.pop(preferred_connection, None) or self._idle.popitem()[1]

    def _wait_for_place(self, places: int, seconds: float | None) -> bool:
        return self._changed.wait_for(
            lambda: bool(self._idle) or self._borrowed_count < places, seconds
        )

    def give_back(self, state: State) -> bool:
        """Takes a connection back. Returns False if it is one too many, and must be closed."""
        with self._changed:
            if self._idle and self._borrowed_count + len(self._idle) > self._size:
                return False
            self._idle[state["connection"]] = state
            self._borrowed_count -= 1
            self._changed.notify()
            return True

    def forget(self) -> None:
        """Frees the place of a borrowed connection that was closed, or could not be opened."""
        with self._changed:
            self._borrowed_count -= 1
            self._changed.notify_all()  # only those that have waited long may use the place


_pools: dict[str, Pool] = {}  # by the database's alias
_keeps_own_connection = ContextVar("keeps_own_connection", default=False)


def turn_on(*aliases: str, worker_index: int = 0, worker_count: int = 1) -> None:
    """Shares the connections to these databases that this process opens from now on.

    The first worker does the background work, so it gets two shares of `MAX_CONNECTIONS`.
    """
    share = MAX_CONNECTIONS // (worker_count + 1)
    size, limit = (FURTHER_WORKER_SIZE, share) if worker_index else (SIZE, 2 * share - 1)
    _pools.update({alias: Pool(size, limit) for alias in aliases})


def keep_own_connection() -> None:
    """Leaves this thread out of the sharing, because it needs one session."""
    _keeps_own_connection.set(True)


def find_pool(alias: str) -> Pool | None:
    return None if _keeps_own_connection.get() else _pools.get(alias)
