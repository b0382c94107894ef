"""This code does not use an earlier format's database, and migrates it only once the site stops."""

import fcntl
import json
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import psycopg2
import pytest
from django.conf import settings

from tests.formats import postgresql
from tests.formats.stored import unpack
from tests.support.commands import run, run_each

pytestmark = pytest.mark.slow

FORMAT = 7
LACKS_MIGRATIONS = "the database lacks migrations: run manage.py migrate_databases"
SERVERS = [
    "serve --port 0", "run_live_server --port 0", "run_media_server --port 0",
    "run_grpc_server accounts --listen 127.0.0.1:0", "run_outbox_relay", "run_feed_worker",
]  # fmt: skip
COMMANDS = ["prune_tweets", "prune_accounts", "rebuild_search", "reset_second_factor alice"]


@contextmanager
def load_site(folder: Path, purpose: str) -> Iterator[dict[str, str]]:
    """Yields the variables of a site on PostgreSQL whose database is not migrated yet."""
    unpack(FORMAT, "postgresql", folder)
    with postgresql.create(purpose) as url:
        postgresql.load(url, folder)
        yield {"DATABASE_URL": url, "DATA_DIR": str(folder)}


@pytest.fixture(scope="module")
def old_site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[dict[str, str]]:
    with load_site(tmp_path_factory.mktemp("guarded"), "guarded") as site:
        yield site


def count_migrations(site: dict[str, str]) -> int:
    [(count,)] = postgresql.query(site["DATABASE_URL"], "SELECT count(*) FROM django_migrations")
    return int(count)


@pytest.mark.real
@pytest.mark.parametrize("command", [*SERVERS, *COMMANDS])
def test_a_process_refuses_in_one_line(old_site: dict[str, str], command: str) -> None:
    servers = {"REDIS_URL": settings.REDIS_URL, "RABBITMQ_URL": settings.RABBITMQ_URL}

    result = run("manage.py", *command.split(), environment=old_site | servers)

    assert (result.returncode, result.stderr) == (1, f"{LACKS_MIGRATIONS}\n")


@pytest.mark.real
def test_postgresql_is_not_migrated_while_another_process_is_connected(
    old_site: dict[str, str],
) -> None:
    num_before = count_migrations(old_site)

    with closing(psycopg2.connect(old_site["DATABASE_URL"])):
        result = run_each(
            ["migrate_databases", "migrate", "serve --port 0 --migrate"], environment=old_site
        )

    refusals = [json.loads(line) for line in result.stdout.splitlines()]
    assert len(refusals) == 3
    for refusal in refusals:
        assert refusal.startswith("CommandError: other connections (1) use the database")
        assert "stop all processes of the site first" in refusal
    assert count_migrations(old_site) == num_before


@pytest.mark.real
def test_a_restart_within_one_version_needs_no_stop(tmp_path: Path) -> None:
    with load_site(tmp_path, "restarted") as site:
        assert run("manage.py", "migrate_databases", environment=site).returncode == 0

        with closing(psycopg2.connect(site["DATABASE_URL"])):
            assert run("manage.py", "migrate_databases", environment=site).returncode == 0


@pytest.mark.embedded
def test_sqlite_is_not_migrated_while_another_process_serves_it(tmp_path: Path) -> None:
    unpack(FORMAT, "sqlite", tmp_path)
    site = {"DATA_DIR": str(tmp_path)}

    with (tmp_path / "serving.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        result = run("manage.py", "migrate_databases", environment=site)

    assert "another process serves the database: stop all processes" in result.stderr
    assert run("manage.py", "migrate_databases", "--check", environment=site).returncode == 1
