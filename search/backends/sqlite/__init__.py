"""The embedded backend: a search index in a SQLite file, built on FTS5."""

from search.backends.sqlite.damage import Damaged
from search.backends.sqlite.index import SqliteIndex

__all__ = ["Damaged", "SqliteIndex"]
