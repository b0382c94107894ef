"""Inserts several rows by one statement, without a separate transaction.

On PostgreSQL, one `WITH` of inserts takes one round trip, where `BEGIN`, each insert and `COMMIT`
take one each, and it holds its locks for less time. SQLite has no such statement and no round
trips, so its inserts run one by one in a transaction.

The SQL depends on tables and columns only, so it is built once for each kind of write. Making a
model's instance and converting each of its fields would take longer than sending the statement.
"""

from collections.abc import Callable, Mapping, Sequence
from contextlib import nullcontext
from dataclasses import dataclass
from datetime import datetime
from functools import cache, lru_cache
from typing import Any, NamedTuple

from django.db import connections
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.models import Model

from common.database.transactions import alias, atomic


class Row(NamedTuple):
    """A row to insert. As in `save`, columns without a value take the model's default."""

    model: type[Model]
    values: Mapping[str, Any]  # by column: numbers, text and times


@dataclass(frozen=True, slots=True, kw_only=True)
class Increment:
    """Adds one to a row's counter."""

    model: type[Model]
    id: int
    counter: str  # the counter's column
    # A column that may only increase, and its new value. If the row already has at least this
    # value, the row is treated as missing.
    raised: tuple[str, int] | None = None


class _Statement(NamedTuple):
    sql: str
    values: list[Any]


class _Insert(NamedTuple):
    sql: str
    conditional_sql: str  # inserts nothing if the counted row is missing
    defaults: tuple[Callable[[], Any], ...]  # the default values of the last columns


def insert_together(service: str, *rows: Row, counted: Increment | None = None) -> int | None:
    """Inserts all rows atomically, and increments the counter that `counted` specifies.

    Returns the counter's new value, or the number of rows if there is no counter. If the counted
    row is missing, it inserts nothing and returns None. It locks the counted row, then inserts the
    first row, then the others. Like `bulk_create`, it does not send signals or return ids that
    the database generates.
    """
    connection = connections[alias(service)]
    inserts = [_build_insert(row.model, tuple(row.values)) for row in rows]
    values = [
        _adapt([*row.values.values(), *(default() for default in insert.defaults)], connection)
        for row, insert in zip(rows, inserts, strict=True)
    ]
    increment = _build_increment(counted) if counted else None
    if connection.vendor != "postgresql":
        statements = [
            _Statement(insert.sql, row_values)
            for insert, row_values in zip(inserts, values, strict=True)
        ]
        with atomic(service):
            return _run_sequentially(statements, increment, connection)
    statement = _combine(inserts, values, increment)
    # Inside a transaction, a savepoint keeps the transaction usable after an error.
    savepoint = atomic(service) if connection.in_atomic_block else nullcontext()
    with savepoint, connection.cursor() as cursor:
        cursor.execute(*statement)
        if increment is None:
            return len(rows)
        counter = cursor.fetchone()
        return None if counter is None else int(counter[0])


def _combine(
    inserts: Sequence[_Insert], values: Sequence[list[Any]], increment: _Statement | None
) -> _Statement:
    first_values, *other_values = values
    all_values = [value for row_values in (*other_values, first_values) for value in row_values]
    if increment is None:
        return _Statement(_join(tuple([insert.sql for insert in inserts])), all_values)
    conditional_inserts = tuple([insert.conditional_sql for insert in inserts])
    return _Statement(_join(conditional_inserts, increment.sql), [*increment.values, *all_values])


@lru_cache(500)  # a tweet has a row for each of its hashtags, so there are thousands of variants
def _join(inserts: tuple[str, ...], increment: str | None = None) -> str:
    """Joins the statements into one `WITH` statement.

    The first insert is the main statement, which PostgreSQL runs before the unreferenced CTEs.
    """
    ctes = {"counted": increment} if increment else {}
    first_insert, *other_inserts = inserts
    ctes |= {f"row_{number}": insert for number, insert in enumerate(other_inserts)}
    with_clause = ", ".join(f"{name} AS ({cte})" for name, cte in ctes.items())
    sql = f"WITH {with_clause} {first_insert}" if with_clause else first_insert
    return f"{sql} RETURNING (SELECT value FROM counted)" if increment else sql  # noqa: S608 no user input


def _run_sequentially(
    inserts: Sequence[_Statement], increment: _Statement | None, connection: BaseDatabaseWrapper
) -> int | None:
    result = len(inserts)
    with connection.cursor() as cursor:
        if increment:
            cursor.execute(*increment)
            counter = cursor.fetchone()
            if counter is None:
                return None
            result = int(counter[0])
        for insert in inserts:
            cursor.execute(*insert)
    return result


@cache
def _build_insert(model: type[Model], columns: tuple[str, ...]) -> _Insert:
    """Builds the INSERT, without the columns that the database fills with a default, id or null."""
    defaults = {
        str(field.column): field.get_default
        for field in model._meta.concrete_fields
        if field.column not in columns
        and not field.has_db_default()
        and field.get_default() is not None
    }
    all_columns = [*columns, *defaults]
    insert_into = (
        f"INSERT INTO {_quoted(model._meta.db_table)} ({', '.join(map(_quoted, all_columns))})"
    )
    placeholders = ", ".join(["%s"] * len(all_columns))
    return _Insert(
        f"{insert_into} VALUES ({placeholders})",  # PostgreSQL plans it in less time than a SELECT
        f"{insert_into} SELECT {placeholders} WHERE EXISTS (SELECT FROM counted)",  # noqa: S608 no user input
        tuple(defaults.values()),
    )


def _adapt(values: Sequence[Any], connection: BaseDatabaseWrapper) -> list[Any]:
    adapt = connection.ops.adapt_datetimefield_value
    return [adapt(value) if isinstance(value, datetime) else value for value in values]


def _build_increment(counted: Increment) -> _Statement:
    if counted.raised is None:
        return _Statement(_build_update_sql(counted.model, counted.counter), [counted.id])
    rising_column, value = counted.raised
    return _Statement(
        _build_update_sql(counted.model, counted.counter, rising_column), [value, counted.id, value]
    )


@cache
def _build_update_sql(model: type[Model], counter: str, rising_column: str | None = None) -> str:
    counter = _quoted(counter)
    changes, condition = f"{counter} = {counter} + 1", f"{_quoted(str(model._meta.pk.column))} = %s"
    if rising_column is not None:
        rising_column = _quoted(rising_column)
        changes += f", {rising_column} = %s"
        condition += f" AND ({rising_column} IS NULL OR {rising_column} < %s)"
    table = _quoted(model._meta.db_table)
    return f"UPDATE {table} SET {changes} WHERE {condition} RETURNING {counter} AS value"  # noqa: S608 no user input


def _quoted(name: str) -> str:
    """Quotes an identifier by the SQL standard, which PostgreSQL and SQLite follow."""
    return f'"{name}"'
