"""A minimal HTTP client that leaves the CPU to the server, and checks every response.

It supports only the parts of HTTP/1.1 that our servers use: keep-alive, Content-Length and chunked
encoding.
"""

import json
import re
import selectors
import socket
import statistics
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from math import inf
from typing import Any
from urllib.parse import urlsplit

from benchmarks.samples import CheckFailed

# This many connections keep a single-threaded server busy.
CONNECTION_COUNT = 8
_TIMEOUT_SECONDS = 10.0
_CONTENT_LENGTH_PATTERN = re.compile(rb"\r\ncontent-length: *(\d+)", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Response:
    status: int
    body: bytes


# A check receives a request's index and its response. It raises `CheckFailed` for a wrong response.
Check = Callable[[int, Response], None]


def request(
    method: str, path: str, *, headers: Mapping[str, str] | None = None, body: bytes = b""
) -> bytes:
    lines = [f"{method} {path} HTTP/1.1", "Host: 127.0.0.1"]
    lines += [f"{name}: {value}" for name, value in (headers or {}).items()]
    if body:
        lines += ["Content-Type: application/json", f"Content-Length: {len(body)}"]
    return "\r\n".join([*lines, "", ""]).encode() + body


def bearer(token: str) -> dict[str, str]:
    return {"Authorization": f"Bearer {token}"}


def post_request(token: str, content: str = "The first snow.") -> bytes:
    body = json.dumps({"content": content}).encode()
    return request("POST", "/tweet", headers=bearer(token), body=body)


class Connection:
    def __init__(self, base_url: str) -> None:
        url = urlsplit(base_url)
        self.socket = socket.create_connection((url.hostname, url.port), _TIMEOUT_SECONDS)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._received = b""

    def fetch(self, request: bytes) -> Response:
        self.send(request)
        while (response := self.receive()) is None:
            pass
        return response

    def fetch_json(self, request: bytes) -> Any:
        response = self.fetch(request)
        if response.status != 200:
            raise CheckFailed(f"status {response.status}: {response.body[:200]!r}")
        return json.loads(response.body)

    def send(self, request: bytes) -> None:
        self._received = b""
        self.socket.sendall(request)

    def receive(self) -> Response | None:
        """Waits for the next bytes. Returns None while the response is incomplete."""
        chunk = self.socket.recv(1 << 18)
        if not chunk:
            raise CheckFailed("the server closed the connection")
        self._received += chunk
        return _parse_response(self._received)

    def close(self) -> None:
        self.socket.close()


class Load:
    """Sends requests over several connections at once, one at a time on each."""

    def __init__(self, base_url: str, *, connections: int = CONNECTION_COUNT) -> None:
        self._connections = [Connection(base_url) for _ in range(connections)]

    def run(self, requests: Sequence[bytes], seconds: float, check: Check) -> int:
        """Sends requests for `seconds`, and returns the number of responses."""
        return self._run(requests, check, seconds=seconds)

    def send_each(self, requests: Sequence[bytes], check: Check) -> None:
        """Sends each request once. There must be at least one for each connection."""
        self._run(requests, check, limit=len(requests))

    def _run(
        self, requests: Sequence[bytes], check: Check, *, seconds: float = inf, limit: float = inf
    ) -> int:
        selector = selectors.DefaultSelector()
        in_flight: dict[Connection, int] = {}
        number = response_count = 0

        def send_next(connection: Connection) -> None:
            nonlocal number
            in_flight[connection] = number % len(requests)
            connection.send(requests[in_flight[connection]])
            number += 1

        started_at = now = time.perf_counter()
        for connection in self._connections:
            selector.register(connection.socket, selectors.EVENT_READ, connection)
            send_next(connection)
        while in_flight:
            ready = selector.select(_TIMEOUT_SECONDS)
            if not ready:
                raise CheckFailed(f"no answer within {_TIMEOUT_SECONDS:.0f} s")
            now = time.perf_counter()
            for key, _ in ready:
                connection = key.data
                response = connection.receive()
                if response is None:
                    continue
                response_count += 1
                check(in_flight.pop(connection), response)
                if now - started_at < seconds and number < limit:
                    send_next(connection)
        selector.close()
        return response_count

    def close(self) -> None:
        for connection in self._connections:
            connection.close()


def median_ms(connection: Connection, requests: Sequence[bytes], check: Check) -> float:
    """Sends the requests one at a time, and returns their median latency."""
    times = []
    for index, raw_request in enumerate(requests):
        started_at = time.perf_counter()
        response = connection.fetch(raw_request)
        times.append(time.perf_counter() - started_at)
        check(index, response)
    return statistics.median(times) * 1000


def expect_ok(index: int, response: Response) -> None:
    if response.status != 200:
        raise CheckFailed(f"request {index} was answered with {response.status}")


def expect_bodies(bodies: Sequence[bytes]) -> Check:
    """Returns a check that every response equals the expected body of its request."""

    def check(index: int, response: Response) -> None:
        if response.status != 200 or response.body != bodies[index]:
            raise CheckFailed(f"unexpected answer with status {response.status}")

    return check


def _parse_response(received: bytes) -> Response | None:
    end = received.find(b"\r\n\r\n")
    if end < 0:
        return None
    head, rest = received[:end], received[end + 4 :]
    length = _CONTENT_LENGTH_PATTERN.search(head)
    if length is None:
        if not rest.endswith(b"0\r\n\r\n"):
            return None
        return Response(int(head[9:12]), _join_chunks(rest))
    return Response(int(head[9:12]), rest) if len(rest) >= int(length[1]) else None


def _join_chunks(rest: bytes) -> bytes:
    body = b""
    while True:
        size_text, _, rest = rest.partition(b"\r\n")
        size = int(size_text, 16)
        if size == 0:
            return body
        body += rest[:size]
        rest = rest[size + 2 :]
