"""Tells a process's loops whether they have work, by one statement for all of them.

Some thirty loops wait for rows: periodic jobs, the relay and the embedded broker's consumers. If
each asked by itself, an idle site would spend most of its time on building and running queries.

Time is divided into ticks. The first loop that asks in a tick runs the statement, and the others
read its result. So a loop that starts at the beginning of a tick learns of work without delay.
"""

import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from django.db import connections
from django.db.models import DateTimeField, Expression, QuerySet
from django.utils import timezone

SECONDS = 2.0
PUNCTUAL_SECONDS = 0.5


class Now(Expression):
    """Stands for the current time in a watched query, which is compiled only once."""

    output_field = DateTimeField()

    def as_sql(self, compiler: Any, connection: Any) -> tuple[str, tuple[Any, ...]]:
        return "%s", (self,)


@dataclass(frozen=True, eq=False)
class Watch:
    """A condition that holds while one of some queries has a row."""

    sql: str
    values: Sequence[Any]
    group: "_Group"

    def holds(self) -> bool:
        """As of the current tick. It is also true while the database is slow to respond."""
        return self.group.holds(self)


class _Group:
    """The watches with the same database and the same length of a tick."""

    def __init__(self, using: str, seconds: float) -> None:
        self.watches: set[Watch] = set()
        self._using, self._seconds = using, seconds
        self._lock = threading.Lock()
        self._tick = -1.0
        self._results: dict[Watch, bool] = {}

    def holds(self, watch: Watch) -> bool:
        if not self._lock.acquire(timeout=self._seconds):
            return True
        try:
            tick = time.monotonic() // self._seconds
            if tick != self._tick or watch not in self._results:
                self._results, self._tick = self._ask(list(self.watches)), tick
            return self._results[watch]
        finally:
            self._lock.release()

    def _ask(self, watches: Sequence[Watch]) -> dict[Watch, bool]:
        connection = connections[self._using]
        now = connection.ops.adapt_datetimefield_value(timezone.now())
        values = [now if isinstance(one, Now) else one for w in watches for one in w.values]
        with connection.cursor() as cursor:
            cursor.execute(f"SELECT {', '.join(watch.sql for watch in watches)}", values)
            return dict(zip(watches, map(bool, cursor.fetchone()), strict=True))


_groups: dict[tuple[str, float], _Group] = {}


@contextmanager
def watching(*queries: QuerySet[Any], seconds: float) -> Iterator[Watch]:
    """The queries must have one database. Each needs an order that makes it use its index."""
    using = queries[0].db
    parts = [rows.values("pk")[:1].query.get_compiler(using).as_sql() for rows in queries]
    watch = Watch(
        sql=" OR ".join(f"({sql}) IS NOT NULL" for sql, _ in parts),
        values=[value for _, values in parts for value in values],
        group=_groups.setdefault((using, seconds), _Group(using, seconds)),
    )
    watch.group.watches.add(watch)
    try:
        yield watch
    finally:
        watch.group.watches.discard(watch)


def until_next_tick(seconds: float) -> float:
    return seconds - time.monotonic() % seconds
