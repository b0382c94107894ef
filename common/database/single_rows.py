"""Uses prepared statements for workers' batches of one row, which are usual on a small site."""

from collections.abc import Collection, Sequence
from functools import cache
from typing import Any

from django.db import connections

from common.database.queries import fetch
from common.database.transactions import alias, execute_with_values


def execute_prepared(
    service: str, statement: str, rows: Collection[Sequence[int | str]]
) -> list[tuple[Any, ...]]:
    """Works like `execute_with_values`, for a statement whose text is constant.

    PostgreSQL plans it only once for single rows. A larger batch gets a plan for its size.
    """
    connection = connections[alias(service)]
    if len(rows) != 1 or connection.vendor != "postgresql":
        return execute_with_values(service, statement, rows)
    [row] = rows
    values = {str(number): value for number, value in enumerate(row)}
    return fetch(service, _for_one_row(statement, len(row)), **values)


@cache
def _for_one_row(statement: str, num_columns: int) -> str:
    parameters = ", ".join(f"%({number})s" for number in range(num_columns))
    return statement.format(rows=f"VALUES ({parameters})")
