"""Gives the next test a clean PostgreSQL session on the same connection, as a pooler does.

Django reconnects after each test that commits. PostgreSQL then starts a process that reads the
definitions of all tables again, which takes longer than most of these tests.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from threading import Thread, current_thread
from weakref import WeakKeyDictionary

import pytest
from django.db import Error, connections
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.backends.signals import connection_created
from django.dispatch import receiver
from django.test import TransactionTestCase

_threads_by_connection: WeakKeyDictionary[BaseDatabaseWrapper, Thread] = WeakKeyDictionary()


@receiver(connection_created)
def _remember_thread(connection: BaseDatabaseWrapper, **_: object) -> None:
    if connection.vendor == "postgresql":
        _threads_by_connection[connection] = current_thread()


def close_those_of_ended_threads() -> None:
    """Otherwise they would wait for the garbage collector, and PostgreSQL has only 200."""
    for reference in _threads_by_connection.keyrefs():
        connection = reference()
        if connection and not _threads_by_connection[connection].is_alive():
            del _threads_by_connection[connection]
            if connection.connection and connection not in connections.all(initialized_only=True):
                connection.connection.close()


@contextmanager
def reset_between_tests() -> Iterator[None]:
    """Makes Django reset its connections between tests instead of closing them.

    Only connections with the current DSNs are kept, because some tests connect through proxies.
    """
    current_dsns = set(map(_get_dsn, connections.all())) - {None}

    def reset_all(_: TransactionTestCase) -> bool:
        for connection in connections.all(initialized_only=True):
            if _get_dsn(connection) not in current_dsns or not _reset(connection):
                connection.close()
        return False  # otherwise Django would close the reset connections, too

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(TransactionTestCase, "_should_reload_connections", reset_all)
        yield


def _get_dsn(connection: BaseDatabaseWrapper) -> str | None:
    """Returns the DSN, or None for SQLite and for a closed connection."""
    return getattr(connection.connection, "dsn", None)


def _reset(connection: BaseDatabaseWrapper) -> bool:
    """Resets the session, and returns whether the next test can reuse the connection."""
    try:
        with connection.cursor() as cursor:
            cursor.execute("SELECT pg_listening_channels()")
            if cursor.fetchall():  # a reset would silently cancel the relay's LISTEN
                return False
            cursor.execute("DISCARD ALL")
        connection.connection.prepared.clear()
        connection.init_connection_state()
    except Error:  # the test has broken the connection, or has left a transaction open
        return False
    return True
