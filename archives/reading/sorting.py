"""Sorts records in a temporary SQLite file, which keeps the memory use constant."""

import sqlite3
from contextlib import closing


def open_database(schema_sql: str) -> closing[sqlite3.Connection]:
    """Opens a temporary database. Its file is deleted when the process ends, at the latest."""
    database = sqlite3.connect("", check_same_thread=False)
    database.executescript(schema_sql)
    return closing(database)
