"""A Redis server of one test, which may damage it."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
import redis

from deploy.local import ports
from deploy.local.conditions import wait_until
from tests.support.plugins.programs import require_program
from tests.support.servers.redis_cluster import with_redis


@pytest.fixture
def own_redis(tmp_path: Path) -> Iterator[redis.Redis]:
    """Starts a Redis server, and points `REDIS_URL` at it."""
    with (
        run_redis(tmp_path) as port,
        with_redis(f"redis://127.0.0.1:{port}/0"),
        redis.Redis(port=port) as client,
    ):
        yield client


@contextmanager
def run_redis(folder: Path) -> Iterator[int]:
    """Runs a server, and yields its port."""
    port = ports.find_free()
    options = ["--bind", "127.0.0.1", "--port", str(port), "--dir", str(folder), "--save", ""]
    process = subprocess.Popen(
        [require_program("redis-server"), *options], stdout=subprocess.DEVNULL
    )
    try:
        wait_until(lambda: ports.accepts_connections(port))
        yield port
    finally:
        process.kill()
        process.wait()
