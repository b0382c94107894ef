"""Prepared statements, whose SQL is built and planned once instead of for each request.

    @cache
    def _select_pins() -> str:
        return to_sql(Pin.objects.filter(user_id=Param("user_id")).values("tweet_id"))

    fetch("tweets", _select_pins(), user_id=7)

PostgreSQL uses one plan for all values, so a statement must suit one index: see
`common.database.index_order`. The benchmark `growth` checks that.
"""

import re
from datetime import UTC, datetime
from functools import cache, lru_cache
from typing import Any

import orjson
from django.db import connections
from django.db.models import BigIntegerField, Expression, JSONField, Model, QuerySet

from common.database.transactions import alias

# Separates the statements of one query, which only PostgreSQL can run.
NEXT_STATEMENT = ";\n"

_ANY_PATTERN = re.compile(r"= ANY\((%\(\w+\)s)\)")


class PreparedStatement(str):
    """A statement that `common.postgresql.prepared` runs as a prepared statement."""

    __slots__ = ()


class Param(Expression):
    """A placeholder in a queryset for the value that `fetch` gets under this name."""

    def __init__(self, name: str) -> None:
        super().__init__(BigIntegerField())  # a string still reaches the database as text
        self.name = name

    def as_sql(self, compiler: Any, connection: Any) -> tuple[str, tuple[Any, ...]]:
        return "%s", (self,)


def to_sql(rows: QuerySet[Any, Any]) -> str:
    """Compiles a queryset for `fetch`. Every value from a request must be a `Param`.

    The other values are inlined in the SQL, so that the plan can use partial indexes.
    """
    sql, values = rows.query.get_compiler(rows.db).as_sql()
    return str(sql).replace("%%", "%%%%") % tuple(map(_to_sql_literal, values))


def fetch(
    service: str, statement: str, **values: int | str | bytes | datetime | list[int]
) -> list[tuple[Any, ...]]:
    """Returns the rows of a statement with parameters such as `%(user_id)s`.

    Any list can be used in `= ANY(%(ids)s)`. A non-empty list can also be used in `SELECT
    unnest(%(ids)s)`.
    """
    connection = connections[alias(service)]
    with connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            cursor.execute(_as_prepared_statement(statement), values)
            rows: list[tuple[Any, ...]] = cursor.fetchall() if cursor.description else []
            return rows
        lists = {name: str(value) for name, value in values.items() if isinstance(value, list)}
        adapt = connection.ops.adapt_datetimefield_value
        times = {name: adapt(at) for name, at in values.items() if isinstance(at, datetime)}
        cursor.execute(_for_sqlite(statement), {**values, **lists, **times})
        return [tuple(map(_with_zone, row)) for row in cursor.fetchall()]


def find_row[Row: Model](model: type[Row], key: int) -> Row | None:
    """Reads a row by its primary key. Fields must be numbers, booleans, strings, times or JSON."""
    service = model._meta.app_label
    statement, columns = _select_row(model)
    rows = fetch(service, statement, key=key)
    if not rows:
        return None
    values = [
        orjson.loads(value) if isinstance(value, str) and isinstance(field, JSONField) else value
        for field, value in zip(model._meta.concrete_fields, rows[0], strict=True)
    ]
    return model.from_db(alias(service), columns, values)


@cache
def _select_row(model: type[Model]) -> tuple[str, list[str]]:
    columns = [field.attname for field in model._meta.concrete_fields]
    return to_sql(model._default_manager.filter(pk=Param("key")).values_list(*columns)), columns


_as_prepared_statement = lru_cache(256)(PreparedStatement)


@lru_cache(256)
def _for_sqlite(statement: str) -> str:
    """Rewrites the statement for SQLite, which has no arrays and gets lists as JSON."""
    statement = _ANY_PATTERN.sub(r"IN (SELECT unnest(\1))", statement)
    return statement.replace("SELECT unnest(", "SELECT value FROM json_each(")


def _with_zone(value: object) -> object:
    return value.replace(tzinfo=UTC) if isinstance(value, datetime) else value


def _to_sql_literal(value: object) -> str:
    if isinstance(value, Param):
        return f"%({value.name})s"
    if isinstance(value, str):
        return "'{}'".format(value.replace("'", "''").replace("%", "%%"))
    if isinstance(value, int):
        return str(value)
    raise TypeError(f"a statement that is built once cannot contain {value!r}")
