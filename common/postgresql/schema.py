"""Migrations on a database that serves requests."""

import re
from typing import Any, Self

from django.db.backends.postgresql.schema import DatabaseSchemaEditor

# While a migration waits for a table's lock, all requests for the table wait behind it. This is
# less than PostgreSQL's deadlock_timeout, so in a deadlock the migration is aborted, not a request.
LOCK_MILLISECONDS = 500

_QUOTED_NAME = re.compile(r'"\w+"')
# Selects the existing tables among the names, and the tables of the indexes among them.
_TABLES_SQL = """
    SELECT DISTINCT coalesce(indrelid, oid)::regclass::text
    FROM pg_class LEFT JOIN pg_index ON indexrelid = oid
    WHERE oid IN (SELECT to_regclass(unnest(%s::text[]))) AND relkind IN ('r', 'i')
"""
# PostgreSQL cancels autovacuum for a session that has waited for deadlock_timeout.
_OUTWAIT_AUTOVACUUM_SQL = """
    SELECT set_config('lock_timeout', (setting::int + 4000)::text, true)
    FROM pg_settings WHERE name = 'deadlock_timeout'
"""

# Maps each database alias to the quoted identifiers in the SQL of the current migration. They are
# kept if it fails, so that its next attempt can lock all its tables at the start.
_failed_migration_names: dict[str, set[str]] = {}


class SchemaEditor(DatabaseSchemaEditor):
    """Aborts a migration that does not get a lock soon. The command `migrate` retries it.

    Autovacuum does not release its lock within so short a wait. So each table is first locked in
    the mode that autovacuum holds. Requests don't conflict with that mode, so this wait may be
    long, but only before the migration has changed a table. A migration that is blocked by
    autovacuum later fails at once, and its next attempt locks all its tables at the start.
    """

    _locked_tables: set[str]

    def __enter__(self) -> Self:
        super().__enter__()
        self._locked_tables = set()
        if self.atomic_migration:
            super().execute(f"SET LOCAL lock_timeout = {LOCK_MILLISECONDS}")
        return self

    def __exit__(self, exc_type: Any, exc_value: Any, traceback: Any) -> None:
        super().__exit__(exc_type, exc_value, traceback)
        if exc_type is None:
            _failed_migration_names.pop(self.connection.alias, None)

    def execute(self, sql: Any, params: Any = ()) -> None:
        if self.atomic_migration and self.connection.in_atomic_block and not self.collect_sql:
            self._lock_out_autovacuum(str(sql))
        super().execute(sql, params)

    def _lock_out_autovacuum(self, statement: str) -> None:
        names = _failed_migration_names.setdefault(self.connection.alias, set())
        names.update(_QUOTED_NAME.findall(statement))
        with self.connection.cursor() as cursor:
            cursor.execute(_TABLES_SQL, [list(names)])
            tables = {table for (table,) in cursor} - self._locked_tables
            if not tables:
                return
            lock = f"LOCK TABLE {', '.join(sorted(tables))} IN SHARE UPDATE EXCLUSIVE MODE"
            if self._locked_tables:
                cursor.execute(f"{lock} NOWAIT")
            else:
                cursor.execute(_OUTWAIT_AUTOVACUUM_SQL)
                cursor.execute(f"{lock}; SET LOCAL lock_timeout = {LOCK_MILLISECONDS}")
        self._locked_tables |= tables
