"""The tables, their statements, and the rows of an entry."""

import sqlite3
import string
from collections.abc import Iterable
from typing import NamedTuple

import orjson

from common.text.tags import hashtags
from common.times import to_ms
from search.index import (
    DELETED_VERSION,
    HIDDEN,
    MISSING,
    STALE,
    TOMBSTONED,
    UNHIDDEN,
    Entry,
    Tombstone,
)
from search.text import analysis

# Entries in one transaction.
BATCH_SIZE = 500

# Stored as the file's `user_version`. The tokens in a file with another version are incompatible,
# so they are rebuilt when the file is opened.
_ANALYSIS_VERSION = 1

# Only spaces separate tokens. Quotes are doubled, for SQL and for the tokenizer.
_TOKENIZER = "ascii tokenchars '{}'".format(
    string.punctuation.replace("'", "''").replace('"', '""')
)
_WORDS_TABLE_SQL = f'fts5 (content, hashtags, created_ms UNINDEXED, tokenize = "{_TOKENIZER}")'

# Each connection has an empty table of words in memory, which a search may fill.
CREATE_SCRATCH_SQL = (
    "ATTACH ':memory:' AS scratch",
    f"CREATE VIRTUAL TABLE scratch.words USING {_WORDS_TABLE_SQL}",
)

# Only the active `entries` table has this index, because an index can't be renamed.
_CREATE_TIME_INDEX_SQL = "CREATE INDEX IF NOT EXISTS entries_by_time ON entries (created_ms)"


class Tables:
    """The statements for the index in use, or for the new one of a rebuild.

    `entries` has a row for each entry, `words` a row for each tweet that is not hidden. `traits`
    repeats the entry's version, because a stored file may have entries that an earlier release
    rewrote without their traits. `texts` repeats the version too, and stores `analysis.VERSION`
    and each tweet's other texts as JSON.
    """

    def __init__(self, prefix: str) -> None:
        entries, words, traits = f"{prefix}entries", f"{prefix}words", f"{prefix}traits"
        texts = f"{prefix}texts"
        self.create = [
            f"""
            CREATE TABLE IF NOT EXISTS {entries} (
                id INTEGER PRIMARY KEY,
                version INTEGER NOT NULL,
                hidden INTEGER NOT NULL,
                user_id INTEGER,
                content TEXT,
                created_ms INTEGER,
                deleted_ms INTEGER,
                UNIQUE (user_id, id)
            )
            """,
            f"CREATE VIRTUAL TABLE IF NOT EXISTS {words} USING {_WORDS_TABLE_SQL}",
            f"""
            CREATE TABLE IF NOT EXISTS {traits} (
                id INTEGER,
                trait TEXT,
                version INTEGER NOT NULL,
                PRIMARY KEY (id, trait),
                UNIQUE (trait, id)
            ) WITHOUT ROWID
            """,
            f"""
            CREATE TABLE IF NOT EXISTS {texts} (
                id INTEGER PRIMARY KEY,
                version INTEGER NOT NULL,
                analysis INTEGER NOT NULL,
                other_texts TEXT NOT NULL
            )
            """,
            _CREATE_TIME_INDEX_SQL,
        ]
        self.drop = [
            f"DROP TABLE IF EXISTS main.{table}" for table in (entries, words, traits, texts)
        ]
        self.replace_current = [
            "DROP TABLE entries",
            "DROP TABLE words",
            "DROP TABLE traits",
            "DROP TABLE texts",
            f"ALTER TABLE {entries} RENAME TO entries",
            f"ALTER TABLE {words} RENAME TO words",
            f"ALTER TABLE {traits} RENAME TO traits",
            f"ALTER TABLE {texts} RENAME TO texts",
            _CREATE_TIME_INDEX_SQL,
        ]
        self.exists = f"SELECT 1 FROM sqlite_master WHERE name = '{entries}'"  # noqa: S608
        self.is_indexed = f"SELECT 1 FROM {entries} WHERE id = ? AND deleted_ms IS NULL"  # noqa: S608
        self.version = f"SELECT version FROM {entries} WHERE id = ?"  # noqa: S608 no user input
        self.write_entry = f"REPLACE INTO {entries} VALUES (?, ?, ?, ?, ?, ?, ?)"  # noqa: S608
        self.delete_traits = f"DELETE FROM {traits} WHERE id = ?"  # noqa: S608
        self.insert_trait = f"INSERT INTO {traits} VALUES (?, ?, ?)"  # noqa: S608
        self.delete_texts = f"DELETE FROM {texts} WHERE id = ?"  # noqa: S608
        self.write_texts = f"REPLACE INTO {texts} VALUES (?, ?, {analysis.VERSION}, ?)"  # noqa: S608
        self.delete_words = f"DELETE FROM {words} WHERE rowid = ?"  # noqa: S608
        self.insert_words = (
            f"INSERT INTO {words} (rowid, content, hashtags, created_ms) VALUES (?, ?, ?, ?)"  # noqa: S608
        )


CURRENT_TABLES = Tables("")
NEW_TABLES = Tables("new_")


class Row(NamedTuple):
    id: int
    version: int
    hidden: bool
    user_id: int | None = None
    content: str | None = None
    created_ms: int | None = None
    deleted_ms: int | None = None


# The tokens of a tweet's texts and its hashtags, each joined by spaces.
Words = tuple[str, str]
Traits = tuple[str, ...]
OtherTexts = tuple[str, ...] | None
Rows = tuple[Row, Words | None, Traits, OtherTexts]


