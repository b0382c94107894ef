"""A site on one server behind Caddy, nginx and HAProxy."""

import gzip
import json
import re
import socket
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, closing, contextmanager
from http.server import ThreadingHTTPServer
from pathlib import Path
from threading import Event, Thread

import httpx
import pytest
from websocket import create_connection as connect

from common.limits import media as limits
from deploy.local import ports
from deploy.local.conditions import wait_until
from tests.boundaries.test_proxy import STALLED_REQUESTS, THREADS, Echo
from tests.boundaries.test_uploads import register, upload
from tests.support.commands import ROOT
from tests.support.servers import site_proxies
from tests.support.servers.serving import FAST_SIGNUP_ENV, Server, start
from tests.support.visitors.app_session import run_app_session
from tests.support.visitors.uploading import BEFORE_FILE, CONTENT_TYPE, noise
from twitter_project.installing.system_files import render_caddyfile

pytestmark = pytest.mark.slow

Proxy = Callable[[Path, int], AbstractContextManager[int]]
BROWSER = {"Accept": "text/html,application/xhtml+xml,*/*;q=0.8"}
BROKEN_FILE = "/media/files/private.jpg"  # the server of `run_echo` breaks off its response
LONG = pytest.mark.long


@pytest.fixture(
    scope="module",
    params=[
        "caddy",
        *(pytest.param(name, marks=LONG) for name in ("new_caddy", "nginx", "haproxy")),
    ],
)
def proxy(request: pytest.FixtureRequest) -> Proxy:
    return getattr(site_proxies, request.param)


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    folder = tmp_path_factory.mktemp("site")
    server = start(
        "serve", folder, "--no-seed", NUM_PROXIES="1", PROXY_HEADERS="forwarded", **FAST_SIGNUP_ENV
    )
    with server:
        yield server


@pytest.fixture
def address(proxy: Proxy, server: Server, tmp_path: Path) -> Iterator[str]:
    with proxy(tmp_path, httpx.URL(server.address).port) as port:
        yield f"http://127.0.0.1:{port}"


def send(stack: ExitStack, address: str, request: bytes) -> None:
    """Leaves the connection open."""
    client = socket.create_connection(("127.0.0.1", httpx.URL(address).port), timeout=30)
    stack.enter_context(client).sendall(request)


@contextmanager
def run_echo(proxy: Proxy, folder: Path) -> Iterator[tuple[str, Event]]:
    """The proxy before a server that echoes headers. The event is set when a POST reaches it."""
    has_post = Event()

    class Handler(Echo):
        def do_POST(self) -> None:
            has_post.set()

        def do_GET(self) -> None:
            if self.path.startswith(BROKEN_FILE):
                self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 900\r\n\r\nthe start")
                self.close_connection = True
            else:
                super().do_GET()

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as behind:
        Thread(target=behind.serve_forever, args=[0.01]).start()
        try:
            with proxy(folder, behind.server_port) as port:
                yield f"http://127.0.0.1:{port}", has_post
        finally:
            behind.shutdown()


@pytest.fixture
def echo(proxy: Proxy, tmp_path: Path) -> Iterator[tuple[str, Event]]:
    with run_echo(proxy, tmp_path) as running:
        yield running


def test_a_client_cannot_choose_its_address(echo: tuple[str, Event]) -> None:
    names = ("X-Forwarded-For", "X_Forwarded_For", "X-Forwarded_For", "Forwarded")

    received = httpx.get(echo[0], headers=dict.fromkeys(names, "for=6.6.6.6")).text

    assert "\nforwarded: for=127.0.0.1;proto=http\n" in received
    assert "6.6.6.6" not in received


@LONG
@pytest.mark.parametrize("proxy", ["nginx", "haproxy"], indirect=True)
def test_an_unfinished_body_does_not_reach_the_site(echo: tuple[str, Event]) -> None:
    """These two also stand before WSGI servers, whose threads would wait for it."""
    address, has_post = echo
    with ExitStack() as stack:
        for request in STALLED_REQUESTS.values():
            send(stack, address, request)

        assert [httpx.get(address).status_code for _ in range(3)] == [200] * 3
        assert not has_post.is_set()


def test_browsers_get_a_page_and_programs_json_during_a_restart(
    proxy: Proxy, tmp_path: Path
) -> None:
    with proxy(tmp_path, ports.find_free()) as port:
        page = httpx.post(f"http://127.0.0.1:{port}/login", headers=BROWSER, timeout=30)
        call = httpx.post(f"http://127.0.0.1:{port}/tweet", json={"content": "Hi"}, timeout=30)

    for response in (page, call):
        assert (response.status_code, response.headers["Retry-After"]) == (503, "1")
    assert page.headers["Content-Type"].startswith("text/html")
    assert "<h1>Back soon</h1>" in page.text
    assert call.headers["Content-Type"] == "application/json"
    assert call.json()["error"]["code"] == "unavailable"


