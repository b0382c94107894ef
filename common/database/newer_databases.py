"""Refuses a database that a newer version has migrated.

Only one process serves an SQLite database. A newer migration there means that somebody went back to
an old version, so the database is refused.

Old and new processes share a PostgreSQL database during an upgrade, and old processes may restart
then, or be deployed again if the new version fails. That is safe, because migrations only add to
the schema. So old code refuses only a migration that breaks it. Such a migration has `_breaking_`
in its name, because the name is all that old code can read.

A process checks each database once, at its first connection, so an upgrade does not stop running
processes.
"""

import math
from contextlib import suppress
from importlib.util import find_spec
from pkgutil import iter_modules
from typing import Any

from django.apps import apps
from django.core.management.base import CommandError
from django.db import connections
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.backends.signals import connection_created
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder

from common.database.transactions import aliases
from common.errors import OUTAGES

BREAKING_MARKER = "_breaking_"

_checked_aliases: set[str] = set()


def install() -> None:
    connection_created.connect(_check)


def check_databases() -> None:
    """Checks all databases now, for a command that may not connect for a while, such as a server.

    A database that is down is checked later.
    """
    for using in aliases():
        connection = connections[using]
        if connection.connection is None:
            with suppress(*OUTAGES):
                connection.ensure_connection()
            connection.close()


def _check(connection: BaseDatabaseWrapper, **_: Any) -> None:
    if connection.alias in _checked_aliases:
        return
    migration = _find_newer_migration(connection)
    if migration is None:
        _checked_aliases.add(connection.alias)
        return
    connection.close()
    raise CommandError(
        f"the database belongs to a newer version, which added {migration}: upgrade this "
        "installation, or name another database by DATABASE_URL or DATA_DIR"
    )


def _find_newer_migration(connection: BaseDatabaseWrapper) -> str | None:
    """Returns the first migration for which this code refuses the database."""
    is_shared = connection.vendor != "sqlite"
    for label, name in sorted(MigrationRecorder(connection).applied_migrations()):
        if (BREAKING_MARKER in name or not is_shared) and _migration_number(
            name
        ) > _newest_migration_number(label):
            return f"{label}.{name}"
    return None


def _newest_migration_number(label: str) -> float:
    """Returns the number of the app's newest migration, or infinity if this code lacks the app.

    Only the files' names are read: importing the migrations takes as long as Django's start.
    """
    if label not in apps.app_configs:
        return math.inf
    module, _ = MigrationLoader.migrations_module(label)
    spec = find_spec(module) if module else None
    folders = spec.submodule_search_locations if spec else None
    return max(
        (_migration_number(migration.name) for migration in iter_modules(folders or [])), default=0
    )


def _migration_number(name: str) -> int:
    return int(name[:4]) if name[:4].isdecimal() else 0
