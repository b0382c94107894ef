"""Transactions on a service's database.

A service may have a database of its own, so a bare `transaction.atomic()` could open a transaction
on the wrong database. Ruff bans `atomic` and `on_commit` outside this module.
`settings.SERVICE_DATABASES` maps services to aliases; services that share a URL share an alias.
"""

import time
from collections.abc import Callable, Collection, Sequence
from contextlib import AbstractContextManager
from itertools import chain
from typing import Any

from django.conf import settings
from django.db import IntegrityError, connections, transaction
from django.db.models import Model, QuerySet

from common.ids import new_id

_MAX_ID_ATTEMPTS = 5
PRUNE_BATCH_SIZE = 5000  # in rows

# The services whose databases hold the tables of Django's own apps.
_DJANGO_APPS = {
    "admin": "accounts",
    "auth": "accounts",
    "contenttypes": "accounts",
    "otp_totp": "accounts",
    "sessions": "accounts",
}


def alias(service: str) -> str:
    return str(settings.SERVICE_DATABASES[service])


def aliases() -> list[str]:
    """Returns the databases of the services that this process serves."""
    return sorted({alias(service) for service in settings.SERVICES})


def atomic(service: str) -> AbstractContextManager[Any]:
    return transaction.atomic(using=alias(service))  # noqa: TID251


def on_commit(service: str, action: Callable[[], None]) -> None:
    """Runs `action` after the service's open transaction commits, or at once if none is open."""
    transaction.on_commit(action, using=alias(service))  # noqa: TID251


def lock(service: str, name: str) -> None:
    """Takes a named lock until the transaction ends. Use it where there is no row to lock."""
    connection = connections[alias(service)]
    if connection.vendor == "postgresql":  # SQLite has one writer at a time
        with connection.cursor() as cursor:
            cursor.execute("SELECT pg_advisory_xact_lock(hashtextextended(%s, 0))", [name])


def execute(service: str, statement: str, values: Sequence[Any]) -> list[tuple[Any, ...]]:
    """Runs raw SQL and returns its rows."""
    with connections[alias(service)].cursor() as cursor:
        cursor.execute(statement, values)
        return cursor.fetchall() if cursor.description else []


def execute_with_values(
    service: str, statement: str, rows: Collection[Sequence[Any]]
) -> list[tuple[Any, ...]]:
    """Runs the statement with `{rows}` replaced by a subquery, unless `rows` is empty.

    A table that is joined with the subquery is read with one index lookup per row. The ORM can only
    filter each column by an `IN` list, which matches every combination of the values.
    """
    if not rows:
        return []
    connection = connections[alias(service)]
    subquery, params = _subquery_of(rows, has_arrays=connection.vendor == "postgresql")
    return execute(service, statement.format(rows=subquery), params)


def _subquery_of(rows: Collection[Sequence[Any]], *, has_arrays: bool) -> tuple[str, list[Any]]:
    """Returns the subquery's SQL and its parameters.

    Integers are inlined, because the driver takes several times as long to bind them.
    """
    if {int}.issuperset(map(type, chain.from_iterable(rows))):
        if has_arrays:  # PostgreSQL reads and plans a few arrays faster than many rows
            columns = map(list, zip(*rows, strict=True))
            arrays = [f"'{{{str(column)[1:-1]}}}'::bigint[]" for column in columns]
            return f"SELECT * FROM unnest({','.join(arrays)})", []  # noqa: S608 only integers
        return f"VALUES {str([*map(tuple, rows)])[1:-1].replace(',)', ')')}", []
    literals = [[str(v) if type(v) is int else "%s" for v in row] for row in rows]
    params = [value for row in rows for value in row if type(value) is not int]
    return "VALUES " + ",".join([f"({','.join(row)})" for row in literals]), params


def now_us(service: str) -> int:
    """Returns the time of the database server's clock, in microseconds since 1970."""
    connection = connections[alias(service)]
    if connection.vendor == "sqlite":  # SQLite has the same clock, but only in milliseconds
        return time.time_ns() // 1_000
    with connection.cursor() as cursor:
        cursor.execute("SELECT floor(extract(epoch FROM clock_timestamp()) * 1000000)::bigint")
        return int(cursor.fetchone()[0])


def violates_constraint(error: IntegrityError, *names: str) -> bool:
    """Returns whether one of the named constraints failed.

    SQLite's errors contain column names instead, so `names` should include those too.
    """
    diag = getattr(error.__cause__, "diag", None)
    if diag is not None:
        return diag.constraint_name in names
    return any(name in str(error) for name in names)


def with_new_id[T](write: Callable[[int], T], *, model: type[Model] | tuple[type[Model], ...]) -> T:
    """Runs the transaction `write(id)`, with another new id if the first one is taken.

    `model` specifies the tables into which `write` may insert the id.
    """
    tables = [
        model_class._meta.db_table
        for model_class in (model if isinstance(model, tuple) else (model,))
    ]
    keys = [name for table in tables for name in (f"{table}_pkey", f"{table}.id")]
    for _ in range(_MAX_ID_ATTEMPTS - 1):
        try:
            return write(new_id())
        except IntegrityError as error:
            if not violates_constraint(error, *keys):
                raise
    return write(new_id())


def prune(expired_rows: QuerySet[Any], *, by: str) -> int:
    """Deletes a batch of the rows, in the order of the index on `by`. Returns their number.

    A row that stops matching the queryset meanwhile is not deleted. The number excludes rows that
    another process deletes first.
    """
    keys = list(expired_rows.order_by(by).values_list("pk", flat=True)[:PRUNE_BATCH_SIZE])
    _, deleted_counts = expired_rows.filter(pk__in=keys).delete()
    return deleted_counts.get(expired_rows.model._meta.label, 0)


def in_transaction(using: str) -> bool:
    """Returns whether a transaction is open, ignoring the transactions that wrap a test.

    It tries to open a durable block, which Django refuses inside any transaction except a test
    case's.
    """
    if not connections[using].in_atomic_block:
        return False
    try:
        with transaction.atomic(using=using, durable=True, savepoint=False):  # noqa: TID251
            return False
    except RuntimeError:
        return True


class ServiceRouter:
    """Routes each model to the database of its service."""

    def _alias(self, app_label: str) -> str | None:
        service = _DJANGO_APPS.get(app_label, app_label)
        return settings.SERVICE_DATABASES.get(service)

    def db_for_read(self, model: type[Model], **hints: Any) -> str | None:
        return self._alias(model._meta.app_label)

    db_for_write = db_for_read

    def allow_migrate(self, db: str, app_label: str, **hints: Any) -> bool | None:
        if app_label == "messaging":  # every database has an outbox
            return True
        owner = self._alias(app_label)
        return None if owner is None else owner == db
