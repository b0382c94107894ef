"""Keeps a migration or a restore from changing a database that the site still uses."""

import time
from typing import Any

from django.core.management.base import CommandError
from django.db import connections

from common.database.version_check import list_applied_migrations, list_known_migrations
from upkeep import embedded_database
from upkeep.program import COMMANDS, mention

# The server may need this long to notice that a stopped process has gone.
_CLOSING_SECONDS = 3.0
# Counts the site's other sessions. It ignores unrelated roles, such as a monitoring tool's.
_OTHER_SESSIONS_SQL = """
    SELECT count(*) FROM pg_stat_activity JOIN pg_database ON pg_database.oid = datid
    WHERE pg_database.datname = current_database() AND pid <> pg_backend_pid()
        AND backend_type = 'client backend' AND (usename = current_user OR usesysid = datdba)
"""
_REMEDY = f"stop all processes of the site first{mention(COMMANDS.stop)}"


def refuse_upgrade_while_running(using: str) -> None:
    """Raises `CommandError` if the database lacks migrations, and another process uses it.

    An empty database passes, because no process of any version can work with it.
    """
    connection = connections[using]
    applied = list_applied_migrations(connection)
    if not applied or applied == list_known_migrations():
        return
    if connection.vendor == "postgresql":
        connections.close_all()  # two aliases may name the same database
        with connection.cursor() as cursor:
            refuse_other_sessions(cursor, f"the database {connection.settings_dict['NAME']}")
    elif embedded_database.is_claimed_by_another():
        raise CommandError(f"another process serves the database: {_REMEDY}")


def refuse_other_sessions(cursor: Any, display_name: str) -> None:
    """Raises `CommandError` if the cursor's PostgreSQL database has another session of the site."""
    deadline = time.monotonic() + _CLOSING_SECONDS
    while True:
        cursor.execute(f"SELECT pg_stat_clear_snapshot(); {_OTHER_SESSIONS_SQL}")
        [count] = cursor.fetchone()
        if not count:
            return
        if time.monotonic() > deadline:
            raise CommandError(
                f"other connections ({count}) use {display_name}: {_REMEDY}, "
                "and PgBouncer if it has one"
            )
        time.sleep(0.1)
