"""Of two servers that accept writes, one has lost its synchronous standby to the other."""

from collections.abc import Iterator
from contextlib import closing, contextmanager

import psycopg2
import pytest
from django.db import connections

from common.database import version_check
from common.postgresql import base
from deploy.local.conditions import wait_until
from tests.support.channels import CLOSED_PORT
from tests.support.servers.own_postgres import postgres_url, run_postgres
from twitter_project.settings.databases import read_database_url

pytestmark = [pytest.mark.django_db, pytest.mark.system]


@pytest.fixture(scope="module")
def servers() -> Iterator[tuple[int, int]]:
    with run_postgres() as former, run_postgres() as successor:
        yield former, successor


@contextmanager
def deposed(port: int) -> Iterator[None]:
    def wait_for_standby(name: str) -> None:
        cursor.execute("ALTER SYSTEM SET synchronous_standby_names = %s", [name])
        cursor.execute("SELECT pg_reload_conf()")
        wait_until(lambda: read_setting() == name)

    def read_setting() -> str:
        """The server accepts a new connection only after it has told all open ones to reload."""
        with closing(psycopg2.connect(postgres_url(port))) as new, new.cursor() as asking:
            asking.execute("SHOW synchronous_standby_names")
            return asking.fetchone()[0]

    with closing(psycopg2.connect(postgres_url(port))) as admin:
        admin.autocommit = True
        cursor = admin.cursor()
        wait_for_standby("gone")
        try:
            yield
        finally:
            wait_for_standby("")


@pytest.fixture(autouse=True)
def new_process(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(base, "_primaries", dict(base._primaries))
    # These servers have no tables. Another test module may have imported `wsgi`, which sets this.
    monkeypatch.setattr(version_check, "_requires_migrations", False)


def connect(*ports: int) -> closing[base.DatabaseWrapper]:
    options = connections["default"].settings_dict | read_database_url("", postgres_url(*ports))
    return closing(base.DatabaseWrapper(options))


def ask_port(connection: base.DatabaseWrapper) -> int:
    """As a new request does."""
    connection.close_if_unusable_or_obsolete()
    with connection.cursor() as cursor:
        cursor.execute("SELECT inet_server_port()")
        return cursor.fetchone()[0]


def test_a_new_connection_goes_to_the_successor(servers: tuple[int, int]) -> None:
    former, successor = servers
    with deposed(former), connect(former, successor) as connection:
        assert ask_port(connection) == successor


def test_a_kept_connection_moves_after_a_pause(
    servers: tuple[int, int], monkeypatch: pytest.MonkeyPatch
) -> None:
    former, successor = servers
    monkeypatch.setattr(base, "SEVERAL_HOSTS_IDLE_SECONDS", 0.0)
    with connect(former, successor) as connection:
        assert [ask_port(connection), ask_port(connection)] == [former, former]

        with deposed(former):
            assert ask_port(connection) == successor


def test_without_a_successor_it_still_serves_reads(servers: tuple[int, int]) -> None:
    former, _ = servers
    with deposed(former), connect(former, CLOSED_PORT) as connection:
        assert ask_port(connection) == former
