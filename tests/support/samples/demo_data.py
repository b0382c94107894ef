"""Prepared data folders of `make run`. A server starts three times faster on a copy of one."""

import fcntl
import sqlite3
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

import pytest

from tests.support.commands import run
from tests.support.servers.serving import FAST_SIGNUP_ENV, start


@pytest.fixture(scope="session")
def empty_data(tmp_path_factory: pytest.TempPathFactory, worker_id: str) -> Path:
    """A migrated database without accounts."""
    return _make_once("empty_data", _migrate, tmp_path_factory, worker_id)


@pytest.fixture(scope="session")
def demo_data(tmp_path_factory: pytest.TempPathFactory, worker_id: str) -> Path:
    """The data of a first start, after the workers have handled its events."""
    return _make_once("demo_data", _serve_until_idle, tmp_path_factory, worker_id)


def _make_once(
    name: str, make: Callable[[Path], Path], folders: pytest.TempPathFactory, worker_id: str
) -> Path:
    """Returns a folder that all xdist workers share. The first worker to need it creates it."""
    base = folders.getbasetemp()
    shared = (base if worker_id == "master" else base.parent) / name
    with shared.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not shared.exists():
            make(folders.mktemp("first_start")).rename(shared)
    return shared


def _migrate(folder: Path) -> Path:
    migration = run("manage.py", "migrate_databases", environment={"DATA_DIR": str(folder)})
    assert migration.returncode == 0, migration.stderr
    return folder


def _serve_until_idle(folder: Path) -> Path:
    server = start("serve", folder, **FAST_SIGNUP_ENV)
    try:
        server.wait_until_ready()
        with closing(sqlite3.connect(server.data / "db.sqlite3", timeout=20)) as database:
            server.process.wait_until(lambda: not _has_events(database))
    finally:
        server.process.terminate()
        assert server.process.wait() == 0
    return server.data


def _has_events(database: sqlite3.Connection) -> bool:
    query = (
        "SELECT 1 FROM messaging_outboxevent WHERE published_at IS NULL"
        " UNION ALL SELECT 1 FROM messaging_queuedmessage LIMIT 1"
    )
    return bool(database.execute(query).fetchall())
