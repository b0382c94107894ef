"""Ended sessions end everywhere although Redis dies and returns without its data."""

import subprocess
from collections.abc import AsyncIterator, Iterator
from pathlib import Path

import httpx
import pytest
import redis

from common.http.revocation import KEY
from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.local.processes import Processes
from deploy.local.readiness import web_url
from deploy.services import lifecycle, programs
from tests.support.conditions import eventually
from tests.support.factories import PASSWORD
from tests.support.features.people import expect, register
from tests.support.plugins.programs import require_program
from tests.support.servers.components import Component
from tests.support.servers.system import RUNSERVER, System

pytestmark = [pytest.mark.integration, pytest.mark.system]


class OwnRedis(Component):
    """A Redis without persistence, which a test may kill."""

    def __init__(self, folder: Path) -> None:
        self.port = ports.find_free()
        options = ["--bind", "127.0.0.1", "--port", str(self.port), "--dir", str(folder)]
        command = [str(require_program("redis-server")), *options, "--save", ""]
        super().__init__("redis", lambda: subprocess.Popen(command, stdout=subprocess.DEVNULL))

    def start(self) -> None:
        super().start()
        wait_until(lambda: ports.accepts_connections(self.port))

    def knows_revocations(self) -> bool:
        with redis.Redis(port=self.port) as client:
            return bool(client.zcard(KEY))


@pytest.fixture
def own_redis(tmp_path: Path) -> Iterator[OwnRedis]:
    if programs.is_ci():  # the guide's job runs pytest without `make test-system`, which gets it
        lifecycle.install(["redis-server"], optional=())
    server = OwnRedis(tmp_path)
    server.start()
    yield server
    server.end()


@pytest.fixture
async def http(
    system: System, processes: Processes, own_redis: OwnRedis
) -> AsyncIterator[httpx.AsyncClient]:
    """A web process that shares this Redis with a relay."""
    environment = {**system.environment, "REDIS_URL": f"redis://127.0.0.1:{own_redis.port}/0"}
    web = processes.start(*RUNSERVER, **environment)
    relay = processes.start("run_outbox_relay", **environment)
    async with httpx.AsyncClient(base_url=web_url(web), timeout=30) as client:
        yield client
    processes.stop(web)
    processes.stop(relay)


async def test_a_session_that_ends_without_redis_is_refused(
    http: httpx.AsyncClient, own_redis: OwnRedis
) -> None:
    alice = await register(http)

    async def is_refused() -> bool:
        return (await http.get("/hello", headers=alice.headers)).status_code == 401

    assert not await is_refused()
    own_redis.end()
    change = {"password": PASSWORD, "new_password": "pass1234"}
    expect(204, await http.post("/users/me/password", json=change, headers=alice.headers))
    await eventually(is_refused)

    own_redis.start()
    assert await is_refused()

    own_redis.end()
    own_redis.start()
    wait_until(own_redis.knows_revocations)
    await eventually(is_refused)
