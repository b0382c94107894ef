"""Finds out by one statement which loops have work now, and which will have work soon."""

from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from functools import lru_cache
from typing import Any, NamedTuple

from django.db import connections
from django.db.models import DateTimeField, Expression, QuerySet
from django.utils import timezone

from common.database.queries import PreparedStatement

# While a loop has work, it is woken once in each tick.
TICK_SECONDS = 2.0
FAST_TICK_SECONDS = 0.5


class Now(Expression):
    """Stands for the current time in a watched query, which is compiled only once."""

    output_field = DateTimeField()

    def as_sql(self, compiler: Any, connection: Any) -> tuple[str, tuple[Any, ...]]:
        return "%s", (self,)


_SOON = Now()  # stands for the end of the period that a check looks ahead


class State(NamedTuple):
    has_work: bool
    due_in_seconds: float | None = None  # until the next work, if a check could see it coming


class Watch:
    """A condition that holds while any of its queries has a row.

    The queries must share a database, and each needs an `order_by` that makes it use its index. If
    a query compares with `Now` and is ordered by a time, its rows are due at that time.
    """

    def __init__(self, *queries: QuerySet[Any]) -> None:
        self.using = queries[0].db
        self.tables = {rows.model._meta.db_table for rows in queries}
        conditions, times = [], []
        self.values: list[Any] = []
        time_values: list[Any] = []
        for rows in queries:
            sql, values = _select_first(rows, "pk")
            conditions.append(f"{sql} IS NOT NULL")
            self.values += values
            if any(isinstance(value, Now) for value in values) and (field := _find_time(rows)):
                sql, values = _select_first(rows, field)
                times.append(sql)
                time_values += [_SOON if isinstance(value, Now) else value for value in values]
        self.columns = [" OR ".join(conditions), *times]
        self.values += time_values

    def has_work(self) -> bool:
        return check([self], ahead_seconds=0)[0].has_work


def check(watches: Sequence[Watch], *, ahead_seconds: float) -> list[State]:
    """Returns the state of each watch. They must share a database."""
    now = timezone.now()
    columns = iter(_query(tuple(watches), now, now + timedelta(seconds=ahead_seconds)))
    states = []
    for watch in watches:
        has_work, *times = (next(columns) for _ in watch.columns)
        waits = [(_read_time(value) - now).total_seconds() for value in times if value]
        # A query such as `created_at < now - a week` gives a past time. A poll finds its row.
        states.append(State(bool(has_work), min((s for s in waits if s >= 0), default=None)))
    return states


def next_tick(seconds: float, *, after: float) -> float:
    """Returns when the next tick begins. Ticks are aligned, so that checks share a statement."""
    return (after // seconds + 1) * seconds


def _select_first(rows: QuerySet[Any], field: str) -> tuple[str, Sequence[Any]]:
    sql, values = rows.values(field)[:1].query.get_compiler(rows.db).as_sql()
    return f"({sql})", values


def _find_time(rows: QuerySet[Any]) -> str | None:
    """Returns the name of the field that orders the rows, if it is a time."""
    times = {field.name for field in rows.model._meta.fields if isinstance(field, DateTimeField)}
    return next((name for name in rows.query.order_by[:1] if name in times), None)


def _query(watches: tuple[Watch, ...], now: datetime, soon: datetime) -> Sequence[Any]:
    connection = connections[watches[0].using]
    adapt = connection.ops.adapt_datetimefield_value
    with connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            cursor.execute(_prepare(watches), {"now": now, "soon": soon})
        else:
            values = [
                adapt(soon if value is _SOON else now) if isinstance(value, Now) else value
                for watch in watches
                for value in watch.values
            ]
            cursor.execute(_join(watches), values)
        row: Sequence[Any] = cursor.fetchone()
    return row


def _read_time(value: datetime | str) -> datetime:
    """Converts a column. SQLite returns a time as text or without its zone."""
    moment = datetime.fromisoformat(value) if isinstance(value, str) else value
    return moment if moment.tzinfo else moment.replace(tzinfo=UTC)


def _join(watches: Sequence[Watch]) -> str:
    return f"SELECT {', '.join(column for watch in watches for column in watch.columns)}"


@lru_cache(64)
def _prepare(watches: tuple[Watch, ...]) -> PreparedStatement:
    """Builds a statement whose only parameters are times, so its plan can use partial indexes."""
    with connections[watches[0].using].cursor() as cursor:
        literals = [
            f"%({'soon' if value is _SOON else 'now'})s::timestamptz"
            if isinstance(value, Now)
            else cursor.mogrify("%s", [value]).decode().replace("%", "%%")
            for watch in watches
            for value in watch.values
        ]
    return PreparedStatement(_join(watches).replace("%%", "%%%%") % tuple(literals))
