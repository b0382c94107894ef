"""Serves the ASGI application with uvicorn, also in the processes that granian starts.

granian's own server reads WebSocket messages of up to 64 MB, and each connection could fill as much
memory before the application sees a byte. uvicorn refuses an oversized message as soon as it has
read the frame's header.
"""

import asyncio
import socket
from collections.abc import Callable
from functools import partial
from types import FrameType
from typing import Any

import uvicorn
from django.conf import settings
from uvicorn.protocols.websockets.websockets_sansio_impl import WebSocketsSansIOProtocol
from websockets.protocol import State

from twitter_project.server.accepting import Acceptor
from twitter_project.server.http_protocol import Protocol

_BACKLOG = 1024
_PING_SECONDS = 15
# Streams have this long to end. `live.hub` tells them that the server is stopping.
_STOP_SECONDS = 10


class Server(uvicorn.Server):
    """Sleeps until a signal arrives. uvicorn's own server polls ten times a second."""

    _wake_up: Callable[[], object] | None = None

    async def startup(self, sockets: list[socket.socket] | None = None) -> None:
        await super().startup([])
        make_protocol = partial(Protocol, self.config, self.server_state, self.lifespan.state)
        self._acceptors = []
        for listener in sockets or ():
            listener.listen(_BACKLOG)
            self._acceptors.append(Acceptor(listener, make_protocol))

    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        for acceptor in self._acceptors:
            acceptor.close()
        await super().shutdown(sockets)

    async def main_loop(self) -> None:
        signalled = asyncio.Event()
        self._wake_up = partial(asyncio.get_running_loop().call_soon_threadsafe, signalled.set)
        if not self.should_exit:
            await signalled.wait()

    def handle_exit(self, sig: int, frame: FrameType | None) -> None:
        super().handle_exit(sig, frame)
        if self._wake_up:
            self._wake_up()


class _WebSocketProtocol(WebSocketsSansIOProtocol):
    def start_keepalive(self) -> None:
        """Pings only Mastodon's apps. Our own protocol has a keepalive event instead."""
        if self.scope["path"].startswith("/api/"):
            super().start_keepalive()

    async def send(self, message: Any) -> None:
        """Holds a message with `has_more` back until the next, which saves a system call."""
        if message.get("has_more") and self.conn.state is State.OPEN and not self.disconnected:
            self.conn.send_text(message["text"].encode())
        else:
            await super().send(message)


def serve(
    _worker: int, _name: str | None, load: Callable[[], Any], listeners: Any, *_others: object
) -> None:
    """Serves in a worker until SIGTERM. It is granian's `spawn_target`."""
    (specification, shared_socket), _ = listeners
    holder = shared_socket or specification.build()  # on Linux each worker has its own socket
    run(load(), [socket.socket(fileno=holder.get_fd())])


def run(application: Any, listeners: list[socket.socket]) -> None:
    Server(configure(application)).run(listeners)


def configure(application: Any) -> uvicorn.Config:
    return uvicorn.Config(
        application,
        access_log=False,
        http=Protocol,
        lifespan="off",
        log_config=None,
        log_level="error",
        loop="uvloop",
        proxy_headers=False,  # see `twitter_project.server.forwarded`
        server_header=False,
        timeout_graceful_shutdown=_STOP_SECONDS,
        ws=_WebSocketProtocol,
        ws_max_size=settings.MAX_BODY_BYTES,
        ws_per_message_deflate=False,
        ws_ping_interval=_PING_SECONDS,
        ws_ping_timeout=None,
    )
