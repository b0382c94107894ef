"""Creates a separate PostgreSQL database for a test, and inspects its schema."""

import re
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import psycopg2
from django.conf import settings

from tests.formats.stored import DUMP

# Ignores the order of columns, because a new column comes last in an old table.
_SCHEMA_SQL = """
    SELECT table_name, column_name, data_type, character_maximum_length, is_nullable, column_default
        FROM information_schema.columns WHERE table_schema = 'public'
    UNION ALL SELECT tablename, indexname, indexdef, NULL, indisvalid::text, NULL
        FROM pg_indexes JOIN pg_index ON indexrelid = to_regclass(quote_ident(indexname))
        WHERE schemaname = 'public'
    UNION ALL SELECT conrelid::regclass::text, conname, pg_get_constraintdef(oid), NULL, NULL, NULL
        FROM pg_constraint WHERE connamespace = 'public'::regnamespace
"""


@contextmanager
def create(purpose: str) -> Iterator[str]:
    """Yields the URL of a new database. Its name is unique to this test run."""
    base_url = urlsplit(settings.DATABASE_URL)
    name = f"{base_url.path[1:]}_formats_{purpose}"
    with closing(psycopg2.connect(settings.DATABASE_URL)) as connection:
        connection.autocommit = True
        with connection.cursor() as cursor:
            cursor.execute(f'DROP DATABASE IF EXISTS "{name}" WITH (FORCE)')
            cursor.execute(f'CREATE DATABASE "{name}"')
            try:
                yield base_url._replace(path=f"/{name}").geturl()
            finally:
                cursor.execute(f'DROP DATABASE "{name}" WITH (FORCE)')


def load(url: str, folder: Path) -> None:
    """Loads the dump that was unpacked in the folder."""
    query(url, (folder / DUMP).read_bytes().decode())  # `read_text` would convert CRLF


def query(url: str, statement: str) -> set[tuple[Any, ...]]:
    with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
        cursor.execute(statement)
        return set(cursor.fetchall()) if cursor.description else set()


def read_schema(url: str) -> set[tuple[Any, ...]]:
    return {tuple(map(_unify_casts, row)) for row in query(url, _SCHEMA_SQL)}


def _unify_casts(value: Any) -> Any:
    """Removes text casts, which differ between a new index and an index loaded from a dump."""
    if not isinstance(value, str):
        return value
    value = re.sub(r"\(('\w*'::character varying)\)::text", r"\1", value)
    return re.sub(r"\((ARRAY\[[^\]]*\])\)::text\[\]", r"\1", value)
