"""Every server accepts 32 kB of request line and headers, and refuses more with 431."""

import socket
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import httpx
import pytest

from tests.support.servers.serving import FAST_SIGNUP_ENV, start, use_wsgi

LIMIT = 32 * 1024
PLAIN = b"GET /health HTTP/1.1\r\nHost: localhost\r\n"
HANDSHAKE = (
    b"GET /live HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
    b"Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"
)

pytestmark = pytest.mark.slow


@pytest.fixture(
    scope="module",
    params=["serve", "serve on WSGI", "runserver", "run_live_server", "run_media_server"],
)
def port(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory, demo_data: Path
) -> Iterator[int]:
    folder, command = tmp_path_factory.mktemp("headers"), request.param.split()[0]
    options = ["--noreload"] if command == "runserver" else []
    environment = FAST_SIGNUP_ENV | use_wsgi(folder) if "WSGI" in request.param else FAST_SIGNUP_ENV
    with start(command, folder, *options, copy_of=demo_data, **environment) as server:
        yield int(server.address.rpartition(":")[2])


def pad(beginning: bytes, size: int) -> bytes:
    return (beginning + b"X-Padding: ").ljust(size - 4, b"a") + b"\r\n\r\n"


def ask(port: int, head: bytes, piece_bytes: int = 1_000_000) -> int:
    with socket.create_connection(("127.0.0.1", port), timeout=30) as client:
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        with suppress(ConnectionError):  # refused before all of it was sent
            for offset in range(0, len(head), piece_bytes):
                client.sendall(head[offset : offset + piece_bytes])
        return int(client.recv(100).split()[1])


@pytest.mark.parametrize("piece_bytes", [100, 1_000_000])
@pytest.mark.parametrize(
    ("beginning", "size", "status"),
    [(PLAIN, LIMIT, 200), (PLAIN, LIMIT + 1, 431), (PLAIN, 40_000, 431), (HANDSHAKE, 40_000, 431)],
    ids=["at the limit", "a byte more", "40 kB", "handshake"],
)
def test_headers_have_a_limit(
    port: int, beginning: bytes, size: int, status: int, piece_bytes: int
) -> None:
    assert ask(port, pad(beginning, size), piece_bytes) == status


@pytest.mark.parametrize(
    "head",
    [
        PLAIN + b"".join(b"X-%d: %b\r\n" % (number, b"a" * 1000) for number in range(40)) + b"\r\n",
        PLAIN.replace(b"/health", b"/health?" + b"a" * 40_000) + b"\r\n",
        PLAIN + b"X-Padding: " + b"a" * 40_000,
    ],
    ids=["many headers", "a long URL", "no end"],
)
def test_all_parts_of_the_head_count(port: int, head: bytes) -> None:
    assert ask(port, head) == 431


@pytest.mark.parametrize("size", [33_000, 40_000])
def test_each_request_of_a_connection_has_the_limit(port: int, size: int) -> None:
    with httpx.Client(base_url=f"http://127.0.0.1:{port}", timeout=30) as client:
        for _ in range(3):  # these make the server's buffer grow
            headers, body = {"X-Padding": "a" * 30_000}, {"refresh": "a" * 60_000}
            assert client.post("/users/refresh", headers=headers, json=body).status_code in (
                401,
                422,
            )
        assert client.get("/health", headers={"X-Padding": "a" * size}).status_code == 431
