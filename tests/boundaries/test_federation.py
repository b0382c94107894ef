"""Real servers with and without federation. No request makes them contact another server."""

import json
import re
import socket
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import httpx
import pytest

from tests.boundaries.test_proxy import STALLED_REQUESTS, THREADS, run_haproxy
from tests.support.commands import run
from tests.support.features.federating import SITE_URL
from tests.support.servers import site_proxies
from tests.support.servers.peers import ACTIVITY_JSON, Peer, Person
from tests.support.servers.serving import EMBEDDED_BACKENDS_ENV, Server, start, use_wsgi
from tests.support.visitors.uploading import BEFORE_FILE, CONTENT_TYPE

pytestmark = pytest.mark.slow

OPEN = {"FEDERATION": "open", "SITE_URL": SITE_URL, "OUTGOING_ALLOW": "127.0.0.21/32"}
MAX_BYTES = 1024 * 1024


@pytest.fixture(scope="module", params=["asgi", "wsgi"])
def server(request, tmp_path_factory, empty_data: Path) -> Iterator[Server]:
    folder = tmp_path_factory.mktemp("federating")
    variables = OPEN | (use_wsgi(folder) if request.param == "wsgi" else {})
    with start("serve", folder, "--no-seed", copy_of=empty_data, **variables) as server:
        yield server


@pytest.fixture(scope="module")
def sender(peer_authority) -> Iterator[Person]:
    with Peer(peer_authority) as peer:
        yield Person(peer, "dora")


def post(address: str, sender: Person, size: int, *, is_chunked: bool = False) -> int:
    """Posts the `Delete` of an unknown actor. A 202 shows that the whole body fits its digest."""
    body = json.dumps(sender.activity("Delete", sender.uri)).encode().ljust(size)
    headers = sender.sign(f"{SITE_URL}/ap/inbox", body) | {"content-type": ACTIVITY_JSON}
    del headers["host"]
    content = iter([body]) if is_chunked else body
    return httpx.post(f"{address}/ap/inbox", content=content, headers=headers).status_code


@pytest.mark.parametrize("is_chunked", [False, True])
@pytest.mark.parametrize(
    ("size", "status"), [(200_000, 202), (MAX_BYTES, 202), (MAX_BYTES + 1, 413)]
)
def test_the_inbox_takes_1_mib(server, sender, size, status, is_chunked) -> None:
    assert post(server.address, sender, size, is_chunked=is_chunked) == status


def test_other_routes_keep_their_limit(server: Server) -> None:
    assert httpx.post(f"{server.address}/users/login", json="x" * 70_000).status_code == 413


def test_haproxy_holds_back_unfinished_activities(server: Server, sender: Person) -> None:
    head = b"POST /ap/inbox HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n" % MAX_BYTES
    other = sender.peer.host  # it speaks only TLS, so a request that is routed there fails
    backends = {"WEB": server.address.removeprefix("http://"), "MEDIA": other, "LIVE": other}
    with run_haproxy("kubernetes", backends | OPEN) as port, ExitStack() as stack:
        for _ in range(2 * THREADS):
            client = stack.enter_context(socket.create_connection(("127.0.0.1", port), timeout=30))
            client.sendall(head + b" " * (MAX_BYTES - 1))

        assert post(f"http://127.0.0.1:{port}", sender, MAX_BYTES) == 202


@pytest.mark.parametrize("name", ["caddy", "nginx", "haproxy"])
def test_the_proxies_of_one_server_pass_the_largest_activity(
    server, sender, tmp_path, name
) -> None:
    with getattr(site_proxies, name)(tmp_path, httpx.URL(server.address).port) as port:
        assert post(f"http://127.0.0.1:{port}", sender, MAX_BYTES) == 202


def test_an_upload_passes_haproxy_before_it_has_filled_the_larger_buffer(server: Server) -> None:
    """A slow line would take minutes for that, and get a 408."""
    address = server.address.removeprefix("http://")
    backends = dict.fromkeys(("WEB", "MEDIA", "LIVE"), address)
    head = (
        f"POST /media HTTP/1.1\r\nHost: localhost\r\nContent-Type: {CONTENT_TYPE}\r\n"
        "Content-Length: 9000000\r\n\r\n"
    )
    with (
        run_haproxy("kubernetes", backends | OPEN) as port,
        socket.create_connection(("127.0.0.1", port), timeout=20) as client,
    ):
        client.sendall(head.encode() + BEFORE_FILE + bytes(120_000))

        assert client.makefile("rb").readline().split()[1] == b"401"


def test_haproxy_holds_back_unfinished_forms_for_the_media_server(server: Server) -> None:
    address = server.address.removeprefix("http://")
    backends = dict.fromkeys(("WEB", "MEDIA", "LIVE"), address)
    with run_haproxy("kubernetes", backends | OPEN) as port, ExitStack() as stack:
        for request in 2 * [*STALLED_REQUESTS.values()]:
            client = stack.enter_context(socket.create_connection(("127.0.0.1", port), timeout=30))
            client.sendall(re.sub(rb"^POST \S+", b"POST /media", request))

        assert httpx.post(f"http://127.0.0.1:{port}/media", json={}).status_code == 401


def test_a_server_that_lost_the_variable_does_not_start(server: Server) -> None:
    environment = EMBEDDED_BACKENDS_ENV | {"DATA_DIR": str(server.data)}

    result = run(
        "manage.py", "run_grpc_server", "tweets", "--listen=127.0.0.1:0", environment=environment
    )

    assert (result.returncode, "FEDERATION cannot be off" in result.stderr) == (1, True)


@pytest.mark.parametrize(
    "variables", [{}, OPEN | {"FEDERATION": "listed", "MEMBERS_ONLY": "on"}], ids=["off", "members"]
)
def test_other_sites_have_no_routes_for_servers(tmp_path, empty_data, sender, variables) -> None:
    with start("serve", tmp_path, "--no-seed", copy_of=empty_data, **variables) as server:
        assert httpx.get(f"{server.address}/ap/site").status_code == 404
        assert httpx.get(f"{server.address}/.well-known/webfinger").status_code == 404
        assert post(server.address, sender, 1000) == 404
        assert post(server.address, sender, 70_000) == 413
        has_queue = 'queue="federation"' in httpx.get(f"{server.monitor}/metrics").text
    assert has_queue == ("FEDERATION" in variables)
