"""`serve --workers N` with PostgreSQL and Redis alone."""

import json
import os
import re
import signal
import socket
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager, suppress
from pathlib import Path
from typing import Any

import httpx
import psutil
import psycopg2
import pytest
import websocket

from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.local.probes import responds
from tests.boundaries.test_serving import ids, sign_in
from tests.support.servers.own_postgres import postgres_url, run_postgres
from tests.support.servers.redis_server import run_redis
from tests.support.servers.serving import FAST_SIGNUP_ENV, Server, start

pytestmark = pytest.mark.slow

_SESSIONS_SQL = """
SELECT client_port FROM pg_stat_activity
WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()
"""


@pytest.fixture(scope="module")
def variables(tmp_path_factory: pytest.TempPathFactory) -> Iterator[dict[str, str]]:
    """The variables of a site with the demo data."""
    folder = tmp_path_factory.mktemp("site")
    with run_postgres() as postgres_port, run_redis(folder) as redis_port:
        variables = FAST_SIGNUP_ENV | {
            "DATABASE_URL": postgres_url(postgres_port),
            "REDIS_URL": f"redis://127.0.0.1:{redis_port}/0",
            "DATA_DIR": str(folder / "var"),
            "MONITOR_LISTEN": f"127.0.0.1:{ports.find_free()}",
        }
        with start("serve", folder, "--migrate", "--seed", "--workers=2", **variables):
            pass
        yield variables


@contextmanager
def serve(folder: Path, *options: str, **variables: str) -> Iterator[Server]:
    with start("serve", folder, "--workers=2", "--threads=8", *options, **variables) as server:
        server.process.wait_until(lambda: server.process.find_in_log("(Serving on)"))
        yield server


@pytest.fixture
def site(tmp_path: Path, variables: dict[str, str]) -> Iterator[Server]:
    with serve(tmp_path, **variables) as server:
        yield server
    assert not server.process.find_in_log("(Traceback)")


@pytest.fixture
def database(variables: dict[str, str]) -> Iterator[Any]:
    with closing(psycopg2.connect(variables["DATABASE_URL"])) as connection:
        connection.autocommit = True
        yield connection.cursor()


def find_pid(server: Server, number: int) -> int:
    return int(str(server.process.find_in_log(rf"(?s).*worker {number} has the pid (\d+)")))


def find_worker(server: Server, number: int) -> psutil.Process:
    return psutil.Process(find_pid(server, number))


def list_peer_ports(worker: psutil.Process) -> set[int]:
    return {connection.raddr.port for connection in worker.net_connections() if connection.raddr}


@contextmanager
def connect_to(server: Server, number: int, name: str) -> Iterator[httpx.Client]:
    """Yields a client whose one connection leads to this worker."""
    while True:
        with sign_in(server, name) as client:
            stream = client.get("/health").extensions["network_stream"]
            if stream.get_extra_info("client_addr")[1] in list_peer_ports(
                find_worker(server, number)
            ):
                yield client
                return


def post(client: httpx.Client, content: str) -> str:
    return client.post("/tweet", json={"content": content}).json()["tweet"]["id"]


def read_status(server: Server) -> str:
    return httpx.get(f"{server.address}/ready").json()["status"]


def has_ended(process: psutil.Process) -> bool:
    with suppress(psutil.NoSuchProcess):
        return process.status() == psutil.STATUS_ZOMBIE
    return True


def test_open_connections_are_spread_over_the_workers(site: Server) -> None:
    address = "127.0.0.1", httpx.URL(site.address).port
    with ExitStack() as stack:
        clients = [stack.enter_context(socket.create_connection(address)) for _ in range(200)]
        for client in clients:
            client.sendall(b"GET /health HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n")
            assert client.recv(4096).startswith(b"HTTP/1.1 200")

        client_ports = {client.getsockname()[1] for client in clients}
        counts = [len(client_ports & list_peer_ports(find_worker(site, n))) for n in (1, 2)]

    assert sum(counts) == 200
    assert min(counts) >= 60  # chance gives fewer once in 150 million runs


