"""Keeps the connections that `common.postgresql.sharing` lends to threads."""

import threading
from contextvars import ContextVar
from typing import Any

# The watcher of background work has one more connection.
SIZE = 10
# If no connection comes back in this time, they are probably waiting for a lock. The thread then
# opens another one, so that a locked table stops only the work that needs it.
WAIT_SECONDS = 0.5

State = dict[str, Any]  # a connection, and the attributes with which Django describes it


class Pool:
    """Never opens or closes a connection itself, so a hanging server cannot block its lock."""

    def __init__(self) -> None:
        self._changed = threading.Condition(threading.Lock())
        self._idle: dict[object, State] = {}  # by connection, in the order of their return
        self._borrowed_count = 0

    def borrow(self, preferred_connection: object) -> State | None:
        """Returns an idle connection, or None if the caller should open one.

        A thread prefers its last connection, which has already prepared the thread's statements.
        """
        with self._changed:
            self._changed.wait_for(lambda: self._idle or self._borrowed_count < SIZE, WAIT_SECONDS)
            self._borrowed_count += 1
            if not self._idle:
                return None
            return self._idle.pop(preferred_connection, None) or self._idle.popitem()[1]

    def give_back(self, state: State) -> bool:
        """Takes a connection back. Returns False if it is one too many, and must be closed."""
        with self._changed:
            if self._idle and self._borrowed_count + len(self._idle) > SIZE:
                return False
            self._idle[state["connection"]] = state
            self._borrowed_count -= 1
            self._changed.notify()
            return True

    def forget(self) -> None:
        """Frees the place of a borrowed connection that was closed, or could not be opened."""
        with self._changed:
            self._borrowed_count -= 1
            self._changed.notify()


_pools: dict[str, Pool] = {}  # by the database's alias
_keeps_own_connection = ContextVar("keeps_own_connection", default=False)


def turn_on(*aliases: str) -> None:
    """Shares the connections to these databases that this process opens from now on."""
    _pools.update({alias: Pool() for alias in aliases})


def keep_own_connection() -> None:
    """Leaves this thread out of the sharing, because it needs one session."""
    _keeps_own_connection.set(True)


def find_pool(alias: str) -> Pool | None:
    return None if _keeps_own_connection.get() else _pools.get(alias)
