"""A client of the server that asks for much and reads nothing."""

import json
import socket
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import httpx
import pytest
import websocket

from deploy.local.conditions import wait_until
from tests.support.factories import RegistrationFactory
from tests.support.metrics import Metrics
from tests.support.servers.serving import Server, start

MESSAGES = 2000
_SMALL_BUFFER = (socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)


@pytest.fixture
def server(tmp_path: Path) -> Iterator[Server]:
    server = start("serve", tmp_path, RATE_LIMITS="false")
    with server:
        yield server


def register(server: Server) -> dict[str, str]:
    """The header that authenticates someone for whom no event of the demo data is."""
    session = httpx.post(f"{server.address}/users/register", json=RegistrationFactory(), timeout=30)
    return {"Authorization": f"Bearer {session.json()['token']}"}


def connect(server: Server, headers: dict[str, str]) -> websocket.WebSocket:
    client = websocket.WebSocket(sockopt=[_SMALL_BUFFER])
    client.connect(
        f"{server.address.replace('http', 'ws')}/live",
        header=headers,
        timeout=30,
    )
    return client


@pytest.mark.long
@pytest.mark.slow
def test_the_server_keeps_little_for_a_slow_reader_and_lets_it_resume(server: Server) -> None:
    headers = register(server)
    client = connect(server, headers)
    long_names = [f"tag:{'t' * 60}{number}" for number in range(95)]
    client.send(json.dumps({"subscribe": long_names}))  # each answer has them
    last = json.loads(client.recv())
    for number in range(MESSAGES):
        added, removed = f"tag:a{number % 2}", f"tag:a{(number + 1) % 2}"
        client.send(json.dumps({"subscribe": [added], "unsubscribe": [removed]}))

    wait_until(
        lambda: Metrics(server.monitor)("microblog_live_ended_total", code="4408") == 1, 60.0
    )

    received = 0
    with suppress(ConnectionResetError):  # instead of a close frame, if the server read less
        while (frame := client.recv_frame()).opcode == websocket.ABNF.OPCODE_TEXT:
            last = json.loads(frame.data)
            received += 1
    assert received < MESSAGES - 500  # the others were never written to the network
    headers["Last-Event-ID"] = last["id"]
    with httpx.stream(
        "GET", f"{server.address}/live/events", headers=headers, timeout=30
    ) as stream:
        events = (line[7:] for line in stream.iter_lines() if line.startswith("event: "))
        while (event := next(events)) != "subscribed":  # it missed others
            assert event != "reset"