def test_only_the_first_worker_runs_background_threads(site: Server) -> None:
    wait_until(lambda: find_worker(site, 1).num_threads() > 40)
    assert find_worker(site, 2).num_threads() < 20
    assert psutil.Process(site.process.pid).num_threads() == 1


def test_a_write_in_the_second_worker_wakes_the_background_work(
    site: Server, database: Any
) -> None:
    database.execute("LISTEN outbox")
    with connect_to(site, 2, "alice") as alice, connect_to(site, 2, "bob") as bob:
        bob.get("/feed")  # builds the timeline, so that only the background work can add to it
        tweet_id = post(alice, "an okapi crossing")

        wait_until(lambda: database.connection.poll() or database.connection.notifies)
        wait_until(lambda: tweet_id in ids(bob.get("/feed").json()["tweets"]))
        wait_until(lambda: tweet_id in ids(bob.get("/search?q=okapi").json()["results"]))


def test_each_worker_sends_live_updates(site: Server) -> None:
    with sign_in(site, "alice") as alice, sign_in(site, "bob") as bob, ExitStack() as stack:
        clients = {}
        while len(clients) < 2:
            client = websocket.create_connection(
                f"{site.address.replace('http', 'ws')}/live",
                header={"Authorization": bob.headers["Authorization"]},
                timeout=30,
            )
            stack.callback(client.close)
            assert json.loads(client.recv())["event"] == "subscribed"
            is_first = client.sock.getsockname()[1] in list_peer_ports(find_worker(site, 1))
            if clients.setdefault(is_first, client) is not client:
                client.close()

        tweet_id = post(alice, "to all workers")

        for client in clients.values():
            while tweet_id not in client.recv():
                pass


def test_another_worker_continues_a_search(site: Server) -> None:
    with connect_to(site, 1, "alice") as first, connect_to(site, 2, "alice") as second:
        tweet_ids = {post(first, f"tapir {number}") for number in range(4)}
        wait_until(lambda: len(first.get("/search?q=tapir").json()["results"]) == 4)

        found_ids, cursor = [], {}
        for client in (first, first, second, first):
            page = client.get("/search", params={"q": "tapir", "limit": 1, **cursor}).json()
            found_ids += ids(page["results"])
            cursor = {"cursor": page["next"]}

    assert set(found_ids) == tweet_ids


def test_the_metrics_count_the_requests_of_all_workers(site: Server) -> None:
    for number in (1, 2):
        with connect_to(site, number, "bob") as bob:
            bob.get("/feed")

    pattern = r'http_request_seconds_count\{method="GET",route="/?feed",status="200"\} 2\.0'
    wait_until(lambda: re.search(pattern, httpx.get(f"{site.monitor}/metrics").text))
    assert "microblog_outbox_pending" in httpx.get(f"{site.monitor}/metrics").text


@pytest.mark.parametrize(("killed", "survivor"), [(1, 2), (2, 1)])
def test_a_killed_worker_is_replaced_and_no_post_is_lost(
    site: Server, killed: int, survivor: int
) -> None:
    word, victim = f"gnu{killed}", find_worker(site, killed)
    with connect_to(site, killed, "alice") as doomed, connect_to(site, survivor, "alice") as alice:
        tweet_ids = [post(doomed, f"{word} before {number}") for number in range(5)]
        victim.kill()
        tweet_ids += [post(alice, f"{word} after {number}") for number in range(5)]

        wait_until(lambda: find_pid(site, killed) != victim.pid)
        wait_until(lambda: len(alice.get(f"/search?q={word}").json()["results"]) == 10)
        wait_until(lambda: alice.get("/ready").json()["status"] == "ok")

    with connect_to(site, killed, "bob") as bob:
        wait_until(lambda: ids(bob.get("/feed").json()["tweets"])[:10] == tweet_ids[::-1])


