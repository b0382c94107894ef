"""Counts the statements that PostgreSQL runs for a site, in a proxy between the two.

PostgreSQL's own statistics lag and count transactions, and `pg_stat_statements` needs a restart of
the server.
"""

import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from socketserver import BaseRequestHandler, ThreadingTCPServer
from urllib.parse import urlsplit

from deploy.local.ports import LOOPBACK

# The server ends each statement with CommandComplete, EmptyQueryResponse or ErrorResponse.
_END_TYPES = b"CIE"
_HEAD_BYTES = 5  # a message's type, and its length without the type
_CHUNK_BYTES = 65536


class Counter(ThreadingTCPServer):
    """The proxy. Only connections to its `url` count."""

    daemon_threads = True
    request_queue_size = 64

    def __init__(self, database_url: str) -> None:
        super().__init__((LOOPBACK, 0), _Forwarder)
        url = urlsplit(database_url)
        self.target = (url.hostname, url.port or 5432)
        login, at_sign, _ = url.netloc.rpartition("@")
        self.url = url._replace(
            netloc=f"{login}{at_sign}{LOOPBACK}:{self.server_address[1]}",
            query="sslmode=disable&gssencmode=disable",  # the proxy must read the messages
        ).geturl()
        self.lock = threading.Lock()
        self.statement_count = 0
        self.connect_count = 0
        self.disconnect_count = 0


class _Forwarder(BaseRequestHandler):
    server: Counter

    def handle(self) -> None:
        with self.server.lock:
            self.server.connect_count += 1
        with suppress(OSError), socket.create_connection(self.server.target) as database:
            for side in (self.request, database):
                side.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            threading.Thread(target=self._forward_requests, args=[database], daemon=True).start()
            self._forward_responses(database)
        with self.server.lock:
            self.server.disconnect_count += 1

    def _forward_requests(self, database: socket.socket) -> None:
        with suppress(OSError):
            while chunk := self.request.recv(_CHUNK_BYTES):
                database.sendall(chunk)
        with suppress(OSError):
            database.shutdown(socket.SHUT_WR)

    def _forward_responses(self, database: socket.socket) -> None:
        unread = bytearray()
        while chunk := database.recv(_CHUNK_BYTES):
            unread += chunk
            while len(unread) >= max(
                size := 1 + int.from_bytes(unread[1:_HEAD_BYTES]), _HEAD_BYTES
            ):
                with self.server.lock:
                    self.server.statement_count += unread[0] in _END_TYPES
                del unread[:size]
            self.request.sendall(chunk)


@contextmanager
def counting(database_url: str) -> Iterator[Counter]:
    with Counter(database_url) as counter:
        threading.Thread(target=counter.serve_forever, daemon=True).start()
        try:
            yield counter
        finally:
            counter.shutdown()
