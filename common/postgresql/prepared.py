"""Prepared statements, which psycopg2 lacks: PostgreSQL then plans a frequent read only once.

Planning a page's query takes several times as long as running it. A prepared statement belongs to
one server process, so behind a pooler statements are not prepared.
"""

import re
from collections.abc import Callable, Mapping
from datetime import datetime
from functools import cached_property
from hashlib import sha256
from typing import Any

from psycopg2 import errors, extensions

from common.database.queries import NEXT_STATEMENT, PreparedStatement

# This limit is per connection, and a shared connection runs the statements of all services. Further
# statements are not prepared.
MAX_STATEMENTS = 250

_TABLE_PATTERN = re.compile(r'FROM "?([a-z]+_[a-z]+)')
_SQL_TYPES = {int: "bigint", bytes: "bytea", str: "text", list: "bigint[]", datetime: "timestamptz"}
# Without `force_generic_plan`, PostgreSQL plans every execution of a statement whose limit is a
# parameter. A generic plan does not know the limit and expects a tenth of all rows, so PostgreSQL
# might JIT-compile the statement or start parallel workers. Either takes far longer than reading a
# page, so both are turned off.
_PREPARE_SQL = """
SET plan_cache_mode = force_generic_plan; SET jit = off; SET max_parallel_workers_per_gather = 0;
PREPARE {name} ({types}) AS {statement}
"""


class Connection(extensions.connection):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.may_prepare: bool | None = None  # unknown until the first `PreparedStatement`
        self.prepared: dict[str, str] = {}  # the `EXECUTE` of each statement

    @cached_property
    def is_pooled(self) -> bool:
        """Whether the connection leads to a pooler, which reports a made-up process id."""
        with self.cursor() as cursor:
            cursor.execute("SELECT pg_backend_pid()")
            return cursor.fetchone() != (self.get_backend_pid(),)


class Cursor(extensions.cursor):
    connection: Connection
    on_close: Callable[[Cursor], None] | None = None  # see `common.postgresql.sharing`

    def close(self) -> None:
        super().close()
        if self.on_close:
            self.on_close(self)

    def execute(self, query: Any, vars: Any = None) -> None:
        if type(query) is not PreparedStatement:
            return super().execute(query, vars)
        connection = self.connection
        try:
            return super().execute(
                connection.prepared.get(query) or self._prepare_all(query, vars), vars
            )
        except errors.FeatureNotSupported, errors.InvalidSqlStatementName:
            # A migration has changed the type of a column, or the session was reset.
            connection.may_prepare = False
            connection.prepared.clear()
            if not connection.autocommit:
                raise
            return super().execute(query, vars)

    def _prepare_all(self, query: str, values: Mapping[str, object]) -> str:
        """Prepares each of the statements in the query. They still share one round trip."""
        return ";".join(
            self.connection.prepared.get(statement) or self._prepare(statement, values)
            for statement in query.split(NEXT_STATEMENT)
        )

    def _prepare(self, statement: str, values: Mapping[str, object]) -> str:
        """Prepares the statement if possible, and returns the SQL that runs it."""
        connection = self.connection
        if connection.may_prepare is None:
            connection.may_prepare = not connection.is_pooled
        if not connection.may_prepare or len(connection.prepared) >= MAX_STATEMENTS:
            return statement

        # The statement is named after its table, because `pg_stat_activity` shows only the name.
        table = _TABLE_PATTERN.search(statement)
        name = f"{table[1] if table else 'read'}_{sha256(statement.encode()).hexdigest()[:16]}"
        numbered_sql = statement % {key: f"${number}" for number, key in enumerate(values, 1)}
        types = ", ".join(_SQL_TYPES[type(value)] for value in values.values())
        super().execute(_PREPARE_SQL.format(name=name, types=types, statement=numbered_sql))
        arguments = ", ".join(f"%({key})s" for key in values)
        connection.prepared[statement] = f"EXECUTE {name} ({arguments})"
        return connection.prepared[statement]
