"""Django's PostgreSQL backend with deadlines, a cheap health check, and several hosts.

**Health check.** A persistent connection may have died since the last request. If the server closed
it, its socket is readable, which costs a microsecond to find out. A network that drops idle
connections leaves no such sign. So Django's own `SELECT 1` runs only if the socket is readable, or
after `IDLE_SECONDS` without use.

**Hosts.** libpq's own support for several hosts gets stuck at a host that hangs, because
`common.postgresql.waiting` replaces its waiting and its timeouts. So this module tries the hosts in
turn, beginning with the last known primary. Once a thread has found a new primary, the other
threads drop their connections to the old primary. Otherwise, if the old primary's host is dead,
each thread would wait for its own deadline.

**A former primary.** A primary that was frozen still serves reads for some seconds after it wakes,
and the cache would keep these old rows for an hour. A former primary has lost its synchronous
standby in the failover, so a host without that standby is used only if no other host is available.
"""

import logging
import select
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cache, cached_property
from types import TracebackType
from typing import Any

import psycopg2
from django.db import OperationalError
from django.db.backends.postgresql.operations import DatabaseOperations
from django.db.utils import DatabaseErrorWrapper
from psycopg2.errors import InvalidParameterValue, ReadOnlySqlTransaction

from common.database.queries import PreparedStatement
from common.errors import Unavailable
from common.postgresql import deadlines, prepared, waiting
from common.postgresql.sharing import SharingWrapper
from common.resilience.breakers import Breaker

# This is well below the idle timeouts of firewalls and load balancers.
IDLE_SECONDS = 30.0
# This is shorter than a failover, which takes Patroni at least 20 seconds.
SEVERAL_HOSTS_IDLE_SECONDS = 10.0
# A standby reports every ten seconds. Only a role with pg_read_all_stats sees when it last did.
_LACKS_STANDBY_SQL = """
SELECT current_setting('synchronous_standby_names') <> '' AND NOT EXISTS (
    SELECT FROM pg_stat_replication WHERE coalesce(reply_time, now()) > now() - interval '12 s'
)
"""
# Without this setting, a statement that has missed its deadline keeps its place on the server.
_END_ABANDONED_STATEMENTS_SQL = """
SELECT set_config('client_connection_check_interval', '2s', false)
WHERE current_setting('client_connection_check_interval', true) = '0'
"""

log = logging.getLogger(__name__)

waiting.install()

Server = tuple[str, str]  # host and port, or several, separated by commas
_primaries: dict[Server, Server] = {}  # the last known primary of each list of hosts


@cache
def breaker(host: str, port: str) -> Breaker:
    """Returns the circuit breaker of one server, for all its databases."""
    return Breaker("PostgreSQL", lambda kind, _: issubclass(kind, waiting.NoResponse))


class _Operations(DatabaseOperations):
    def last_executed_query(self, cursor: Any, sql: str, params: Any) -> Any:
        """Returns a prepared statement's SQL instead of its name, for debug logs and tests."""
        if isinstance(sql, PreparedStatement) and not cursor.closed:
            return cursor.mogrify(sql, params).decode()
        return super().last_executed_query(cursor, sql, params)


