"""The data folder of a first `make run`. Tests copy it: a copy starts in a third of the time."""

import fcntl
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from tests.support.serving import start


@pytest.fixture(scope="session")
def demo_data(tmp_path_factory: pytest.TempPathFactory, worker_id: str) -> Path:
    """Made once a run, by the first worker of pytest-xdist that asks for it."""
    base = tmp_path_factory.getbasetemp()
    shared = (base if worker_id == "master" else base.parent) / "demo_data"
    with shared.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not shared.exists():
            _serve_until_idle(tmp_path_factory.mktemp("first_start")).rename(shared)
    return shared


def _serve_until_idle(folder: Path) -> Path:
    server = start("serve", folder)
    try:
        server.wait_until_it_answers()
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
