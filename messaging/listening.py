"""Waits for the wake-ups of other processes, on the calling thread's database connection."""

import select
import socket
import time
from collections.abc import Set
from contextlib import suppress
from typing import Any

from django.db import close_old_connections, connections

from messaging.wakeup import OUTBOX
from messaging.watches import FAST_TICK_SECONDS, next_tick


class Listener:
    """Listens by PostgreSQL's `LISTEN`, and ticks twice a second where that is not enough.

    - SQLite has no notifications, but it tells cheaply whether another connection has written.
    - A pooler such as PgBouncer loses notifications.
    - With several hosts, the connection to a dead primary stays silent, and only a statement finds
      the new primary.
    """

    def __init__(self, using: str) -> None:
        self._using = using
        self._receiver, self._sender = socket.socketpair()
        self._sender.setblocking(False)
        self._driver: Any = None  # the connection that the next attributes describe
        self._topics: Set[str] = set()
        self._must_tick = False
        self._tick_at = 0.0
        self._data_version = None

    def wait(self, topics: Set[str], seconds: float) -> Set[str] | None:
        """Returns the topics that were woken, or None if any table may have changed unannounced.

        It returns an empty set after `seconds`, or after `interrupt`.
        """
        connection = connections[self._using]
        if self._must_tick:
            close_old_connections()
        connection.ensure_connection()
        if connection.connection is not self._driver or not topics <= self._topics:
            self._listen(topics)
            return None  # earlier notifications were missed
        if self._must_tick and time.monotonic() >= self._tick_at:
            self._tick_at = next_tick(FAST_TICK_SECONDS, after=time.monotonic())
            if self._may_have_changed():
                return None
        if self._must_tick:
            seconds = min(seconds, self._tick_at - time.monotonic())

        if connection.vendor != "postgresql":
            self._sleep(seconds)
            return set()
        with connection.wrap_database_errors:
            # psycopg2 may have read notifications along with a statement's result.
            if not self._driver.notifies and self._sleep(seconds, self._driver):
                self._driver.poll()
        woken_topics = {notification.channel for notification in self._driver.notifies}
        self._driver.notifies.clear()
        return woken_topics

    def interrupt(self) -> None:
        """Ends the current or the next `wait`. Any thread may call it."""
        with suppress(OSError):  # the socket is full of interruptions, or closed
            self._sender.send(b"!")

    def close(self) -> None:
        self._receiver.close()
        self._sender.close()

    def _listen(self, topics: Set[str]) -> None:
        connection = connections[self._using]
        if connection.vendor != "postgresql":
            self._must_tick = True
        else:
            with connection.wrap_database_errors:
                is_pooled = connection.connection.is_pooled
            self._must_tick = is_pooled or "," in connection.settings_dict["HOST"]
            # A pooler in transaction mode would pass our notifications to its other clients. The
            # relay must not use that mode, so it listens: a pooler of sessions delivers them.
            channels = topics & {OUTBOX} if is_pooled else topics
            if channels:
                with connection.cursor() as cursor:
                    cursor.execute("; ".join(f"LISTEN {channel}" for channel in channels))
        self._driver, self._topics = connection.connection, topics

    def _may_have_changed(self) -> bool:
        connection = connections[self._using]
        if connection.vendor == "postgresql":
            return True
        with connection.cursor() as cursor:
            cursor.execute("PRAGMA data_version")
            earlier_version, self._data_version = self._data_version, cursor.fetchone()
        return self._data_version != earlier_version

    def _sleep(self, seconds: float, *others: Any) -> bool:
        """Waits for an interruption or another socket. Returns whether the other is readable."""
        poller = select.poll()
        for source in (self._receiver, *others):
            poller.register(source, select.POLLIN)
        ready = {descriptor for descriptor, _ in poller.poll(max(seconds, 0.0) * 1000)}
        if self._receiver.fileno() in ready:
            self._receiver.recv(4096)
        return bool(ready - {self._receiver.fileno()})