class DatabaseWrapper(SharingWrapper):
    ops_class = _Operations
    shared_attributes = (*SharingWrapper.shared_attributes, "_configured_servers", "_server")
    _configured_servers: Server
    _server: Server  # the open connection's server

    def get_new_connection(self, conn_params: Mapping[str, Any]) -> Any:
        """Connects to the primary among the configured hosts.

        A timed-out statement closes its connection; the next statement reconnects here.
        """
        configured_servers = str(conn_params.get("host", "")), str(conn_params.get("port", ""))
        previous_primary = _primaries.get(configured_servers)
        servers = sorted(
            _servers(*configured_servers), key=lambda server: server != previous_primary
        )
        if len(servers) == 1:
            server, connection = servers[0], self._connect(conn_params, servers[0])
        else:
            server, connection = self._connect_to_primary(conn_params, servers)
        if previous_primary not in (None, server):
            log.warning("the PostgreSQL primary is now %s:%s", *server)
        _primaries[configured_servers] = self._server = server
        self.checked_at = time.monotonic()
        self._configured_servers = configured_servers
        return connection

    def _connect_to_primary(
        self, conn_params: Mapping[str, Any], servers: Sequence[Server]
    ) -> tuple[Server, Any]:
        failures, last_choice = [], None
        for server in servers:
            try:
                connection = self._connect(conn_params, server)
                if not _lacks_standby(connection):
                    return server, connection
                connection.close()
                last_choice = last_choice or server
            except psycopg2.OperationalError as error:
                failures.append(f"{':'.join(server)}: {_first_line(error)}")
        if last_choice is None:
            raise psycopg2.OperationalError("; ".join(failures))
        return last_choice, self._connect(conn_params, last_choice)

    def _connect(self, conn_params: Mapping[str, Any], server: Server) -> Any:
        host, port = server
        # libpq falls back to its environment variables for None, but not for an empty string.
        params = {**conn_params, "host": host or None, "port": port or None}
        params |= {"connection_factory": prepared.Connection, "cursor_factory": prepared.Cursor}
        try:
            with breaker(*server).guard(), deadlines.while_connecting():
                connection = super().get_new_connection(params)
                if waiting.hung_recently():  # a pooler accepts connections while its server hangs
                    _ping(connection)
        except Unavailable as error:
            raise psycopg2.OperationalError(str(error)) from None
        return connection

    def init_connection_state(self) -> None:
        super().init_connection_state()
        if deadlines.seconds() is not None:
            # A server on Windows refuses the setting.
            with suppress(InvalidParameterValue), self.connection.cursor() as cursor:
                cursor.execute(_END_ABANDONED_STATEMENTS_SQL)

    @cached_property
    def wrap_database_errors(self) -> DatabaseErrorWrapper:
        return _ErrorWrapper(self)

    def close_if_health_check_failed(self) -> None:
        """Closes the connection if it is dead, or if its server may be a former primary.

        Django calls this before the first statement of each request.
        """
        if self.connection is None or not self.health_check_enabled or self.health_check_done:
            return
        now = time.monotonic()
        idle_seconds = now - self.checked_at
        has_several_hosts = self._configured_servers != self._server
        if _primaries[self._configured_servers] != self._server:
            self.close()
        elif has_several_hosts and idle_seconds >= SEVERAL_HOSTS_IDLE_SECONDS:
            if self._may_be_former_primary():
                self.close()
        elif idle_seconds >= IDLE_SECONDS or not self.is_silent():
            with deadlines.while_connecting():
                super().close_if_health_check_failed()
        self.health_check_done = True
        self.checked_at = now

    def _may_be_former_primary(self) -> bool:
        """Returns whether the server lacks its standby, or the connection is dead."""
        try:
            return _lacks_standby(self.connection)
        except psycopg2.Error:
            return True

    def is_silent(self) -> bool:
        """Returns whether the connection is open and its socket has nothing to read."""
        driver = self.connection
        if driver.closed:
            return False
        socket = select.poll()
        socket.register(driver.fileno(), select.POLLIN)
        return not socket.poll(0)


class _ErrorWrapper(DatabaseErrorWrapper):
    """Treats a read-only server as an outage, and closes the connection to it."""

    def __init__(self, wrapper: DatabaseWrapper) -> None:
        super().__init__(wrapper)
        self._connection = wrapper

    def __exit__(
        self,
        exc_type: type[BaseException] | None,
        exc_value: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        if exc_type is None:
            return
        if isinstance(exc_value, ReadOnlySqlTransaction):
            self._connection.close()
            raise OperationalError(*exc_value.args).with_traceback(traceback) from exc_value
        super().__exit__(exc_type, exc_value, traceback)


def _servers(host: str, port: str) -> list[Server]:
    hosts, ports = host.split(","), port.split(",")
    return list(zip(hosts, ports * len(hosts) if len(ports) == 1 else ports, strict=True))


def _first_line(error: Exception) -> str:
    return str(error).partition("\n")[0]


def _lacks_standby(driver: Any) -> bool:
    with deadlines.while_connecting():
        with driver.cursor() as cursor:
            cursor.execute(_LACKS_STANDBY_SQL)
            [is_lacking] = cursor.fetchone()
        driver.rollback()
    return bool(is_lacking)


def _ping(driver: Any) -> None:
    with driver.cursor() as cursor:
        cursor.execute("SELECT 1")
    driver.rollback()
