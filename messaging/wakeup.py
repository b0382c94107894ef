"""Wakes the relay after a commit, so that it publishes within milliseconds.

`wake` never waits and never fails. If a wake-up is lost, the relay's timer finds the event. A
`NOTIFY` inside the writing transaction would make all commits queue on one lock, which costs two
thirds of the write throughput (docs/decisions/outbox.md). So a thread sends it after the commit, at
most once in 20 ms. Each `NOTIFY` costs a tenth of the CPU time of posting a tweet. A process that
runs the relay itself wakes it through a socket instead.
"""

import logging
import select
import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from functools import cache
from typing import Any, Protocol, cast

from django.conf import settings
from django.db import Error, connections
from django.utils.module_loading import import_string

from common import embedded_backends

CHANNEL = "outbox"
_QUIET_SECONDS = 0.02

log = logging.getLogger(__name__)
_deferred_databases = ContextVar[set[str] | None]("deferred_databases", default=None)


class Wakeup(Protocol):
    def wake(self, using: str) -> None: ...

    def wait(self, using: str, timeout: float) -> bool:
        """Returns True after a wake-up for the database, or False after `timeout` seconds.

        Returns True at once after a new LISTEN, because earlier notifications were missed.
        """


class InProcessWakeup:
    """Wakes a relay in the same process as the writers."""

    def __init__(self) -> None:
        embedded_backends.register("wakeup", self)
        self._woken: dict[str, threading.Event] = {}

    def wake(self, using: str) -> None:
        self._event(using).set()

    def wait(self, using: str, timeout: float) -> bool:
        if is_woken := self._event(using).wait(timeout):
            self._event(using).clear()
        return is_woken

    def _event(self, using: str) -> threading.Event:
        return self._woken.setdefault(using, threading.Event())


class _LocalRelay:
    """A relay thread of this process, with a socket through which other threads wake it."""

    def __init__(self) -> None:
        self.thread = threading.current_thread()
        self.receiver, self._sender = socket.socketpair()
        self._sender.setblocking(False)

    def __del__(self) -> None:
        self.receiver.close()
        self._sender.close()

    def wake(self) -> None:
        with suppress(BlockingIOError):  # the socket is full of wake-ups
            self._sender.send(b"!")


class PostgresWakeup:
    """Wakes a relay in another process, by PostgreSQL's NOTIFY."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._pending: set[str] = set()
        self._work = threading.Event()
        self._sender: threading.Thread | None = None
        self._listening_on: dict[str, Any] = {}
        self._relays: dict[str, _LocalRelay] = {}

    def wake(self, using: str) -> None:
        relay = self._relays.get(using)
        if relay and relay.thread.is_alive():
            relay.wake()
            return
        if using in self._pending and self._sender and self._sender.is_alive():
            return  # a `NOTIFY` is already pending, and will cover this commit
        with self._lock:
            self._pending.add(using)
            if self._sender is None or not self._sender.is_alive():
                self._sender = threading.Thread(
                    target=self._send_forever, name="outbox-wakeup", daemon=True
                )
                self._sender.start()
        self._work.set()

    def wait(self, using: str, timeout: float) -> bool:
        relay = self._relays.get(using)
        if relay is None or relay.thread is not threading.current_thread():
            relay = self._relays[using] = _LocalRelay()
        if self._listen(using):
            return True
        connection = connections[using]
        try:
            with connection.wrap_database_errors:
                # psycopg2 may already have read a notification along with a query's result. In that
                # case the socket does not become readable, so check first.
                if _take_notifications(connection.connection):
                    return True
                ready, _, _ = select.select(
                    [connection.connection, relay.receiver], [], [], timeout
                )
                if relay.receiver in ready:
                    relay.receiver.recv(4096)
                    return True
                return bool(ready) and _take_notifications(connection.connection)
        except Error:
            connection.close()
            raise

    def _send_forever(self) -> None:
        pause = threading.Event()
        while True:
            self._work.wait()
            self._work.clear()
            with self._lock:
                pending, self._pending = self._pending, set()
            for using in pending:
                try:
                    _notify(using)
                except Error as error:
                    log.warning("could not wake the relay: %s", error)
            pause.wait(_QUIET_SECONDS)

    def _listen(self, using: str) -> bool:
        """Runs LISTEN, unless the connection already listens. Returns whether it did.

        This needs a direct connection, because notifications are lost behind a connection pooler.
        """
        connection = connections[using]
        connection.ensure_connection()
        if self._listening_on.get(using) is connection.connection:
            return False
        _execute(using, f"LISTEN {CHANNEL}")
        self._listening_on[using] = connection.connection
        return True


def _notify(using: str) -> None:
    """Sends NOTIFY on this thread's connection, and reconnects if that is broken."""
    try:
        _execute(using, f"NOTIFY {CHANNEL}")
    except Error:
        connections[using].close()
        _execute(using, f"NOTIFY {CHANNEL}")


def _execute(using: str, statement: str) -> None:
    with connections[using].cursor() as cursor:
        cursor.execute(statement)


def _take_notifications(driver: Any) -> bool:
    """Clears the notifications. Returns whether there were any."""
    driver.poll()
    has_notifications = bool(driver.notifies)
    driver.notifies.clear()
    return has_notifications


@cache
def backend() -> Wakeup:
    return cast(Wakeup, import_string(settings.OUTBOX_WAKEUP["BACKEND"])())


def wake(using: str) -> None:
    if (databases := _deferred_databases.get()) is None:
        backend().wake(using)
    else:
        databases.add(using)


@contextmanager
def deferred() -> Iterator[None]:
    """Wakes the relay only after the block, so that it gets the events of all commits at once."""
    databases: set[str] = set()
    token = _deferred_databases.set(databases)
    try:
        yield
    finally:
        _deferred_databases.reset(token)
        for using in databases:
            wake(using)


def wait(using: str, timeout: float) -> bool:
    return backend().wait(using, timeout)