def test_a_broken_download_leaves_neither_its_url_nor_its_visitor_in_the_log(
    proxy: Proxy, tmp_path: Path, capfd: pytest.CaptureFixture[str]
) -> None:
    visitor = "127.0.0.77"
    transport = httpx.HTTPTransport(local_address=visitor)
    with run_echo(proxy, tmp_path) as (address, _), httpx.Client(transport=transport) as client:
        with pytest.raises(httpx.TransportError):
            client.get(f"{address}{BROKEN_FILE}?access_token=hush")
        client.get(address)  # the proxy has now logged the first request

    assert not re.findall(f"{BROKEN_FILE}|hush|{visitor}", capfd.readouterr().err)


@pytest.mark.parametrize("kind", STALLED_REQUESTS)
def test_clients_that_stall_occupy_no_thread(address: str, kind: str) -> None:
    with ExitStack() as stack:
        for _ in range(THREADS):
            send(stack, address, STALLED_REQUESTS[kind])

        responses = [
            httpx.post(f"{address}/users/refresh", json={"refresh": "x"}) for _ in range(3)
        ]

    assert [response.status_code for response in responses] == [401] * 3


@LONG
def test_slow_uploads_are_limited_and_take_no_thread_of_others(address: str) -> None:
    dora, each = register(address), limits.MAX_ARRIVING_PER_PERSON
    with ExitStack() as stack:

        def is_refused_beside_more_uploads() -> bool:
            """Her upload may take a place before one of these, so each try begins new ones."""
            begin_uploads(dora)
            return upload(address, dora, bytes(200_000)).status_code == 429

        def begin_uploads(person: dict[str, str]) -> None:
            headers = {"Host": "localhost", "Content-Type": CONTENT_TYPE, **person}
            lines = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
            head = f"POST /media HTTP/1.1\r\n{lines}Content-Length: 9000000\r\n\r\n".encode()
            for _ in range(each):
                send(stack, address, head + BEFORE_FILE + noise())

        for _ in range(limits.MAX_ARRIVING_UPLOADS // each - 2):
            begin_uploads(register(address))
        wait_until(is_refused_beside_more_uploads, 30)
        posted = httpx.post(f"{address}/tweet", json={"content": "Hi"}, headers=dora, timeout=30)

    assert posted.status_code == 200
    wait_until(lambda: upload(address, dora, noise()).status_code == 200, 30)


@LONG
def test_uploads_their_refusals_and_files_pass(address: str, server: Server) -> None:
    url = upload(address, register(address), noise(1200)).json()["media"]["url"]

    assert httpx.get(address + url).content == httpx.get(server.address + url).content
    assert upload(address, {}, bytes(20 * limits.MEGABYTE)).status_code == 401


@LONG
def test_live_updates_pass(address: str) -> None:
    dora = register(address)
    url = f"{address.replace('http', 'ws')}/live"
    with closing(connect(url, header=dora, origin=address, timeout=30)) as websocket:
        assert json.loads(websocket.recv())["event"] == "subscribed"

    with httpx.stream("GET", f"{address}/live/events", headers=dora, timeout=10) as stream:
        lines = stream.iter_lines()
        assert [next(lines)[:4], next(lines)] == ["id: ", "event: subscribed"]


@LONG
def test_a_phone_app_logs_in_posts_and_streams(address: str) -> None:
    run_app_session(address)


@LONG
def test_pages_are_compressed(address: str) -> None:
    page = httpx.get(f"{address}/login", headers=BROWSER | {"Accept-Encoding": "gzip"}, timeout=30)

    assert (page.status_code, page.headers["Content-Encoding"]) == (200, "gzip")


@pytest.mark.parametrize("program", ["caddy", pytest.param("new-caddy", marks=LONG)])
def test_caddy_sends_hashed_scripts_itself_and_leaves_the_rest_to_the_site(
    tmp_path: Path, program: str
) -> None:
    root, port, hashed = tmp_path / "a root", ports.find_free(), "static/web.0123456789ab"
    for name in (f"{hashed}/app.js", f"{hashed}/rules.json", "static/web/app.js", "secret.js"):
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text("text")
    (root / hashed / "app.js.gz").write_bytes(gzip.compress(b"text"))
    no_site = f"127.0.0.1:{ports.find_free()}"
    caddyfile = render_caddyfile([f"http://:{port}"], no_site, restart="", root=root)

    with (
        site_proxies.run_caddy(
            tmp_path, caddyfile, port, https_port=ports.find_free(), program=program
        ),
        httpx.Client(base_url=f"http://127.0.0.1:{port}") as client,
    ):
        script = client.get(f"/{hashed}/app.js", headers={"Accept-Encoding": "gzip"})
        others = [f"{hashed}/lost.js", f"{hashed}/rules.json", "static/web/app.js", "secret.js"]
        others.append(f"{hashed}/%2e%2e/%2e%2e/secret.js")
        statuses = {client.get(f"/{path}").status_code for path in others}

    assert (script.text, script.headers["Content-Encoding"]) == ("text", "gzip")
    assert script.headers["Content-Type"].startswith("text/javascript")
    assert script.headers["Cache-Control"] == "max-age=31536000, public, immutable"
    assert statuses == {503}


def test_haproxy_never_takes_the_only_server_out_of_rotation() -> None:
    text = (ROOT / "deploy/stack/one_server.cfg").read_text()

    assert set(re.findall(r"(?m)^ +server .* (\S+)$", text)) == {"no-check"}
