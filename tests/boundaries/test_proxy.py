"""A server behind HAProxy, with the configuration of `make stack` and Compose."""

import json
import socket
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import httpx
import pytest
from websocket import create_connection as connect

from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.local.probes import responds
from tests.support.commands import ROOT
from tests.support.plugins.programs import require_program
from tests.support.servers.serving import Server, start

LIMIT = 5
THREADS = 4  # of `serve`
ALICE = {"email": "alice@example.com", "password": "password"}
# Two orders, because the headers before two equal WSGI names decide which of them wins.
FORGERIES = [
    b"Content-Type: text/plain\r\nCookie: a=b\r\n%b: 6.6.6.%d\r\n",
    b"%b: 6.6.6.%d\r\nContent-Type: text/plain\r\nCookie: a=b\r\n",
]
NAMES = [b"X_Forwarded_For", b"X-Forwarded_For", b"X-Forwarded-For", b"Forwarded: for=1.1.1.1, for"]
_POST = b"POST %b HTTP/1.1\r\nHost: localhost\r\n%b\r\n\r\n%b"
_BODY = b" " * 65_535
STALLED_REQUESTS = {
    "plain": _POST % (b"/users/login", b"Content-Length: 65536", _BODY),
    "long headers": _POST
    % (b"/users/login", b"Content-Length: 65536\r\nX: " + b"x" * 32_000, _BODY),
    "chunked": _POST % (b"/admin/login/", b"Transfer-Encoding: chunked", b"ffff\r\n%b\r\n" % _BODY),
}


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory, demo_data: Path) -> Iterator[Server]:
    """Allows LIMIT reads per hour and address."""
    server = start(
        "serve",
        tmp_path_factory.mktemp("behind"),
        copy_of=demo_data,
        NUM_PROXIES="1",
        PROXY_HEADERS="forwarded",
        READ_RATE=f"{LIMIT}/hour",
    )
    server.wait_until_ready()
    yield server
    server.process.terminate()
    assert server.process.wait() == 0


@pytest.fixture
def proxy(server: Server) -> Iterator[int]:
    with proxy_to(server) as port:
        yield port


@contextmanager
def proxy_to(server: Server) -> Iterator[int]:
    """Runs HAProxy in front of the server. Yields its port."""
    behind = server.address.rpartition(":")[2]
    servers = {f"{name}_{copy}": behind for name in ("WEB", "WEB_MEDIA", "LIVE") for copy in (1, 2)}
    with run_haproxy("one", servers) as port:
        yield port


@contextmanager
def run_haproxy(layout: str, variables: dict[str, str]) -> Iterator[int]:
    port = ports.find_free()
    own = {"PORT": port, "LISTEN": f"127.0.0.1:{port}", "PROXY_ADMIN": ports.find_free()}
    files = [word for name in ("haproxy", layout) for word in ("-f", f"deploy/stack/{name}.cfg")]
    with ExitStack() as stack:
        process = subprocess.Popen(
            [require_program("haproxy"), "-db", *files],
            cwd=ROOT,
            env=variables | {name: str(value) for name, value in own.items()},
            stdin=subprocess.DEVNULL,
        )
        stack.callback(process.wait)
        stack.callback(process.kill)
        wait_until(lambda: responds(f"http://127.0.0.1:{port}/health"))
        yield port


def ask(port: int, headers: bytes) -> int:
    with socket.create_connection(("127.0.0.1", port), timeout=30) as client:
        client.sendall(b"GET /users/1 HTTP/1.0\r\nHost: localhost\r\n%b\r\n" % headers)
        return int(client.makefile("rb").readline().split()[1])


@pytest.mark.slow
def test_a_client_cannot_choose_its_address(proxy: int) -> None:
    statuses = [
        ask(proxy, forgery % (name, number))
        for number, name in enumerate(NAMES)
        for forgery in FORGERIES
    ]
    assert statuses == [404] * LIMIT + [429] * (len(statuses) - LIMIT)


@pytest.mark.slow
def test_no_header_makes_the_application_trust_another_address(server: Server) -> None:
    """Behind a proxy that passes all headers and sets `Forwarded`."""
    port = int(server.address.rpartition(":")[2])
    trusted = b"Forwarded: for=1.2.3.4\r\n"
    names = [name for name in NAMES if not name.startswith(b"Forwarded")]
    statuses = [
        ask(port, headers)
        for number, name in enumerate(names)
        for forgery in FORGERIES
        for headers in (trusted + forgery % (name, number), forgery % (name, number) + trusted)
    ]
    assert statuses == [404] * LIMIT + [429] * (len(statuses) - LIMIT)


