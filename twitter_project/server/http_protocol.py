"""Extends uvicorn's HTTP/1.1 protocol with size and time limits, and saves system calls."""

import asyncio
import time
from email.utils import formatdate
from functools import lru_cache
from typing import Any

import httptools
from django.conf import settings
from uvicorn.protocols.http.httptools_impl import (
    STATUS_LINE,
    HttpToolsProtocol,
    RequestResponseCycle,
)

from twitter_project.server.interfaces import Headers
from twitter_project.server.threaded_wsgi import SEND_WHOLE

# A connection may be idle for this long, and a request's headers may take as long again.
IDLE_TIMEOUT_SECONDS = 30.0
# The parser queues all requests that a client pipelines, at some kilobytes each.
MAX_PIPELINED = 100
# After a refusal, up to this many bytes are read and discarded. Closing a connection with unread
# bytes resets it, and the client could then lose the error response.
_MAX_DROPPED_BYTES = 1024 * 1024


class _Refused(Exception):
    def __init__(self, status: int) -> None:
        self.status = status


class Protocol(HttpToolsProtocol):
    _timer: asyncio.TimerHandle
    _waiting_since = 0.0
    _is_in_head = False
    _head_bytes = 0  # counts the request line and the complete headers
    _pending_bytes = 0  # received since the parser last yielded a request or a part of a body
    _refusal: int | None = None  # the HTTP status of the refusal
    # The request that is being served. uvicorn's `cycle` is the last request that has arrived.
    _running_cycle: RequestResponseCycle | None = None

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        super().connection_made(transport)
        self._waiting_since = self.loop.time()
        self._timer = self.loop.call_later(IDLE_TIMEOUT_SECONDS, self._close_if_overdue)

    def connection_lost(self, exc: Exception | None) -> None:
        self._timer.cancel()
        self.cycle = self._running_cycle or self.cycle  # uvicorn reports the loss only to `cycle`
        super().connection_lost(exc)

    def data_received(self, data: bytes | memoryview) -> None:
        self._pending_bytes += len(data)
        if self._refusal:
            if self._pending_bytes > _MAX_DROPPED_BYTES:
                self.transport.close()
            return
        try:
            while data:
                data = self._parse(data)
        except httptools.HttpParserError as error:
            cause = error.__context__
            self._refuse(cause.status if isinstance(cause, _Refused) else 400)
            return
        if self._pending_bytes > settings.MAX_HEADER_BYTES:
            self._refuse(431)

    def _parse(self, data: bytes | memoryview) -> bytes | memoryview:
        """Feeds the data to the parser. Returns the bytes that remain to be parsed."""
        try:
            self.parser.feed_data(data)
        except httptools.HttpParserUpgrade as upgrade:
            if self._should_upgrade():
                self._timer.cancel()
                self.handle_websocket_upgrade()
            else:
                return self._decline_upgrade() + data[upgrade.args[0] :]
        return b""

    def _decline_upgrade(self) -> bytes:
        """Starts a new parser, and returns the request's head without `Upgrade` to parse again.

        curl and Java offer HTTP/2 in this header. httptools mistakes the body for the new protocol.
        """
        version = self.parser.get_http_version().encode()
        lines = [b"%s %s HTTP/%s" % (self.parser.get_method(), self.url, version)]
        lines += [b"%s: %s" % header for header in self.headers if header[0] != b"upgrade"]
        self.parser = httptools.HttpRequestParser(self)
        return b"\r\n".join([*lines, b"", b""])

    def on_message_begin(self) -> None:
        super().on_message_begin()
        self._is_in_head, self._head_bytes = True, 0
        if self.cycle is not None:
            self._waiting_since = self.loop.time()

    def on_header(self, name: bytes, value: bytes) -> None:
        """Records a header. Drops trailers, which could be mistaken for proxy-checked headers."""
        if self._is_in_head:
            self._head_bytes += len(name) + len(value) + len(b": \r\n")
            super().on_header(name, value)

    def on_headers_complete(self) -> None:
        self._is_in_head, self._pending_bytes = False, 0
        self._check_head()
        self.server_state.default_headers = _make_date_header(int(time.time()))
        if not self.parser.should_upgrade() or self._should_upgrade():
            super().on_headers_complete()

    def _check_head(self) -> None:
        method = self.parser.get_method()
        line_bytes = len(method) + len(self.url) + len(b"  HTTP/1.1\r\n\r\n")
        if line_bytes + self._head_bytes > settings.MAX_HEADER_BYTES:
            raise _Refused(431)
        if len(self.pipeline) >= MAX_PIPELINED:
            raise _Refused(429)
        names = [name for name, _ in self.headers]
        hosts = names.count(b"host")
        if hosts > 1 or (not hosts and self.parser.get_http_version() != "1.0"):
            raise _Refused(400)
        if self.parser.should_upgrade():
            is_tunnel = b"upgrade" not in names  # CONNECT
            if is_tunnel or (self._running_cycle and self._should_upgrade()):
                raise _Refused(400)

    def on_body(self, body: bytes) -> None:
        self._pending_bytes = 0
        super().on_body(body)

    def on_message_complete(self) -> None:
        if not self.parser.should_upgrade():
            super().on_message_complete()

    def _start_asgi_task(self, cycle: RequestResponseCycle, app: Any) -> None:
        self._running_cycle = cycle
        cycle.scope[SEND_WHOLE] = self._send_whole  # type: ignore[literal-required]
        super()._start_asgi_task(cycle, app)

    def _send_whole(self, status: int, headers: Headers, body: bytes) -> bool:
        """Sends an ordinary response in one write. Returns False if uvicorn must send it."""
        cycle = self._running_cycle
        assert cycle is not None
        lines = list(map(": ".join, headers))
        if (
            not cycle.keep_alive
            or cycle.scope["method"] == "HEAD"
            or self.flow.write_paused
            or self.transport.is_closing()
            or f"Content-Length: {len(body)}" not in lines
            or "Connection: close" in lines
            or not "".join(lines).isprintable()
        ):
            return False
        [(_, date)] = cycle.default_headers
        head = "\r\n".join(lines).encode("latin-1")
        self.transport.write(
            b"%bDate: %b\r\n%b\r\n\r\n%b" % (STATUS_LINE[status], date, head, body)
        )
        cycle.response_started = cycle.response_complete = True
        self.on_response_complete()
        return True

    def on_response_complete(self) -> None:
        """Starts the next pipelined request, if there is one.

        Unlike uvicorn's method, it does not start a keep-alive timer, because `_timer` covers that.
        """
        self._running_cycle, self._waiting_since = None, self.loop.time()
        if self.transport.is_closing():
            return
        self.flow.resume_reading()
        if self.pipeline:
            self._start_asgi_task(*self.pipeline.pop())
        elif self._refusal:
            self._send_refusal(self._refusal)

    def _close_if_overdue(self) -> None:
        """Closes an idle connection, so that silent clients cannot occupy all connections."""
        idle_seconds = 0.0 if self._running_cycle else self.loop.time() - self._waiting_since
        if idle_seconds >= IDLE_TIMEOUT_SECONDS:
            self.transport.close()
        else:
            self._timer = self.loop.call_later(
                IDLE_TIMEOUT_SECONDS - idle_seconds, self._close_if_overdue
            )

    def _refuse(self, status: int) -> None:
        """Ends the connection with this status, after the responses to earlier requests."""
        self._refusal = status
        if self._running_cycle is None:
            self._send_refusal(status)
        elif self.cycle.more_body:  # disconnect, or the view waits for the rest of the body
            if not self._running_cycle.response_started:
                self._send_refusal(status)
            self._running_cycle.disconnected = True
            self.transport.close()

    def _send_refusal(self, status: int) -> None:
        headers = b"content-length: 0\r\nconnection: close\r\n\r\n"
        self.transport.write(STATUS_LINE[status] + headers)
        self.transport.write_eof()


@lru_cache(maxsize=1)
def _make_date_header(second: int) -> list[tuple[bytes, bytes]]:
    return [(b"date", formatdate(second, usegmt=True).encode())]
