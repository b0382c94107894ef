"""How a connection to uvicorn reads requests and writes responses."""

import asyncio
import re
import socket
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from email.utils import parsedate_to_datetime
from typing import Any

import pytest
import uvicorn
import uvloop
from uvicorn.server import ServerState

from twitter_project.server import http_protocol
from twitter_project.server.threaded_wsgi import ThreadedWSGI

GET = b"GET / HTTP/1.1\r\nHost: localhost\r\n"
POST = b"POST / HTTP/1.1\r\nHost: localhost\r\n"
CHUNKED = POST + b"Transfer-Encoding: chunked\r\n\r\n"
LAST = GET + b"Connection: close\r\n\r\n"


def echo(environ: dict[str, Any], start: Any) -> list[bytes]:
    body = b"<%b>" % environ["wsgi.input"].read()
    client = environ.get("HTTP_X_FORWARDED_FOR", "unknown")
    headers = {"Content-Length": str(len(body)), "Client": client, "Path": environ["PATH_INFO"]}
    start("200 OK", list(headers.items()))
    return [body]


@asynccontextmanager
async def connect() -> AsyncIterator[tuple[asyncio.StreamReader, asyncio.StreamWriter]]:
    config = uvicorn.Config(
        ThreadedWSGI(echo, threads=1), log_config=None, proxy_headers=False, ws="websockets-sansio"
    )
    protocol = http_protocol.Protocol(config, ServerState(), {})
    of_server, of_client = socket.socketpair()
    await asyncio.get_running_loop().connect_accepted_socket(lambda: protocol, of_server)
    reader, writer = await asyncio.open_connection(sock=of_client)
    try:
        async with asyncio.timeout(20):
            yield reader, writer
    finally:
        writer.close()
        protocol.transport.close()


def exchange(requests: bytes) -> bytes:
    """Returns all that the server sends until it ends the connection."""

    async def talk() -> bytes:
        async with connect() as (reader, writer):
            writer.write(requests)
            return await reader.read()

    return uvloop.run(talk())


def statuses(responses: bytes) -> list[int]:
    return [int(status) for status in re.findall(rb"HTTP/1.1 (\d+)", responses)]


def test_pipelined_requests_get_their_responses_in_order() -> None:
    post = POST + b"Content-Length: 3\r\n\r\n"
    responses = exchange(post + b"one" + post + b"two" + LAST)
    assert re.findall(rb"\r\n\r\n<(\w*)>", responses) == [b"one", b"two", b""]


def test_each_response_has_the_date() -> None:
    begun = int(time.time())
    first, last = re.findall(r"(?i)\ndate: (.+)\r", exchange(GET + b"\r\n" + LAST).decode())
    assert begun <= parsedate_to_datetime(first).timestamp() <= time.time()
    assert begun <= parsedate_to_datetime(last).timestamp() <= time.time()


def test_the_response_to_head_has_no_body() -> None:
    responses = exchange(GET.replace(b"GET", b"HEAD") + b"\r\n" + LAST)
    assert statuses(responses) == [200, 200]
    assert responses.count(b"<>") == 1


def test_a_header_with_a_line_break_is_not_sent() -> None:
    assert b"Injected" not in exchange(GET.replace(b" / ", b" /%0D%0AInjected:1 ") + b"\r\n")


def test_http_1_0_needs_no_host() -> None:
    assert statuses(exchange(b"GET / HTTP/1.0\r\n\r\n")) == [200]


@pytest.mark.parametrize(
    "request_bytes",
    [
        b"GET / HTTP/1.1\r\n\r\n",
        GET + b"Host: localhost\r\n\r\n",
        GET.replace(b"GET", b"CONNECT") + b"\r\n",
        POST + b"Content-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
        CHUNKED + b"no size\r\n",
    ],
    ids=["no host", "two hosts", "tunnel", "two lengths", "broken chunk"],
)
def test_a_malformed_request_ends_the_connection(request_bytes: bytes) -> None:
    assert statuses(exchange(request_bytes + LAST)) == [400]


@pytest.mark.parametrize(
    ("headers", "status"),
    [(b"X: " + b"a" * 40_000, 431), (b"Connection: Upgrade\r\nUpgrade: websocket", 400)],
    ids=["oversized", "pipelined handshake"],
)
def test_a_refusal_follows_the_earlier_response(headers: bytes, status: int) -> None:
    assert statuses(exchange(GET + b"\r\n" + GET + headers + b"\r\n\r\n")) == [200, status]


def test_a_client_cannot_queue_any_number_of_requests() -> None:
    answered = [200] * (1 + http_protocol.MAX_PIPELINED)
    assert statuses(exchange((GET + b"\r\n") * 500)) == [*answered, 429]


def test_a_body_does_not_count_as_headers() -> None:
    post = POST + b"Content-Length: 60000\r\n\r\n" + b"a" * 60_000
    assert statuses(exchange(post + LAST)) == [200, 200]


def test_a_trailer_does_not_become_a_header() -> None:
    trailers = b"X-Forwarded-For: forged\r\nConnection: Upgrade\r\nUpgrade: h2c\r\n\r\n"
    responses = exchange(CHUNKED + b"2\r\nhi\r\n0\r\n" + trailers + LAST)
    assert statuses(responses) == [200, 200]
    assert b"forged" not in responses


def test_trailers_have_the_limit_of_headers() -> None:
    async def talk() -> bytes:
        async with connect() as (reader, writer):
            writer.write(POST + b"Transfer-Encoding: chunked\r\nExpect: 100-continue\r\n\r\n")
            await reader.readuntil(b"Continue\r\n\r\n")
            writer.write(b"0\r\nX: " + b"a" * 33_000)
            return await reader.readline()

    assert statuses(uvloop.run(talk())) == [431]


def test_a_request_that_offers_http_2_keeps_its_body() -> None:
    offer = b"Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AAMA\r\n"
    responses = exchange(POST + offer + b"Content-Length: 2\r\n\r\nhi" + LAST)
    assert statuses(responses) == [200, 200]
    assert b"<hi>" in responses


@pytest.mark.parametrize(
    ("sent", "expected"),
    [(b"", []), (GET, []), (GET + b"\r\n", [200]), (GET + b"\r\n" + GET, [200])],
    ids=["nothing", "half a head", "a request", "a request and half a head"],
)
def test_a_silent_client_is_disconnected(
    monkeypatch: pytest.MonkeyPatch, sent: bytes, expected: list[int]
) -> None:
    monkeypatch.setattr(http_protocol, "IDLE_TIMEOUT_SECONDS", 0.3)
    assert statuses(exchange(sent)) == expected


def test_a_running_request_outlasts_a_silent_client(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(http_protocol, "IDLE_TIMEOUT_SECONDS", 0.3)

    async def talk() -> bytes:
        async with connect() as (reader, writer):
            writer.write(POST + b"Content-Length: 2\r\n\r\n")
            async with connect() as (silent, _):
                await silent.read()
            writer.write(b"hi")
            return await reader.readline()

    assert statuses(uvloop.run(talk())) == [200]
