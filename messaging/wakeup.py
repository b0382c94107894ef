"""Announces after a commit that it may have made work, so that the work begins at once.

A wake-up has a topic: `OUTBOX`, or the name of a table. `wake` never waits and never fails. A lost
wake-up only delays the work until the next poll of `messaging.watcher`.

Other processes get the topic by PostgreSQL's `NOTIFY`. Inside the writing transaction, that would
make all commits queue on one lock, which costs two thirds of the write throughput
(docs/decisions/outbox.md). So a thread sends it after the commit, at most once in 20 ms.
"""

import atexit
import logging
import re
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import partial
from typing import Any

from django.conf import settings
from django.db import Error, connections
from django.db.backends.base.base import BaseDatabaseWrapper

OUTBOX = "outbox"

_QUIET_SECONDS = 0.02
_TABLES_QUIET_SECONDS = 0.1  # a further pause unless an event waits, because jobs work in batches
_EXIT_SECONDS = 2.0  # how long an exiting process waits for its last `NOTIFY`
_WRITTEN_TABLE_PATTERN = re.compile(r'(?:INTO|UPDATE) "?(\w+)')

log = logging.getLogger(__name__)

type _Wakeup = tuple[str, str]  # a database's alias and a topic

_deferred_wakeups = ContextVar[set[_Wakeup] | None]("deferred_wakeups", default=None)
_receivers: dict[_Wakeup, list[Callable[[], None]]] = {}


def wake(using: str, topic: str = OUTBOX) -> None:
    """Wakes the topic's receivers in all processes. Call it after the commit."""
    if (wakeups := _deferred_wakeups.get()) is not None:
        wakeups.add((using, topic))
        return
    receivers = tuple(_receivers.get((using, topic), ()))
    for receiver in receivers:
        receiver()
    has_all_receivers = receivers and settings.BACKGROUND_THREADS
    if not has_all_receivers and connections[using].vendor == "postgresql":
        _notifier.add((using, topic))


@contextmanager
def receiving(using: str, topic: str, receiver: Callable[[], None]) -> Iterator[None]:
    """Calls `receiver` for this process's wake-ups, in the thread that has committed."""
    receivers = _receivers.setdefault((using, topic), [])
    receivers.append(receiver)
    try:
        yield
    finally:
        receivers.remove(receiver)


@contextmanager
def deferred() -> Iterator[None]:
    """Sends wake-ups only after the block, so that the work of all its commits forms one batch."""
    wakeups: set[_Wakeup] = set()
    token = _deferred_wakeups.set(wakeups)
    try:
        yield
    finally:
        _deferred_wakeups.reset(token)
        for using, topic in wakeups:
            wake(using, topic)


def wake_after_writes(connection: BaseDatabaseWrapper, **_: Any) -> None:
    """Makes each insert or update in `settings.WORK_TABLES` send the table's wake-up.

    Reading the SQL covers the ORM, raw statements and the admin, so no writer can forget it.
    """
    if _execute_and_wake not in connection.execute_wrappers:
        # A caller may be inside `execute_wrapper`, which removes the last item when it ends.
        connection.execute_wrappers.insert(0, _execute_and_wake)


def _execute_and_wake(
    execute: Callable[..., Any], sql: str, params: Any, many: bool, context: dict[str, Any]
) -> Any:
    result = execute(sql, params, many, context)
    if not sql.startswith("SELECT") and ("INTO " in sql or "UPDATE " in sql):
        connection = context["connection"]
        for table in settings.WORK_TABLES.intersection(_WRITTEN_TABLE_PATTERN.findall(sql)):
            connection.on_commit(partial(wake, connection.alias, table))
    return result


class _Notifier:
    """Sends `NOTIFY` from its own thread. Each costs a tenth of the CPU time of posting a tweet."""

    def __init__(self) -> None:
        self._changed = threading.Condition()
        self._pending: set[_Wakeup] = set()
        self._is_sending = False
        self._thread: threading.Thread | None = None

    def add(self, wakeup: _Wakeup) -> None:
        if wakeup in self._pending and self._is_running():
            return  # the pending `NOTIFY` will cover this commit
        with self._changed:
            self._pending.add(wakeup)
            if not self._is_running():
                self._thread = threading.Thread(target=self._run, name="wakeups", daemon=True)
                self._thread.start()
            self._changed.notify_all()

    def finish(self) -> None:
        """Waits for the pending wake-ups, because a command may exit right after its commit."""
        if self._is_running():
            with self._changed:
                self._changed.wait_for(
                    lambda: not (self._pending or self._is_sending), _EXIT_SECONDS
                )

    def _is_running(self) -> bool:
        return self._thread is not None and self._thread.is_alive()  # it ends at a fork

    def _run(self) -> None:
        while True:
            with self._changed:
                self._changed.wait_for(lambda: self._pending)
                wakeups, self._pending, self._is_sending = self._pending, set(), True
            for using in {using for using, _ in wakeups}:
                try:
                    _notify(using, [topic for alias, topic in wakeups if alias == using])
                except Error as error:
                    log.warning("could not wake the other processes: %s", error)
            with self._changed:
                self._is_sending = False
                self._changed.notify_all()
            time.sleep(_QUIET_SECONDS)
            with self._changed:
                self._changed.wait_for(
                    lambda: any(topic == OUTBOX for _, topic in self._pending),
                    _TABLES_QUIET_SECONDS,
                )


def _notify(using: str, topics: Iterable[str]) -> None:
    """Sends NOTIFY on this thread's connection, and reconnects if that is broken."""
    statement = "; ".join(f"NOTIFY {topic}" for topic in topics)
    try:
        _execute(using, statement)
    except Error:
        connections[using].close()
        _execute(using, statement)


def _execute(using: str, statement: str) -> None:
    with connections[using].cursor() as cursor:
        cursor.execute(statement)


_notifier = _Notifier()
atexit.register(_notifier.finish)
