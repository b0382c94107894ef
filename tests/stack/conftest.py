"""Runs `make stack` with its own data, separate from the data of the other tests."""

import signal
import socket
import subprocess
import sys
from collections.abc import AsyncIterator, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import httpx
import pytest

from deploy.local import claims
from deploy.local.conditions import wait_until
from deploy.local.probes import responds
from deploy.stack import lifecycle
from deploy.stack.environment import redis_url
from tests.support.commands import ROOT
from tests.support.features.people import Member, expect
from tests.support.plugins.programs import environment_with, need_default_servers, require_program
from tests.support.servers.mail_server import receiving_mail

PORTS = PORT, _ = 18000, 15051  # below the ephemeral ports
NAME, REDIS_DB = "stack_test", 9
# This is long because other pytest workers may take most of the CPU from the stack's twenty or
# thirty processes.
START_SECONDS = 600.0
DEADLINES = {"DATABASE_DEADLINE_SECONDS": "15", "GRPC_DEADLINE_SECONDS": "15"}
TOPOLOGIES = ["one", "services", "databases"]


def command(name: str = NAME, redis_db: int = REDIS_DB) -> list[str]:
    return [sys.executable, "-m", "deploy.stack", "--name", name, "--redis-db", str(redis_db)]


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Runs the tests in the topology of `--topology`: by default `one`, and `all` with `--full`.

    With `all`, the tests marked `every_topology` run in each, and the others in `databases`.
    """
    if "stack" not in metafunc.fixturenames:
        return
    config = metafunc.config
    option = config.getoption("--topology") or ("all" if config.getoption("--full") else "one")
    in_every_topology = metafunc.definition.get_closest_marker("every_topology") is not None
    topologies = [option]
    if option == "all":
        topologies = TOPOLOGIES if in_every_topology else TOPOLOGIES[-1:]
    metafunc.parametrize("stack", topologies, indirect=True, scope="package")


@dataclass(frozen=True)
class Stack:
    address: str
    topology: str
    slow_client: socket.socket  # a connection that has sent an incomplete request
    mails: dict[str, str]  # the newest text for each recipient


@pytest.fixture(scope="package")
def stack(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[Stack]:
    log = tmp_path_factory.mktemp("stack") / "log"
    mails: dict[str, str] = {}
    with (
        receiving_mail(mails) as email_url,
        running(NAME, REDIS_DB, request.param, log, "--email-url", email_url),
        socket.create_connection(("127.0.0.1", PORT)) as slow_client,
    ):
        slow_client.sendall(b"POST /users/login HTTP/1.1\r\nContent-Length: 100\r\n\r\n{")
        yield Stack(f"http://127.0.0.1:{PORT}", request.param, slow_client, mails)


@pytest.fixture
async def http(stack: Stack) -> AsyncIterator[httpx.AsyncClient]:
    async with httpx.AsyncClient(base_url=stack.address, timeout=30) as client:
        yield client


async def read_feed(http: httpx.AsyncClient, reader: Member, **query: int) -> list[str]:
    response = expect(200, await http.get("/feed", params=query, headers=reader.headers))
    return [tweet["id"] for tweet in response["tweets"]]


@contextmanager
def running(
    name: str,
    redis_db: int,
    topology: str,
    log: Path,
    *options: str,
    ports: tuple[int, int] = PORTS,
) -> Iterator[None]:
    """Runs the stack during the block and deletes its data."""
    require_program("haproxy")
    require_program("pgbouncer")
    need_default_servers()
    # Only Redis needs a claim, because the other stores are named after the stack.
    store = claims.RedisDatabase(redis_url(redis_db))
    with claims.claim([store], are_reserved=True):
        lifecycle.Stack(name, redis_db).forget()
        store.mark()
        try:
            with _started(command(name, redis_db), topology, log, options, ports):
                yield
        finally:
            lifecycle.Stack(name, redis_db).forget()


@contextmanager
def _started(
    stack: list[str], topology: str, log: Path, options: Sequence[str], ports: tuple[int, int]
) -> Iterator[None]:
    port, grpc_port = ports
    with log.open("wb") as output:
        process = subprocess.Popen(
            [*stack, "start", "--topology", topology, "--port", str(port),
             "--grpc-port", str(grpc_port), "--no-services", "--no-rate-limits", *options],
            cwd=ROOT, stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT,
            env=environment_with() | DEADLINES,
        )  # fmt: skip
    try:
        wait_until(lambda: has_ended(process) or "\nReady: " in log.read_text(), START_SECONDS)
        assert process.poll() is None, log.read_text()
        yield
    finally:
        process.send_signal(signal.SIGINT)
        assert process.wait(60) == 0, log.read_text()
        assert not responds(f"http://127.0.0.1:{port}/health")
        killings = [line for line in log.read_text().splitlines() if "SIGKILL" in line]
        assert not killings, killings


def has_ended(process: subprocess.Popen[bytes]) -> bool:
    return process.poll() is not None
