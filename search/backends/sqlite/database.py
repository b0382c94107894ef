"""Connections and transactions for the search index's SQLite file."""

import logging
import sqlite3
import threading
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path

from common.errors import Unavailable
from search.backends.sqlite.tables import CREATE_SCRATCH_SQL, CURRENT_TABLES, execute, reanalyse

_TIMEOUT_SECONDS = 20.0
_CREATE_SITE_SQL = "CREATE TABLE IF NOT EXISTS site (id TEXT NOT NULL)"

log = logging.getLogger(__name__)


class Database:
    def __init__(self, path: str) -> None:
        self._path = Path(path)
        self._thread = threading.local()

    def write(self) -> AbstractContextManager[sqlite3.Connection]:
        """Opens a transaction that waits for other writers at its start."""
        return self._transaction("IMMEDIATE", end="COMMIT")

    def read(self) -> AbstractContextManager[sqlite3.Connection]:
        """Opens a read transaction. Its final rollback empties `scratch.words`."""
        return self._transaction("DEFERRED", end="ROLLBACK")

    @contextmanager
    def _transaction(self, kind: str, *, end: str) -> Iterator[sqlite3.Connection]:
        try:
            connection = self._connect()
            connection.execute(f"BEGIN {kind}")
            try:
                yield connection
            except BaseException:
                connection.execute("ROLLBACK")
                raise
            connection.execute(end)
        except sqlite3.DatabaseError as error:
            log.warning("the search index can't be used: %s", error)
            raise Unavailable("the search index can't be used now") from error

    def _connect(self) -> sqlite3.Connection:
        """Returns this thread's connection, and opens it on first use."""
        connection: sqlite3.Connection | None = getattr(self._thread, "connection", None)
        if connection is None:
            self._path.parent.mkdir(parents=True, exist_ok=True)
            connection = sqlite3.connect(self._path, _TIMEOUT_SECONDS, isolation_level=None)
            connection.execute("PRAGMA journal_mode = WAL")
            connection.execute("PRAGMA synchronous = NORMAL")
            execute(connection, [*CURRENT_TABLES.create, _CREATE_SITE_SQL])
            reanalyse(connection)
            execute(connection, CREATE_SCRATCH_SQL)
            self._thread.connection = connection
        return connection
