"""Restores a backup of SQLite into PostgreSQL.

It creates a staging schema, applies the backup's migrations to it, and copies the backup's rows
into it, table by table. No model is involved, so a backup of any earlier version works. The commit
moves the tables into place.
"""

import sqlite3
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError
from django.db import Error, connections
from django.db.migrations.executor import MigrationExecutor
from psycopg2 import Error as DriverError
from psycopg2.extras import execute_values

from common.errors import one_line
from upkeep.backups import sqlite
from upkeep.backups.databases import FEDERATION_TABLE, PAUSE_SQL, Commit
from upkeep.backups.postgresql import OBJECTS_SQL, STAGING_SCHEMA, Postgresql
from upkeep.backups.reporting import ProgressCallback

_ROWS_PER_STATEMENT = 500
_DROP_STAGING_SQL = f"DROP SCHEMA IF EXISTS {STAGING_SCHEMA} CASCADE"
_SEQUENCES_SQL = """
    SELECT attname, pg_get_serial_sequence(%(table)s, attname) FROM pg_attribute
    WHERE attrelid = %(table)s::regclass AND attnum > 0 AND NOT attisdropped
"""


@contextmanager
def load(
    alias: str,
    file: Path,
    migrations: Sequence[str],
    report_progress: ProgressCallback,
    *,
    with_outbox: bool,
) -> Iterator[Commit]:
    """Works like `Database.load`. If several databases share a backup, only one gets its outbox."""
    with Postgresql(alias).snapshot() as snapshot:
        drops, schema = snapshot.list_drops(), snapshot.schema
    connection = connections[alias]

    def commit(_: object) -> None:
        with connection.cursor() as cursor:
            cursor.execute(OBJECTS_SQL.format(schema=f"'{STAGING_SCHEMA}'"))
            moves = [f'ALTER {kind} {name} SET SCHEMA "{schema}";' for kind, name in cursor]
            cursor.execute(f"{drops} {' '.join(moves)}")  # one query is one transaction

    with _in_staging_schema(alias):
        executor = MigrationExecutor(connection)
        applied_migrations = {tuple(name.split(".", 1)) for name in migrations}
        graph = executor.loader.graph
        targets = [
            node
            for node in graph.nodes
            if node in applied_migrations
            and not any(c.key in applied_migrations for c in graph.node_map[node].children)
        ]
        executor.migrate(targets)
        with closing(sqlite.connect(file, "immutable=1")) as source:
            _copy_tables(source, alias, report_progress, with_outbox=with_outbox)
        yield commit


@contextmanager
def _in_staging_schema(alias: str) -> Iterator[None]:
    """Makes Django's connection see only the staging schema, even if it reconnects."""
    connection = connections[alias]
    options = connection.settings_dict["OPTIONS"]
    staging_options = (
        f"{options.get('options', '')} -c search_path={STAGING_SCHEMA} -c statement_timeout=0"
    )
    connection.close()
    connection.settings_dict["OPTIONS"] = options | {"options": staging_options}
    try:
        with connection.cursor() as cursor:
            cursor.execute(f"{_DROP_STAGING_SQL}; CREATE SCHEMA {STAGING_SCHEMA}")
        yield
    finally:
        connection.close()  # rolls back
        with suppress(Error), connection.cursor() as cursor:
            cursor.execute(_DROP_STAGING_SQL)
        connection.close()
        connection.settings_dict["OPTIONS"] = options


def _copy_tables(
    source: sqlite3.Connection, alias: str, report_progress: ProgressCallback, *, with_outbox: bool
) -> None:
    """Copies all tables in one transaction, because foreign keys are checked at its end."""
    connection = connections[alias]
    tables = connection.introspection.table_names()
    with connection.connection.cursor() as cursor:
        cursor.execute("BEGIN")
        for table in tables:
            if with_outbox or table not in _OUTBOX_TABLES:
                try:
                    _copy_rows(source, cursor, table, report_progress)
                    _set_sequence(source, cursor, table)
                except (DriverError, ValueError) as error:
                    raise CommandError(
                        f"PostgreSQL refuses a row of {table} ({one_line(error)[:300]}): "
                        "correct it on the SQLite site, and back up again"
                    ) from None
        if FEDERATION_TABLE in tables:
            cursor.execute(PAUSE_SQL)
        cursor.execute("COMMIT")


_OUTBOX_TABLES = ("messaging_outboxevent", "messaging_refusedmessage", "messaging_queuedmessage")


def _copy_rows(
    source: sqlite3.Connection, cursor: Any, table: str, report_progress: ProgressCallback
) -> None:
    cursor.execute(f'SELECT 1 FROM "{table}" LIMIT 1')  # noqa: S608 no user input
    if cursor.fetchone():  # the migrations have inserted rows
        cursor.execute(f'DELETE FROM "{table}"')  # noqa: S608 no user input
    rows = source.execute(f'SELECT * FROM "{table}"')  # noqa: S608 no user input
    columns = ", ".join(f'"{column[0]}"' for column in rows.description)
    insert = f'INSERT INTO "{table}" ({columns}) VALUES %s'  # noqa: S608 no user input
    while page := rows.fetchmany(_ROWS_PER_STATEMENT):
        execute_values(
            cursor,
            insert,
            [[*map(_as_literal, row)] for row in page],
            page_size=_ROWS_PER_STATEMENT,
        )
        report_progress(len(cursor.query))


def _as_literal(value: object) -> object:
    """Turns a number into text, which PostgreSQL casts to the column's type, such as a boolean."""
    return repr(value) if isinstance(value, int | float) else value


def _set_sequence(source: sqlite3.Connection, cursor: Any, table: str) -> None:
    """Advances the table's sequences past all ids that SQLite has used, even for deleted rows."""
    last_id_row = source.execute(
        "SELECT seq FROM sqlite_sequence WHERE name = ?", [table]
    ).fetchone()
    cursor.execute(_SEQUENCES_SQL, {"table": f'"{table}"'})
    for column, sequence in cursor.fetchall():
        if sequence:
            max_id_sql = f'SELECT max("{column}") FROM "{table}"'  # noqa: S608 no user input
            cursor.execute(
                f"SELECT setval(%s, nullif(greatest(({max_id_sql}), %s, 0), 0))",
                [sequence, last_id_row[0] if last_id_row else 0],
            )
