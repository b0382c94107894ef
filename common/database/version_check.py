"""Keeps a process from using a database whose migrations differ from those of its code.

Every new connection is checked. `migrate` refuses to run beside an open connection, so together
they also stop a process that was left running during an upgrade.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache
from importlib.util import find_spec
from pkgutil import iter_modules
from typing import Any

from django.apps import apps
from django.conf import settings
from django.db import OperationalError, connections
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.backends.signals import connection_created
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder

from common.database.transactions import aliases
from common.errors import OUTAGES

_requires_migrations = False
_accepts_unmigrated = ContextVar("accepts_unmigrated", default=False)


class WrongVersion(OperationalError):
    """Counts as an outage, so a running server responds with 503 and a worker keeps its message."""


def install() -> None:
    connection_created.connect(_check)


def require_migrations() -> None:
    """Makes this process also refuse a database that lacks migrations."""
    global _requires_migrations
    _requires_migrations = True


@contextmanager
def accept_unmigrated() -> Iterator[None]:
    token = _accepts_unmigrated.set(True)
    try:
        yield
    finally:
        _accepts_unmigrated.reset(token)


def check_databases() -> None:
    """Checks all databases now, for a command that may not connect for a while, such as a server.

    A database that is down is checked when the process can connect to it.
    """
    for using in aliases():
        connection = connections[using]
        if connection.connection is None:
            try:
                connection.ensure_connection()
            except WrongVersion:
                raise
            except OUTAGES:
                continue
            connection.close()


@cache
def list_known_migrations() -> frozenset[str]:
    """Returns the migrations of this code, each as `app.name`.

    Only the files' names are read: importing the migrations takes as long as Django's start.
    """
    modules = {label: MigrationLoader.migrations_module(label)[0] for label in apps.app_configs}
    return frozenset(
        f"{label}.{file.name}"
        for label, module in modules.items()
        if module and (spec := find_spec(module))
        for file in iter_modules(spec.submodule_search_locations or [])
    )


def list_applied_migrations(connection: BaseDatabaseWrapper) -> set[str]:
    recorder = MigrationRecorder(connection)
    rows = recorder.migration_qs.values_list("app", "name") if recorder.has_table() else ()
    return {f"{label}.{name}" for label, name in rows}


def _check(connection: BaseDatabaseWrapper, **_: Any) -> None:
    if connection.alias not in settings.DATABASES:  # Django uses it to create a database
        return
    try:
        _compare(list_applied_migrations(connection))
    except BaseException:
        connection.close()
        raise


def _compare(applied: set[str]) -> None:
    if unknown := applied - list_known_migrations():
        raise WrongVersion(
            f"the database belongs to a newer version, which added {min(unknown)}: upgrade this "
            "installation, or restore a backup of this version"
        )
    if (
        applied != list_known_migrations()
        and _requires_migrations
        and not _accepts_unmigrated.get()
    ):
        raise WrongVersion(
            f"the database lacks migrations: run {settings.PROGRAM} migrate_databases"
        )
