"""Prepared statements, whose SQL is built and planned once instead of for each request.

Most reads use the ORM instead. docs/decisions/queries.md says which ones are prepared.

    @cache
    def _select_pins() -> str:
        return to_sql(Pin.objects.filter(user_id=Param("user_id")).values("tweet_id"))

    fetch("tweets", _select_pins(), user_id=7)

PostgreSQL uses one plan for all values, so a statement must suit one index: see
`common.database.index_order`. The benchmark `growth` checks that.
"""

from collections.abc import Mapping
from datetime import UTC, datetime
from functools import cache, lru_cache
from typing import Any

from django.db import connections, router
from django.db.models import BigIntegerField, Expression, Model, QuerySet

from common.database.transactions import alias

# Separates the statements of one query, which only PostgreSQL can run.
NEXT_STATEMENT = ";\n"

# A statement uses the list `ids` through these two constants: `WHERE id {IN_IDS}`, or, if the list
# is never empty, `WITH person (id) AS ({SELECT_IDS})`.
IN_IDS = "= ANY(%(ids)s)"
SELECT_IDS = "SELECT unnest(%(ids)s)"
# SQLite has no arrays, and gets the list as JSON.
_SELECT_IDS_ON_SQLITE = "SELECT value FROM json_each(%(ids)s)"
_IN_IDS_ON_SQLITE = f"IN ({_SELECT_IDS_ON_SQLITE})"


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
    """Returns the rows of a statement with parameters such as `%(user_id)s`."""
    return _fetch(alias(service), statement, values)


def find_row[M: Model](model: type[M], **key: int | str) -> M | None:
    """Works like `model.objects.filter(**key).first()` for a unique key, but is prepared."""
    using, fields = router.db_for_read(model), model._meta.concrete_fields
    rows = _fetch(using, _select_by_key(model, tuple(key), using), key)
    if not rows:
        return None
    values = [
        field.from_db_value(value, None, connections[using])
        if hasattr(field, "from_db_value")
        else value
        for field, value in zip(fields, rows[0], strict=True)
    ]
    return model.from_db(using, [field.attname for field in fields], values)


@cache
def _select_by_key(model: type[Model], names: tuple[str, ...], using: str) -> str:
    rows = model._base_manager.using(using).filter(**{name: Param(name) for name in names})
    return to_sql(rows.order_by())


def _fetch(using: str, statement: str, values: Mapping[str, Any]) -> list[tuple[Any, ...]]:
    connection = connections[using]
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


_as_prepared_statement = lru_cache(256)(PreparedStatement)


@lru_cache(256)
def _for_sqlite(statement: str) -> str:
    return statement.replace(IN_IDS, _IN_IDS_ON_SQLITE).replace(SELECT_IDS, _SELECT_IDS_ON_SQLITE)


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
