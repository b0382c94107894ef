"""Finds out whether a command failed because the databases lack migrations."""

from django.db import connections
from django.db.migrations.executor import MigrationExecutor
from django.db.utils import Error

from upkeep.program import PROGRAM

UNMIGRATED_MESSAGE = f"the database lacks migrations: run {PROGRAM} migrate_databases"


def is_unmigrated() -> bool:
    """Returns whether a database lacks migrations, or False if a database does not respond."""
    try:
        return any(map(find_unapplied_migrations, connections))
    except Error:
        return False


def find_unapplied_migrations(using: str) -> list[str]:
    executor = MigrationExecutor(connections[using])
    return [str(step) for step, _ in executor.migration_plan(executor.loader.graph.leaf_nodes())]
