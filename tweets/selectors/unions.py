"""Merges queries that each have an index, in one statement."""

from collections.abc import Iterable
from typing import Any

from django.db.models import QuerySet


def select_newest(
    querysets: Iterable[QuerySet[Any]], key: str, limit: int
) -> tuple[str, list[Any]]:
    """Returns the SQL and parameters that select the greatest `key` values of all querysets.

    Each queryset must be in descending order. The ORM cannot build this statement, because SQLite
    allows a limit within a union only in a subquery.
    """
    queries = [rows.values(key)[:limit].query.get_compiler(rows.db).as_sql() for rows in querysets]
    union = " UNION ".join(f"SELECT * FROM ({sql}) part" for sql, _ in queries)  # noqa: S608
    return f"{union} ORDER BY 1 DESC LIMIT %s", [
        *(value for _, values in queries for value in values),
        limit,
    ]
