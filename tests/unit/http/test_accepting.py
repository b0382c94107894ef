"""A crowd of new connections does not wait in the kernel's backlog."""

import asyncio
import socket
from contextlib import ExitStack, closing
from typing import Any

import uvloop

from twitter_project.server.accepting import Acceptor

CLIENT_COUNT = 100


def test_waiting_connections_are_accepted_within_a_few_turns_of_the_loop() -> None:
    transports: list[Any] = []

    class Protocol(asyncio.Protocol):
        def connection_made(self, transport: asyncio.BaseTransport) -> None:
            transports.append(transport)

    async def count_turns(listener: socket.socket) -> int:
        turns = 0
        with closing(Acceptor(listener, Protocol)):
            while len(transports) < CLIENT_COUNT and turns < CLIENT_COUNT:
                await asyncio.sleep(0)
                turns += 1
        for transport in transports:
            assert transport.get_extra_info("socket").getsockopt(
                socket.IPPROTO_TCP, socket.TCP_NODELAY
            )
            transport.close()
        return turns

    with socket.create_server(("127.0.0.1", 0)) as listener, ExitStack() as clients:
        for _ in range(CLIENT_COUNT):
            clients.enter_context(socket.create_connection(listener.getsockname()))

        assert uvloop.run(count_turns(listener)) < 10
