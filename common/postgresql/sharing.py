"""Lets the threads of a site on one server share a few connections.

Django gives each thread a connection, and such a site has up to 200 threads. With sharing, a thread
borrows a connection for one cursor or one transaction. So it holds none while it sleeps, or while
it waits for a mail server or an upload. docs/decisions/connections.md has the alternatives.
"""

import time
from typing import Any, ClassVar
from weakref import WeakSet

from django.db.backends.postgresql import base
from django.db.backends.signals import connection_created
from psycopg2.extensions import TRANSACTION_STATUS_IDLE

from common.postgresql.pool import Pool, State, find_pool

# A borrowed connection is checked unless it has just been, as for a request's previous statement.
_TRUSTED_SECONDS = 0.05


class SharingWrapper(base.DatabaseWrapper):
    """Behaves like Django's wrapper, unless sharing is on for its database."""

    # These attributes travel with a connection from thread to thread.
    shared_attributes: ClassVar[tuple[str, ...]] = ("connection", "close_at", "checked_at")
    checked_at = float("-inf")  # the time of the last health check
    health_check_enabled: bool
    health_check_done: bool

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self._lender: Pool | None = None  # set once a borrowed connection is ready
        self._last_connection: object = None
        self._open_cursors: WeakSet[object] = WeakSet()

    def connect(self) -> None:
        pool = find_pool(self.alias)
        if pool is None:
            super().connect()
            return
        state = pool.borrow(self._last_connection)
        try:
            if state:
                self._adopt(state)
            if self.connection is None:
                super().connect()
        except BaseException:
            pool.forget()
            self.close()
            raise
        self._lender, self._last_connection = pool, self.connection

    def _adopt(self, state: State) -> None:
        """Does what Django's `connect` does, with an open connection. Closes a dead one."""
        vars(self).update(state)
        self.closed_in_transaction = self.needs_rollback = self.errors_occurred = False
        self.autocommit = self.health_check_enabled = True
        self.health_check_done = time.monotonic() - self.checked_at < _TRUSTED_SECONDS
        self.close_if_health_check_failed()
        if self.connection is not None and self._last_connection is None:
            connection_created.send(sender=type(self), connection=self)

    def get_autocommit(self) -> bool:
        if self.connection is None and find_pool(self.alias):
            return True  # Django would connect to find out, and nothing would give that back
        return super().get_autocommit()

    def create_cursor(self, name: str | None = None) -> Any:
        cursor = super().create_cursor(name)
        if self._lender:
            self._open_cursors.add(cursor)
            cursor.on_close = self._forget_cursor
        return cursor

    def _forget_cursor(self, cursor: object) -> None:
        self._open_cursors.discard(cursor)
        self._give_back_if_unused()

    def _set_autocommit(self, autocommit: bool) -> None:
        super()._set_autocommit(autocommit)  # type: ignore[misc]
        self._give_back_if_unused()

    def _give_back_if_unused(self) -> None:
        driver = self.connection
        if not self._lender or not driver.autocommit or self._open_cursors:
            return
        if driver.closed or (self.close_at is not None and time.monotonic() >= self.close_at):
            self._discard()
        elif driver.get_transaction_status() == TRANSACTION_STATUS_IDLE:
            if self._lender.give_back({name: vars(self)[name] for name in self.shared_attributes}):
                self._lender = self.connection = None
            else:
                self._discard()

    def _discard(self) -> None:
        """Unlike `close`, keeps the callbacks of a commit, which Django is about to run."""
        self._close()
        self.connection = None

    def _close(self) -> None:
        lender, self._lender = self._lender, None
        try:
            super()._close()  # type: ignore[misc]
        finally:
            if lender:
                lender.forget()