def test_a_worker_that_gets_sigterm_does_not_stop_the_site(site: Server) -> None:
    worker = find_worker(site, 2)
    with connect_to(site, 1, "alice") as alice:
        worker.terminate()

        wait_until(lambda: find_pid(site, 2) != worker.pid)
        wait_until(lambda: alice.get("/ready").json()["status"] == "ok")


def test_a_worker_that_keeps_failing_is_reported_and_replaced_ever_later(site: Server) -> None:
    monitor_address = "127.0.0.1", httpx.URL(site.monitor).port
    worker = find_worker(site, 1)
    with site.process.paused():
        worker.kill()
        wait_until(lambda: has_ended(worker) and not ports.accepts_connections(monitor_address[1]))
        other_program = socket.create_server(monitor_address)

    with other_program:
        pattern = r"(?s)(?:.*?replacing it){2}.*?replacing it in ([\d.]+) s"
        third_pause = site.process.wait_until(lambda: site.process.find_in_log(pattern))
        assert float(third_pause) >= 1
        assert read_status(site) == "degraded"

    wait_until(lambda: read_status(site) == "ok")


def test_the_site_does_not_start_without_all_workers(
    tmp_path: Path, variables: dict[str, str]
) -> None:
    with socket.create_server(("127.0.0.1", 0)) as other_program:
        taken = {"MONITOR_LISTEN": str(other_program.getsockname()[1])}
        server = start("serve", tmp_path, "--workers=2", **variables | taken)

        assert server.process.wait() == 1

    assert server.process.find_in_log("(MONITOR_LISTEN: can't listen)")
    assert not server.process.find_in_log("(Serving on|Traceback)")
    assert not responds(f"{server.address}/health")


def test_the_workers_of_a_larger_server_are_not_started_on_one_core(
    tmp_path: Path, variables: dict[str, str]
) -> None:
    environment = variables | {"WEB_WORKERS": "4", "PYTHON_CPU_COUNT": "1"}
    with start("serve", tmp_path, **environment) as server:
        assert psutil.Process(server.process.pid).children() == []

    assert server.process.find_in_log("(WEB_WORKERS is 4, but with 1 core and .* starts only 1)")


def test_no_worker_outlives_a_killed_parent(site: Server) -> None:
    workers = [find_worker(site, number) for number in (1, 2)]

    site.process.kill()

    wait_until(lambda: all(map(has_ended, workers)))


def test_systemd_is_told_when_all_listen_and_sigterm_drains_all(
    tmp_path: Path, variables: dict[str, str]
) -> None:
    name = f"microblog-test-{os.getpid()}"
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
        systemd.bind(f"\0{name}")
        systemd.settimeout(60)
        with (
            serve(tmp_path, "--drain=3", NOTIFY_SOCKET=f"@{name}", **variables) as server,
            connect_to(server, 1, "alice") as first,
            connect_to(server, 2, "alice") as second,
        ):
            assert systemd.recv(100) == b"READY=1"
            workers = [find_worker(server, number) for number in (1, 2)]
            os.kill(server.process.pid, signal.SIGHUP)

            server.process.terminate()

            wait_until(lambda: first.get("/ready").json()["status"] == "stopping")
            wait_until(lambda: second.get("/ready").json()["status"] == "stopping")
            assert server.process.wait() == 0
    assert all(map(has_ended, workers))
    assert not server.process.find_in_log("(Traceback|ERROR)")


def test_after_a_burst_the_workers_keep_7_and_5_connections(site: Server, database: Any) -> None:
    def count_connections() -> Counter[int]:
        database.execute(_SESSIONS_SQL)
        session_ports = {port for (port,) in database.fetchall()}
        return Counter(
            number
            for number in (1, 2)
            for connection in find_worker(site, number).net_connections()
            if connection.laddr.port in session_ports
        )

    with sign_in(site, "carol") as carol, ThreadPoolExecutor(30) as threads:
        assert len(set(threads.map(lambda number: post(carol, f"{number}"), range(200)))) == 200

    wait_until(lambda: Counter({1: 1, 2: 1}) <= count_connections() <= Counter({1: 7, 2: 5}))
