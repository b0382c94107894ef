"""Periodically calls the functions that services list in `settings.PERIODIC`.

The relay runs each in a thread of its own, so that none waits for the broker or for another
function.
"""

import logging
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from typing import Any, TypeAlias, TypeVar

from django.conf import settings
from django.db import close_old_connections, connections
from django.db.models import QuerySet
from django.utils.module_loading import import_string

from common.errors import OUTAGES, Unavailable
from messaging import loop_health
from messaging.watches import FAST_TICK_SECONDS, TICK_SECONDS, Now, Watch, until_next_tick, watching

# A function without work is still called this often, for its gauges and its rare tasks.
IDLE_SECONDS = 60.0

log = logging.getLogger(__name__)

F = TypeVar("F", bound=Callable[[], object])
WorkQuery: TypeAlias = Callable[[Now], QuerySet[Any]]

_high_frequency_functions: set[Callable[[], object]] = set()
_work_queries: dict[Callable[[], object], Sequence[WorkQuery]] = {}


def high_frequency(function: F) -> F:
    """Marks a periodic function that runs twice a second, because users notice its delay."""
    _high_frequency_functions.add(function)
    return function


def when(*work: WorkQuery) -> Callable[[F], F]:
    """Marks a periodic function that has work only while one of these queries has a row.

    It is called once more after the last row has gone, so that it can reset its gauges.
    """

    def mark(function: F) -> F:
        _work_queries[function] = work
        return function

    return mark


def paths() -> list[str]:
    """Returns the periodic functions' paths for the services that this process serves."""
    return [path for service in settings.SERVICES for path in settings.PERIODIC.get(service, [])]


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
    """Calls the function periodically until `stop` is set, even if it raises errors."""
    seconds = (
        FAST_TICK_SECONDS if import_string(path) in _high_frequency_functions else TICK_SECONDS
    )
    with ExitStack() as stack:
        work_queries = list_work(path)
        watch = (
            stack.enter_context(watching(*work_queries, seconds=seconds)) if work_queries else None
        )
        job = Job(path, watch)
        wake_event = threading.Event()
        if watch:
            watch.subscribe(wake_event.set, stop)
        while not stop.is_set():
            job.run_once()
            if job.idle_seconds > 0:
                wake_event.wait(job.idle_seconds)
            else:
                stop.wait(until_next_tick(seconds))
            wake_event.clear()
    connections.close_all()


class Job:
    def __init__(self, path: str, watch: Watch | None) -> None:
        self._path, self._watch = path, watch
        self._function = import_string(path)
        self._idle_until = 0.0  # by the monotonic clock

    @property
    def idle_seconds(self) -> float:
        """The time until the next call if no work arrives; negative after work or an error."""
        return self._idle_until - time.monotonic()

    def run_once(self) -> None:
        loop = self._path.rpartition(".")[2]
        try:
            close_old_connections()
            self._call_if_due()
        except (Unavailable, *OUTAGES) as error:
            log.warning("%s: a server is down, retrying: %s", self._path, error)
            loop_health.mark(loop, up=False)
        except Exception:  # the relay must continue to publish
            log.exception("%s failed", self._path)
            loop_health.mark(loop, up=False)
        else:
            loop_health.mark(loop, up=True)

    def _call_if_due(self) -> None:
        idle_until, self._idle_until = self._idle_until, 0.0  # an error leaves the job due
        has_work = self._watch is None or self._watch.has_work()
        if has_work or time.monotonic() >= idle_until:
            self._function()
            idle_until = 0.0 if has_work else time.monotonic() + IDLE_SECONDS
        self._idle_until = idle_until
