"""Merges queries that each have an index, in one statement."""

from collections.abc import Iterable
from typing import Any

from django.db.models import QuerySet


def select_newest(parts: Iterable[QuerySet[Any]], key: str, limit: int) -> tuple[str, list[Any]]:
    """A statement for the greatest keys of all parts, with its values. Each part is in that order.

    The ORM can't write it, because SQLite allows a limit within a union only in a subquery.
    """
    compiled = [rows.values(key)[:limit].query.get_compiler(rows.db).as_sql() for rows in parts]
    union = " UNION ".join(f"SELECT * FROM ({sql}) part" for sql, _ in compiled)  # noqa: S608
    return f"{union} ORDER BY 1 DESC LIMIT %s", [*(v for _, own in compiled for v in own), limit]