def exists(connection: sqlite3.Connection, tables: Tables) -> bool:
    return connection.execute(tables.exists).fetchone() is not None


def is_indexed(connection: sqlite3.Connection, tables: Tables, id: int) -> bool:
    """Returns whether the id has a document that is not a tombstone."""
    return connection.execute(tables.is_indexed, (id,)).fetchone() is not None


def read_traits(connection: sqlite3.Connection, id: int) -> Traits:
    """Returns the entry's traits, which are empty if an earlier release wrote it."""
    rows = connection.execute(
        "SELECT trait FROM traits JOIN entries USING (id, version) WHERE id = ? ORDER BY trait",
        (id,),
    )
    return tuple(trait for (trait,) in rows)


def read_other_texts(connection: sqlite3.Connection, id: int) -> OtherTexts:
    """Returns the entry's other texts, or None if an earlier release wrote it."""
    version, other_texts = _read_texts(connection, id)
    return other_texts if version == analysis.VERSION else None


def _read_texts(connection: sqlite3.Connection, id: int) -> tuple[int | None, OtherTexts]:
    """Returns the `analysis.VERSION` that wrote the entry, and its other texts."""
    row = connection.execute(
        "SELECT analysis, other_texts FROM texts JOIN entries USING (id, version) WHERE id = ?",
        (id,),
    ).fetchone()
    return (row[0], tuple(orjson.loads(row[1]))) if row else (None, None)


def compare(connection: sqlite3.Connection, rows: Rows) -> str | None:
    """Returns how the index differs from the expected rows, or None if it matches."""
    row, words, traits, other_texts = rows
    values = connection.execute("SELECT * FROM entries WHERE id = ?", (row.id,)).fetchone()
    if values is None:
        return MISSING
    stored_row = Row(*values)
    if stored_row.deleted_ms is not None:
        return TOMBSTONED
    if bool(stored_row.hidden) != row.hidden:
        return HIDDEN if stored_row.hidden else UNHIDDEN
    version, stored_texts = _read_texts(connection, row.id)
    is_same = stored_row._replace(version=row.version, hidden=row.hidden) == row
    if not is_same or read_traits(connection, row.id) != traits or stored_texts != other_texts:
        return STALE
    if version is not None and version < analysis.VERSION:
        return None  # the worker replaces earlier tokens
    indexed_words = connection.execute(
        "SELECT content, hashtags FROM words WHERE rowid = ?", (row.id,)
    ).fetchone()
    return None if indexed_words == words else STALE


def put(connection: sqlite3.Connection, tables: Tables, rows: Iterable[Rows]) -> None:
    """Writes each row unless the table has the same version or a higher one."""
    for row, words, traits, other_texts in rows:
        stored_row = connection.execute(tables.version, (row.id,)).fetchone()
        if stored_row is not None and stored_row[0] >= row.version:
            continue
        connection.execute(tables.write_entry, row)
        connection.execute(tables.delete_traits, (row.id,))
        connection.executemany(
            tables.insert_trait, ((row.id, trait, row.version) for trait in traits)
        )
        if other_texts is None:
            connection.execute(tables.delete_texts, (row.id,))
        else:
            json = orjson.dumps(other_texts).decode()
            connection.execute(tables.write_texts, (row.id, row.version, json))
        connection.execute(tables.delete_words, (row.id,))
        if words is not None:
            connection.execute(tables.insert_words, (row.id, *words, row.created_ms))


def make_row(entry: Entry) -> Rows:
    if isinstance(entry, Tombstone):
        return (
            Row(entry.id, DELETED_VERSION, True, deleted_ms=to_ms(entry.deleted_at)),
            None,
            (),
            None,
        )
    content = analysis.normalise(entry.content)
    row = Row(
        entry.id, entry.version, entry.hidden, entry.user_id, content, to_ms(entry.created_at)
    )
    words = None if entry.hidden else _words(content, entry.other_texts)
    return row, words, entry.traits, entry.other_texts


def _words(content: str, other_texts: OtherTexts) -> Words:
    return analysis.indexed_tokens(content, other_texts or ()), " ".join(hashtags(content))


def reanalyse(connection: sqlite3.Connection) -> None:
    """Tokenizes all tweets again if the file was written with another `_ANALYSIS_VERSION`."""
    if _read_analysis_version(connection) == _ANALYSIS_VERSION:
        return
    connection.execute("BEGIN IMMEDIATE")
    if _read_analysis_version(connection) != _ANALYSIS_VERSION:
        entries = connection.execute("SELECT * FROM entries WHERE NOT hidden")
        for row in map(Row._make, entries):
            connection.execute(CURRENT_TABLES.delete_words, (row.id,))
            words = _words(row.content or "", read_other_texts(connection, row.id))
            connection.execute(CURRENT_TABLES.insert_words, (row.id, *words, row.created_ms))
        connection.execute(f"PRAGMA user_version = {_ANALYSIS_VERSION}")
    connection.execute("COMMIT")


def _read_analysis_version(connection: sqlite3.Connection) -> int:
    return int(connection.execute("PRAGMA user_version").fetchone()[0])


def execute(connection: sqlite3.Connection, statements: Iterable[str]) -> None:
    """Runs the statements in the open transaction, which `executescript` would commit."""
    for statement in statements:
        connection.execute(statement)
