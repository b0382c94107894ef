"""Backs up and restores an SQLite database."""

import sqlite3
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError

from upkeep import paths
from upkeep.backups import copying
from upkeep.backups.databases import FEDERATION_TABLE, PAUSE_SQL, Commit, Row, Unreadable
from upkeep.backups.reporting import ProgressCallback
from upkeep.backups.writing import Writer

_PAGES_PER_STEP = 2048
_TIMEOUT_SECONDS = 20
# The database file is moved last, because a log that was left behind without it would corrupt the
# next database.
_SUFFIXES = ("-wal", "-shm", "-journal", "")


def connect(file: Path, options: str, timeout: float = _TIMEOUT_SECONDS) -> sqlite3.Connection:
    uri = f"{file.resolve().as_uri()}?{options}"
    return sqlite3.connect(uri, timeout=timeout, isolation_level=None, uri=True)


class SqliteSnapshot:
    schema = ""

    def __init__(self, connection: sqlite3.Connection, display_name: str) -> None:
        self._connection, self._display_name = connection, display_name
        connection.execute("BEGIN DEFERRED")  # with a write-ahead log, this does not block writers
        rows = self.query("SELECT name FROM sqlite_master WHERE type = 'table'")
        self.tables = {name for (name,) in rows}

    def query(self, statement: str, values: Sequence[Any] = ()) -> list[Row]:
        return self._connection.execute(statement.replace("%s", "?"), values).fetchall()

    def dump(self, writer: Writer, name: str, report_progress: ProgressCallback) -> None:
        """Copies by SQLite's backup API, in the open transaction, so writers do not restart it."""
        file = writer.folder / name
        file.parent.mkdir(exist_ok=True)
        [(pages,)], [(size,)] = self.query("PRAGMA page_count"), self.query("PRAGMA page_size")
        copying.require_room(file.parent, pages * size)
        with closing(sqlite3.connect(file, isolation_level=None)) as copy:
            self._connection.backup(
                copy,
                pages=_PAGES_PER_STEP,
                progress=lambda *_: report_progress(_PAGES_PER_STEP * size),
            )
            copy.execute("PRAGMA journal_mode = DELETE")  # one file, readable on a read-only disk
            [(result,)] = copy.execute("PRAGMA quick_check(1)")
        if result != "ok":
            raise Unreadable(f"{self._display_name} is damaged ({' '.join(result.split())})")
        writer.add(name)


class Sqlite:
    vendor = "sqlite"

    def __init__(self, alias: str, file: Path) -> None:
        self.alias, self._file = alias, file.resolve()
        self.display_name = f"the SQLite database {self._file}"

    @contextmanager
    def snapshot(self) -> Iterator[SqliteSnapshot]:
        exists = paths.exists(self._file)
        connection = connect(self._file, "mode=rw") if exists else sqlite3.connect(":memory:")
        with closing(connection):
            try:
                yield SqliteSnapshot(connection, self.display_name)
            except sqlite3.DatabaseError as error:
                if not _is_damage(error):
                    raise
                raise Unreadable(f"{self.display_name} is damaged ({error})") from None

    def check_backup(self, *, allow_proxy: bool) -> None:
        pass

    def check_restore(self, vendor: str, file: Path, *, allow_proxy: bool) -> None:
        if vendor != self.vendor:
            raise CommandError(
                f"a backup of PostgreSQL can't be restored into {self.display_name}: "
                "set DATABASE_URL to a PostgreSQL database"
            )
        if self.is_open():
            raise CommandError(f"another process uses {self.display_name}: stop the site first")

    def is_open(self) -> bool:
        """Returns whether the database is in use. In WAL mode, it detects idle connections too."""
        if not paths.exists(self._file):
            return False
        with closing(connect(self._file, "mode=rw", timeout=0)) as connection:
            try:
                connection.executescript("PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE; END")
            except sqlite3.DatabaseError as error:
                if not _is_damage(error) and error.sqlite_errorcode & 0xFF != sqlite3.SQLITE_BUSY:
                    raise
                return not _is_damage(error)
        return False

    @contextmanager
    def load(self, file: Path, report_progress: ProgressCallback) -> Iterator[Commit]:
        staging_file = self._file.with_name(f"{self._file.name}.restoring")

        def commit(find_old_folder: Callable[[Path], Path]) -> None:
            self.move_away(find_old_folder)
            staging_file.rename(self._file)
            copying.sync_folder(self._file.parent)

        staging_file.unlink(missing_ok=True)
        try:
            with file.open("rb") as source:
                copying.write(source, staging_file)
            _pause_federation(staging_file)
            report_progress(file.stat().st_size)
            yield commit
        finally:
            staging_file.unlink(missing_ok=True)

    def move_away(self, find_old_folder: Callable[[Path], Path]) -> None:
        for suffix in _SUFFIXES:
            file = Path(f"{self._file}{suffix}")
            if paths.exists(file):
                file.rename(find_old_folder(file.parent) / file.name)


def _pause_federation(file: Path) -> None:
    with closing(connect(file, "mode=rw")) as connection:
        connection.execute("PRAGMA journal_mode = MEMORY")  # a kill must leave no journal behind
        if connection.execute(f"PRAGMA table_info({FEDERATION_TABLE})").fetchall():
            connection.execute(PAUSE_SQL)


def _is_damage(error: sqlite3.Error) -> bool:
    code = getattr(error, "sqlite_errorcode", 0) & 0xFF  # without the extended code
    return code in (sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB)
