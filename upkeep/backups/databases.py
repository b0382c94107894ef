"""Describes how backups access a database: through dedicated connections, instead of Django's.

Django's connections would create a missing SQLite file, and would refuse a database of a newer
version, which a restore must be able to replace.
"""

from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any, Protocol

from upkeep.backups.manifest import Identity
from upkeep.backups.reporting import ProgressCallback
from upkeep.backups.writing import Writer

Row = tuple[Any, ...]

_SITE_TABLE = "messaging_siteid"
# A restore pauses federation in the staged data. The marker of an unfinished restore is not enough,
# because workers and other machines do not read it.
FEDERATION_TABLE = "federation_sitestate"
PAUSE_SQL = "UPDATE federation_sitestate SET is_paused = true"


class Unreadable(Exception):
    """The database exists, but it is damaged."""


class Snapshot(Protocol):
    """A database as it was when the snapshot was opened."""

    schema: str
    tables: set[str]

    def query(self, statement: str, values: Sequence[Any] = ()) -> list[Row]:
        """Runs a statement with `%s` placeholders and returns its rows."""

    def dump(self, writer: Writer, name: str, report_progress: ProgressCallback) -> None: ...


# Replaces the old data by the loaded data. Its argument, `find_old_folder(folder)`, returns where
# to move the replaced files of `folder`.
Commit = Callable[[Callable[[Path], Path]], None]


class Database(Protocol):
    alias: str
    vendor: str
    display_name: str  # as shown to the operator; it never includes the password

    def snapshot(self) -> AbstractContextManager[Snapshot]:
        """Opens a snapshot, without tables if the database does not exist. Raises `Unreadable`."""

    def check_backup(self, *, allow_proxy: bool) -> None:
        """Raises `CommandError` if `Snapshot.dump` can't work."""

    def check_restore(self, vendor: str, file: Path, *, allow_proxy: bool) -> None:
        """Raises `CommandError` if the database is in use, or can't load a `vendor` backup."""

    def load(self, file: Path, report_progress: ProgressCallback) -> AbstractContextManager[Commit]:
        """Stages a backup with federation paused. The yielded function replaces the old data."""


def count_accounts(snapshot: Snapshot) -> int:
    """Counts the local accounts. Older formats have neither remote people nor `handle`."""
    if "accounts_user" not in snapshot.tables:
        return 0
    statement = "SELECT count(*) FROM accounts_user"
    if "accounts.0027_remote_people" in list_migrations(snapshot):
        statement += " WHERE handle IS NULL"
    return int(snapshot.query(statement)[0][0])


def list_migrations(snapshot: Snapshot) -> list[str]:
    if "django_migrations" not in snapshot.tables:
        return []
    rows = snapshot.query("SELECT app, name FROM django_migrations ORDER BY id")
    return [f"{app}.{name}" for app, name in rows]


def read_identity(snapshot: Snapshot) -> Identity:
    """Reads the site's identity from a snapshot of the accounts service's database."""
    first_migration, ids = [], []
    if "django_migrations" in snapshot.tables:
        first_migration = snapshot.query(
            "SELECT applied FROM django_migrations ORDER BY id LIMIT 1"
        )
    if _SITE_TABLE in snapshot.tables:
        ids = snapshot.query(
            f"SELECT value FROM {_SITE_TABLE}"  # noqa: S608 no user input
        )
    return Identity(
        site_id=str(ids[0][0]) if ids else None,
        migrated_at=str(first_migration[0][0]).removesuffix("+00:00") if first_migration else "",
    )
