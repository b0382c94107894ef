"""Periodically calls the functions that each service lists in its `jobs.py`.

The relay or a worker runs each in a thread of its own, so that none waits for the broker or for
another function. Each is called at the start, and then as its decorators say. A function that
returns a true value is unfinished, and is called again after a tick. One that raises an error is
called again after a pause (`messaging.loops`).
"""

import threading
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from typing import Any

from django.conf import settings
from django.db import close_old_connections, connections
from django.db.models import QuerySet
from django.utils.module_loading import import_string

from messaging.loops import Loop
from messaging.watcher import watching
from messaging.watches import FAST_TICK_SECONDS, TICK_SECONDS, Now, Watch

# A function without work is called this often, unless `every` gives it another period.
IDLE_SECONDS = 24 * 3600.0
# The period of functions that set gauges. Nobody can read these without the monitoring port.
GAUGE_SECONDS = 60.0 if settings.MONITOR_LISTEN else IDLE_SECONDS
_LONGEST_PAUSE_SECONDS = 10.0  # after an error

type WorkQuery = Callable[[Now], QuerySet[Any]]

_high_frequency_functions: set[Callable[[], object]] = set()
_work_queries: dict[Callable[[], object], Sequence[WorkQuery]] = {}
_periods: dict[Callable[[], object], float] = {}


def high_frequency[F: Callable[[], object]](function: F) -> F:
    """Gives a periodic function the fast ticks, because users notice its delay."""
    _high_frequency_functions.add(function)
    return function


def when[F: Callable[[], object]](*work: WorkQuery) -> Callable[[F], F]:
    """Marks a periodic function that has work only while one of these queries has a row.

    It is called once more after the last row has gone, so that it can reset its gauges. List the
    queries' tables in `settings.WORK_TABLES`, or new work can wait for 30 seconds.
    """

    def mark(function: F) -> F:
        _work_queries[function] = work
        return function

    return mark


def every[F: Callable[[], object]](seconds: float) -> Callable[[F], F]:
    """Marks a periodic function that is called after this time, even if no query shows work."""

    def mark(function: F) -> F:
        _periods[function] = seconds
        return function

    return mark


def preload(*function_paths: str) -> None:
    """Imports the functions before their threads start.

    If threads import a package and its modules at once, one of them can get a half-loaded module.
    """
    for path in function_paths:
        import_string(path)


def list_work(path: str) -> list[QuerySet[Any]]:
    """Returns the queries that the function declares with `@when`."""
    return [work(Now()) for work in _work_queries.get(import_string(path), ())]


def run(path: str, stop: threading.Event) -> None:
    """Calls the function whenever it is due, until `stop` is set, even if it raises errors."""
    function = import_string(path)
    tick_seconds = FAST_TICK_SECONDS if function in _high_frequency_functions else TICK_SECONDS
    period = _periods.get(function, IDLE_SECONDS)
    name, woken = path.rpartition(".")[2], threading.Event()
    loop = Loop(name, stop.wait, first_pause=tick_seconds, longest_pause=_LONGEST_PAUSE_SECONDS)
    with ExitStack() as stack:
        if queries := list_work(path):
            watch = Watch(*queries)
            stack.enter_context(watching(watch, woken.set, stop, tick_seconds=tick_seconds))
        while not stop.is_set():
            with loop.attempt():
                close_old_connections()
                is_unfinished = function()
            if loop.has_failed:
                continue
            if (woken if queries else stop).wait(tick_seconds if is_unfinished else period):
                woken.clear()
    connections.close_all()
