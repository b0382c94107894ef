"""Makes PostgreSQL use the index on `(column, id)` to list the rows with one value, such as one
user's tweets, however many there are.

For `WHERE user_id = 7 ORDER BY id DESC LIMIT 20`, the planner assumes that a frequent value is
spread evenly, and walks the primary key until it has found 20 rows. If the user stopped writing two
years ago, that reads two years of everybody's rows.

`user_id BETWEEN 7 AND 7` matches the same rows, but the planner does not treat the column as a
constant. So it must honour `ORDER BY user_id, id DESC`, and only the index on `user_id`
provides that order.

Statements that are written by hand put the value and the limit into subqueries instead. The planner
then knows neither of the two, and chooses the index that yields its first row soonest.
"""

from typing import Any

from django.db.models import F, Lookup, QuerySet, Value

from common.database.queries import Param


class _EqualsAsRange(Lookup):
    """Tests equality with BETWEEN on PostgreSQL.

    SQLite gets a plain `=`, because after a range condition it cannot use the index's next column
    to seek to a page's cursor.
    """

    def as_sql(self, compiler: Any, connection: Any) -> tuple[str, tuple[Any, ...]]:
        column, _ = self.process_lhs(compiler, connection)
        _, values = self.process_rhs(compiler, connection)
        if connection.vendor == "postgresql":
            return f"{column} BETWEEN %s AND %s", (*values, *values)
        return f"{column} = %s", tuple(values)


def by_index[Rows: QuerySet[Any]](
    rows: Rows, column: str, value: int | str | Param, order: tuple[str, ...]
) -> Rows:
    """Returns the rows whose column has the value.

    `order` lists the column and the sort key. It must be an index's order or its exact reverse: for
    `(user_id, -id)`, either that or `(-user_id, id)`.
    """
    expression = value if isinstance(value, Param) else Value(value)
    return rows.filter(_EqualsAsRange(F(column), expression)).order_by(*order)


def newest_of[Rows: QuerySet[Any]](rows: Rows, column: str, value: int | str | Param) -> Rows:
    """Returns the matching rows, newest first. It needs an index on `(column, -id)`."""
    return by_index(rows, column, value, (column, "-id"))


def oldest_of[Rows: QuerySet[Any]](rows: Rows, column: str, value: int | str) -> Rows:
    """Returns the matching rows, oldest first. It uses the same index as `newest_of`."""
    return by_index(rows, column, value, (f"-{column}", "id"))
