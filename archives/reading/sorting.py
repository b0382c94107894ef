"""Sorts records in a temporary SQLite file, which keeps the memory flat."""

import sqlite3
from contextlib import closing


def open_database(tables: str) -> closing[sqlite3.Connection]:
    """A database without a name is a file that is deleted with its process at the latest."""
    database = sqlite3.connect("", check_same_thread=False)
    database.executescript(tables)
    return closing(database)
