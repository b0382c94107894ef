"""Serves an application that keeps connections open. granian starts and watches the process.

granian's own server reads WebSocket messages of up to 64 MB, and each connection could fill as much
memory before the application sees a byte. uvicorn refuses a message by its header.
"""

import asyncio
import socket
from collections.abc import Callable
from typing import Any

import h11
import uvicorn
from django.conf import settings
from uvicorn.protocols.http.h11_impl import H11Protocol
from uvicorn.protocols.websockets.websockets_sansio_impl import WebSocketsSansIOProtocol

_BACKLOG = 1024
_KEEP_ALIVE_SECONDS = 30
_PING_SECONDS = 15
_HEADER_SECONDS = 30  # in which a request's headers must end
# Within it streams end, which `live.hub` tells that the server stops.
_STOP_SECONDS = 10


class _Protocol(H11Protocol):
    """Without the deadline, clients that send nothing more would occupy all connections."""

    _deadline: asyncio.TimerHandle | None = None

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        super().connection_made(transport)
        self._deadline = self.loop.call_later(_HEADER_SECONDS, transport.close)

    def data_received(self, data: bytes) -> None:
        super().data_received(data)
        if self.conn.their_state is not h11.IDLE:
            if self._deadline is not None:
                self._deadline.cancel()
                self._deadline = None
        elif self._deadline is None:
            self._deadline = self.loop.call_later(_HEADER_SECONDS, self.transport.close)


class _WebSocketProtocol(WebSocketsSansIOProtocol):
    def start_keepalive(self) -> None:
        """Our own protocol has an event for this. Mastodon's apps need the WebSocket's pings."""
        if self.scope["path"].startswith("/api/"):
            super().start_keepalive()


def serve(
    _worker: int, _name: str | None, load: Callable[[], Any], listeners: Any, *_others: object
) -> None:
    """A `spawn_target` of granian: runs in a worker until SIGTERM."""
    (specification, shared), _ = listeners
    holder = shared or specification.build()  # on Linux each worker listens for itself
    run(load(), [socket.socket(fileno=holder.get_fd())])


def run(application: Any, listeners: list[socket.socket]) -> None:
    configuration = uvicorn.Config(
        application,
        access_log=False,
        backlog=_BACKLOG,
        h11_max_incomplete_event_size=settings.MAX_HEADER_BYTES,
        http=_Protocol,
        lifespan="off",
        log_config=None,
        log_level="error",
        proxy_headers=False,  # see `twitter_project.forwarded`
        server_header=False,
        timeout_graceful_shutdown=_STOP_SECONDS,
        timeout_keep_alive=_KEEP_ALIVE_SECONDS,
        ws=_WebSocketProtocol,
        ws_max_size=settings.MAX_BODY_BYTES,
        ws_per_message_deflate=False,
        ws_ping_interval=_PING_SECONDS,
        ws_ping_timeout=None,
    )
    uvicorn.Server(configuration).run(listeners)
