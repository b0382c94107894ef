"""Connections and transactions for the search index's SQLite file.

A transaction that meets damage leaves a marker file beside the index. So /ready and `doctor` know
of the damage without reading the whole file, and `rebuild_search` replaces the file.
"""

import fcntl
import logging
import os
import sqlite3
import threading
from collections.abc import Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager, suppress
from pathlib import Path
from typing import NamedTuple
from weakref import WeakSet

from django.conf import settings

from common.errors import Unavailable
from search.backends.sqlite.tables import CREATE_SCRATCH_SQL, CURRENT_TABLES, execute, reanalyse

_TIMEOUT_SECONDS = 20.0
_CREATE_SITE_SQL = "CREATE TABLE IF NOT EXISTS site (id TEXT NOT NULL)"
_DAMAGE_ERRORS = ("SQLITE_CORRUPT", "SQLITE_NOTADB")  # extended codes begin with these names

log = logging.getLogger(__name__)


def is_damage(error: BaseException | None) -> bool:
    name: str = getattr(error, "sqlite_errorname", "")
    return name.startswith(_DAMAGE_ERRORS)


class _OpenFile(NamedTuple):
    connection: sqlite3.Connection
    inode: int | None


class Database:
    def __init__(self, path: str) -> None:
        self.path = Path(path)
        self._marker = Path(f"{path}-damaged")
        self._thread = threading.local()
        _databases.add(self)

    def write(self) -> AbstractContextManager[sqlite3.Connection]:
        """Opens a transaction that waits for other writers at its start."""
        return self._transaction("IMMEDIATE", end="COMMIT")

    @contextmanager
    def read(self) -> Iterator[sqlite3.Connection]:
        """Opens a read transaction. Its final rollback empties `scratch.words`."""
        with self._transaction("DEFERRED", end="ROLLBACK") as connection:
            yield connection
            # Each reading thread would keep 2 MB of pages. The system's cache has them too.
            connection.execute("PRAGMA shrink_memory")

    def is_marked_damaged(self) -> bool:
        return self._marker.exists() and self.path.exists()

    def mark_damaged(self) -> None:
        with suppress(OSError):  # a failing disk may take no files
            self._marker.touch()

    def delete(self) -> None:
        """Deletes the file. Each thread of each process opens a new one at its next transaction."""
        with self._marker.open("a") as marker:
            fcntl.flock(marker, fcntl.LOCK_EX)
            for suffix in ("-wal", "-shm", "", "-damaged"):
                Path(f"{self.path}{suffix}").unlink(missing_ok=True)

    @contextmanager
    def _transaction(self, kind: str, *, end: str) -> Iterator[sqlite3.Connection]:
        inode = self._find_inode()
        try:
            connection = self._connect(inode)
            connection.execute(f"BEGIN {kind}")
            try:
                yield connection
            except BaseException:
                connection.rollback()  # SQLite may have ended the transaction, as on a full disk
                raise
            connection.execute(end)
        except sqlite3.DatabaseError as error:
            self._disconnect()  # a connection that was opened on a read-only disk stays read-only
            if is_damage(error) and inode == self._find_inode():
                self.mark_damaged()
                log.warning(
                    "the search index is damaged, so run %s rebuild_search: %s",
                    settings.PROGRAM,
                    error,
                )
            else:
                log.warning("the search index can't be used: %s", error)
            raise Unavailable.of_backend("the search index can't be used now") from error

    def _connect(self, inode: int | None) -> sqlite3.Connection:
        """Returns this thread's connection. Opens it on first use, and for a replaced file."""
        file: _OpenFile | None = getattr(self._thread, "file", None)
        if file is None or inode is None or file.inode != inode:
            self._disconnect()
            try:
                self._thread.file = file = self._open()
            except OSError as error:
                raise sqlite3.OperationalError(str(error)) from error
        return file.connection

    def _open(self) -> _OpenFile:
        self.path.parent.mkdir(parents=True, exist_ok=True)
        with ExitStack() as stack:
            # Waiting for `delete` keeps the old file from being paired with a new write-ahead log.
            with suppress(FileNotFoundError):
                fcntl.flock(stack.enter_context(self._marker.open()), fcntl.LOCK_SH)
                if not self.path.exists():
                    self._marker.unlink()
            connection = sqlite3.connect(self.path, timeout=_TIMEOUT_SECONDS, isolation_level=None)
            file = _OpenFile(connection, self._find_inode())
            try:
                connection.execute("PRAGMA journal_mode = WAL")
                connection.execute("PRAGMA synchronous = NORMAL")
                execute(connection, [*CURRENT_TABLES.create, _CREATE_SITE_SQL])
                reanalyse(connection)
                execute(connection, CREATE_SCRATCH_SQL)
            except BaseException:
                connection.close()
                raise
        return file

    def _disconnect(self) -> None:
        if file := getattr(self._thread, "file", None):
            self._thread.file = None
            file.connection.close()

    def _find_inode(self) -> int | None:
        try:
            return self.path.stat().st_ino
        except OSError:
            return None


def _disconnect_all() -> None:
    for database in tuple(_databases):
        database._disconnect()


_databases: WeakSet[Database] = WeakSet()
# A forked worker would inherit an open connection without its locks, which can damage the file.
os.register_at_fork(before=_disconnect_all)
