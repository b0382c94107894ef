"""Tells a process's loops whether they have work, by one statement for all of them.

Some thirty loops wait for rows: periodic jobs, the relay and the embedded broker's consumers. If
each loop polled separately, an idle site would spend most of its time on building and running
queries.

Time is divided into ticks. The first thread that asks in a tick runs the statement, and the others
read its result. Idle loops sleep: one thread asks at the beginning of each tick, and wakes the
loops that have work.
"""

import threading
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

from django.db import close_old_connections, connections
from django.db.models import DateTimeField, Expression, QuerySet
from django.utils import timezone

from common.database.queries import PreparedStatement

TICK_SECONDS = 2.0
FAST_TICK_SECONDS = 0.5


class Now(Expression):
    """Stands for the current time in a watched query, which is compiled only once."""

    output_field = DateTimeField()

    def as_sql(self, compiler: Any, connection: Any) -> tuple[str, tuple[Any, ...]]:
        return "%s", (self,)


@dataclass(frozen=True, eq=False)
class Watch:
    """A condition that holds while any of its queries has a row."""

    sql: str
    values: Sequence[Any]
    group: "_Group"

    def has_work(self) -> bool:
        """Returns whether a query has a row in this tick, or True if the database is slow."""
        return self.group.has_work(self)

    def subscribe(self, wake: Callable[[], None], stop: threading.Event) -> None:
        """Calls `wake` from another thread in each tick with work, and one last time when `stop` is
        set.

        If the shared statement fails or is slow, `wake` is called too, so that each loop runs its
        own query.
        """
        self.group.subscribe(self, wake, stop)


class _Group:
    """The watches with the same database and the same length of a tick."""

    def __init__(self, using: str, seconds: float) -> None:
        self.watches: set[Watch] = set()
        self._using, self._seconds = using, seconds
        self._lock = threading.Lock()
        self._tick = -1.0
        self._results: dict[Watch, bool] = {}
        self._subscribers: dict[threading.Event, dict[Watch, Callable[[], None]]] = {}  # by `stop`

    def has_work(self, watch: Watch) -> bool:
        if not self._lock.acquire(timeout=self._seconds):
            return True
        try:
            tick = time.monotonic() // self._seconds
            if tick != self._tick or watch not in self._results:
                self._results, self._tick = self._query(tuple(self.watches)), tick
            return self._results[watch]
        finally:
            self._lock.release()

    def subscribe(self, watch: Watch, wake: Callable[[], None], stop: threading.Event) -> None:
        new_subscribers = {watch: wake}
        subscribers = self._subscribers.setdefault(stop, new_subscribers)
        subscribers[watch] = wake
        if subscribers is new_subscribers:
            threading.Thread(target=self._run, args=(stop,), name="watches", daemon=True).start()
        if stop.is_set():  # the thread may have ended
            wake()

    def _run(self, stop: threading.Event) -> None:
        while not stop.wait(until_next_tick(self._seconds)):
            self._wake_due(self._subscribers[stop].copy())
        connections.close_all()
        _call_all(self._subscribers.pop(stop).copy().values())

    def _wake_due(self, subscribers: dict[Watch, Callable[[], None]]) -> None:
        # If the statement is slow, wake all loops. Otherwise a lock on one loop's table would delay
        # the other loops.
        slow_query_timer = threading.Timer(self._seconds, _call_all, [subscribers.values()])
        slow_query_timer.start()
        try:
            close_old_connections()
            for watch, wake in subscribers.items():
                if watch in self.watches and self.has_work(watch):
                    wake()
        except Exception:  # wake all loops, so that each runs into the error and reports it
            _call_all(subscribers.values())
        finally:
            slow_query_timer.cancel()

    def _query(self, watches: tuple[Watch, ...]) -> dict[Watch, bool]:
        connection = connections[self._using]
        now = str(connection.ops.adapt_datetimefield_value(timezone.now()))
        with connection.cursor() as cursor:
            if connection.vendor == "postgresql":
                cursor.execute(_build_prepared_statement(watches, self._using), {"now": now})
            else:
                values = [
                    now if isinstance(value, Now) else value
                    for watch in watches
                    for value in watch.values
                ]
                cursor.execute(_join(watches), values)
            return dict(zip(watches, map(bool, cursor.fetchone()), strict=True))


def _call_all(functions: Iterable[Callable[[], None]]) -> None:
    for function in functions:
        function()


def _join(watches: Iterable[Watch]) -> str:
    return f"SELECT {', '.join(watch.sql for watch in watches)}"


@lru_cache(32)
def _build_prepared_statement(watches: tuple[Watch, ...], using: str) -> PreparedStatement:
    """Builds a statement whose only parameter is the time, so its plan can use partial indexes."""
    with connections[using].cursor() as cursor:
        literals = [
            "%(now)s::timestamptz"
            if isinstance(value, Now)
            else cursor.mogrify("%s", [value]).decode().replace("%", "%%")
            for watch in watches
            for value in watch.values
        ]
    return PreparedStatement(_join(watches).replace("%%", "%%%%") % tuple(literals))


_groups: dict[tuple[str, float], _Group] = {}


@contextmanager
def watching(*queries: QuerySet[Any], seconds: float) -> Iterator[Watch]:
    """Yields a watch on the queries.

    They must share a database, and each needs an `order_by` that makes it use its index.
    """
    using = queries[0].db
    subqueries = [rows.values("pk")[:1].query.get_compiler(using).as_sql() for rows in queries]
    watch = Watch(
        sql=" OR ".join(f"({sql}) IS NOT NULL" for sql, _ in subqueries),
        values=[value for _, values in subqueries for value in values],
        group=_groups.setdefault((using, seconds), _Group(using, seconds)),
    )
    watch.group.watches.add(watch)
    try:
        yield watch
    finally:
        watch.group.watches.discard(watch)


def until_next_tick(seconds: float) -> float:
    return seconds - time.monotonic() % seconds