@pytest.mark.slow
def test_a_server_without_its_database_stays_in_rotation(tmp_path: Path) -> None:
    """Else all servers would leave together, and the proxy would answer for them."""
    nothing = f"postgres://nobody@127.0.0.1:{ports.find_free()}/nowhere"
    server = start("serve", tmp_path, DATABASE_URL=nothing)
    with ExitStack() as stack:
        stack.callback(server.process.kill_all)
        server.wait_until_ready()
        port = stack.enter_context(proxy_to(server))

        ready = httpx.get(f"http://127.0.0.1:{port}/ready", timeout=30)
        page = httpx.get(
            f"http://127.0.0.1:{port}/explore", headers={"accept": "text/html"}, timeout=30
        )
        session = {"sessionid": "a" * 32}
        admin = httpx.get(f"http://127.0.0.1:{port}/admin/", cookies=session, timeout=30)

    assert (admin.status_code, admin.headers["Retry-After"]) == (503, "1")
    assert (ready.status_code, ready.json()["status"]) == (503, "down")
    assert page.status_code == 503
    assert "A part of the site is down" in page.text


@pytest.mark.slow
def test_a_certificate_turns_on_https_in_compose() -> None:
    files = [word for name in ("haproxy", "compose") for word in ("-f", f"deploy/stack/{name}.cfg")]

    def check(certificate: str) -> str:
        answer = subprocess.run(
            [require_program("haproxy"), "-c", "-V", *files],
            cwd=ROOT,
            env={"PROXY_ADMIN": "8404", "TLS_CERTIFICATE": certificate},
            capture_output=True,
            text=True,
            check=False,
        )
        return answer.stdout + answer.stderr

    assert "Configuration file is valid" in check("")
    assert "unable to stat SSL certificate from file '/certificate.pem'" in check("my.pem")


def test_haproxy_accepts_the_configuration_of_one_server(tmp_path: Path) -> None:
    parts = [(ROOT / f"deploy/stack/{name}.cfg").read_text() for name in ("haproxy", "one_server")]
    joined = "".join(parts).replace("/etc/haproxy/certificates/", f"{tmp_path}/")
    # Only a system-wide installation makes this user and this group.
    joined = joined.replace("user haproxy", "uid 99").replace("group haproxy", "gid 99")

    command = [require_program("haproxy"), "-c", "-f", "/dev/stdin"]
    subprocess.run(command, input=joined, text=True, env={"PROXY_ADMIN": "8404"}, check=True)


class Echo(BaseHTTPRequestHandler):
    """Answers with the headers that it got."""

    protocol_version = "HTTP/1.1"

    def do_GET(self) -> None:
        body = str(self.headers).lower().encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


@pytest.mark.slow
def test_the_proxy_in_kubernetes_passes_on_what_the_ingress_reports() -> None:
    with ThreadingHTTPServer(("127.0.0.1", 0), Echo) as behind:
        Thread(target=behind.serve_forever).start()
        address = f"127.0.0.1:{behind.server_port}"
        variables = {"WEB": address, "MEDIA": address, "LIVE": address}
        try:
            with run_haproxy("kubernetes", variables) as port:
                reported = {"X-Forwarded-For": "1.2.3.4", "X-Forwarded-Proto": "https"}
                forged = {"X_Forwarded_For": "6.6.6.6", "X-Forwarded_Proto": "http"}
                answer = httpx.get(f"http://127.0.0.1:{port}/", headers=reported | forged)
                health = httpx.get(f"http://127.0.0.1:{port}/proxy/health")
        finally:
            behind.shutdown()

    received = dict(line.split(": ") for line in answer.text.split("\n") if line)
    assert {name: value for name, value in received.items() if "forwarded" in name} == {
        "x-forwarded-for": "1.2.3.4",
        "x-forwarded-proto": "https",
    }
    assert answer.headers["Connection"] == "close"
    assert "Service ready" in health.text  # HAProxy's words


@pytest.mark.slow
def test_live_updates_pass_the_proxy(proxy: int) -> None:
    address = f"http://127.0.0.1:{proxy}"
    session = httpx.post(f"{address}/users/login", json=ALICE, timeout=30).json()
    protocols = ["live", f"token.{session['token']}"]
    with closing(connect(f"ws://127.0.0.1:{proxy}/live", subprotocols=protocols)) as socket:
        assert json.loads(socket.recv())["event"] == "subscribed"

        headers = {"Authorization": f"Bearer {session['token']}"}
        with httpx.stream("GET", f"{address}/live/events", headers=headers, timeout=30) as stream:
            lines = stream.iter_lines()
            assert [next(lines)[:4], next(lines)] == ["id: ", "event: subscribed"]
            httpx.post(f"{address}/tweet", json={"content": "hello"}, headers=headers, timeout=30)
            assert any(line == "event: tweet" for line in lines)
        assert json.loads(socket.recv())["event"] in ("tweet", "reset")


@pytest.mark.slow
@pytest.mark.parametrize("kind", STALLED_REQUESTS)
def test_clients_that_stall_occupy_no_thread(proxy: int, kind: str) -> None:
    """The proxy keeps as much of a body as the application takes."""
    with ExitStack() as stack:
        for _ in range(THREADS):
            client = socket.create_connection(("127.0.0.1", proxy), timeout=30)
            stack.enter_context(client).sendall(STALLED_REQUESTS[kind])

        unknown = {"refresh": "unknown"}
        statuses = [
            httpx.post(f"http://127.0.0.1:{proxy}/users/refresh", json=unknown).status_code
            for _ in range(3)
        ]
    assert statuses == [401, 401, 401]
