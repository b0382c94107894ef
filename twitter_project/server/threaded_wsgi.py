"""Runs the WSGI application behind an ASGI server, each request in a thread of a pool.

Long-lived connections need an ASGI server, and HTTP is many times faster by WSGI than by Django's
ASGI handler. So a process that serves both hands its HTTP requests to the WSGI
application, which reads bodies and streams responses as on a WSGI server.

Uploads, stored files, passwords and probes each have their own queue and threads. So a hanging
storage or a crowd that logs in does not block other requests, and a supervisor does not take a busy
site for a dead one. Except for uploads, a slow client does not occupy a thread.
"""

import asyncio
import re
from contextlib import suppress
from functools import partial
from io import BytesIO
from typing import Any

from django.conf import settings

from common.limits import media
from twitter_project.server import back_soon, receiving, sending
from twitter_project.server.interfaces import Application, Receive, Response, Scope, Send
from twitter_project.server.request_limits import FILE_PREFIXES
from twitter_project.server.request_queue import Abandoned, Busy, Kind, RequestQueue
from twitter_project.server.wsgi_environ import make_environ

# This scope key holds our own server's fast path for sending a response (`http_protocol.py`).
SEND_WHOLE = "microblog.send_whole"

MAX_WAIT_SECONDS = 10.0
# Log-ins and uploads come in bursts, and apps do not repeat them. With their work, both stay below
# the two minutes that deploy/stack/haproxy.cfg allows for pages and uploads.
_MAX_PASSWORD_WAIT_SECONDS = 90.0
_MAX_UPLOAD_WAIT_SECONDS = 50.0
# Each of these threads may hold a connection to the database.
_FILE_THREADS = 4
_PASSWORD_THREADS = 3
_PROBE_THREADS = 2
_PROBE_PATHS = ("/health", "/ready")
_READ_METHODS = ("GET", "HEAD", "OPTIONS")
# The rest of a refused upload is read and discarded for this long. After each chunk, the upload
# sleeps under a shared lock, so that hundreds of them cannot starve the event loop.
_LINGER_SECONDS = 5.0
_DROP_PAUSE_SECONDS = 0.002


class ThreadedWSGI:
    def __init__(self, application: Application, threads: int) -> None:
        self._application = application
        short_queue = partial(RequestQueue, max_wait_seconds=MAX_WAIT_SECONDS)
        self._requests = short_queue("request", threads=threads)
        self._files = short_queue("file", threads=_FILE_THREADS)
        self._probes = {
            path: short_queue(path.lstrip("/"), threads=_PROBE_THREADS) for path in _PROBE_PATHS
        }
        self._passwords = RequestQueue(
            "password", threads=_PASSWORD_THREADS, max_wait_seconds=_MAX_PASSWORD_WAIT_SECONDS
        )
        self._uploads = RequestQueue(
            "upload", threads=media.MAX_ARRIVING_UPLOADS, max_wait_seconds=_MAX_UPLOAD_WAIT_SECONDS
        )
        self._file_paths = re.compile(settings.FILE_PATHS)
        self._drop_lock = asyncio.Lock()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        send_whole = scope.pop(SEND_WHOLE, None)  # removed to break a reference cycle
        length = receiving.content_length(scope)
        is_upload = length != 0 and receiving.is_upload(scope)
        if is_upload and (length is None or length > settings.MAX_BODY_BYTES):
            await self._serve_large_upload(scope, receive, send)
            return

        body = await receiving.read_body(scope["path"], length, receive)
        content = body.getvalue() if isinstance(body, BytesIO) else b""
        queue, kind = self._choose_queue(scope, content, is_upload=is_upload)
        try:
            response = await queue.run(partial(self._run, scope, body), kind, receive)
        except Abandoned:
            return
        except Busy:
            # A page cannot hold a file, and must not hold a password.
            response = back_soon.refuse(scope, content if queue is self._requests else b"")
        if not (
            send_whole
            and isinstance(response.content, list)
            and send_whole(response.status, response.headers, b"".join(response.content))
        ):
            await sending.send_response(response, queue.pool, receive, send)

    async def get_response(self, scope: Scope) -> Response:
        """Returns the response to a WebSocket's handshake."""
        try:
            return await self._requests.run(partial(self._run, scope, BytesIO()), Kind.READ, None)
        except Busy:
            return back_soon.refuse(scope)

    def _choose_queue(
        self, scope: Scope, content: bytes, *, is_upload: bool
    ) -> tuple[RequestQueue, Kind]:
        path = scope["path"]
        if scope["method"] not in _READ_METHODS:
            if is_upload and receiving.has_file(content):
                return self._uploads, Kind.WRITE
            if path.startswith("/ap/"):
                is_large = len(content) > settings.MAX_BODY_BYTES
                return self._requests, Kind.REPEATED if is_large else Kind.WRITE
            if receiving.has_password(content) or receiving.has_password(scope["query_string"]):
                return self._passwords, Kind.PASSWORD
            return self._requests, Kind.REPEATED if path == "/ticket" else Kind.WRITE
        if path in self._probes:
            return self._probes[path], Kind.READ
        if self._file_paths.search(path):
            return self._files, Kind.FILE
        return self._requests, Kind.FILE if path.startswith(FILE_PREFIXES) else Kind.READ

    def _run(self, scope: Scope, body: Any) -> Response:
        status_and_headers: list[Any] = []
        content = self._application(
            make_environ(scope, body),
            lambda status, headers: status_and_headers.extend((status, headers)),
        )
        status, headers = status_and_headers
        return Response(int(status[:3]), headers, sending.read_first_batch(content))

    async def _serve_large_upload(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Leaves the body unread until the view reads it, so a waiting upload needs no space.

        A client that expects `100 Continue` does not send the file if the view refuses the request.
        """
        body = receiving.Upload(receive)
        try:
            response = await self._uploads.run(partial(self._run, scope, body), Kind.WRITE, None)
        except Busy:
            response = back_soon.refuse(scope)
        if body.has_more:
            await self._refuse_upload(response, receive, send)
        else:
            await sending.send_response(response, self._uploads.pool, receive, send)

    async def _refuse_upload(self, response: Response, receive: Receive, send: Send) -> None:
        """Responds at once, then reads and discards the rest of the body for some seconds.

        Closing a connection with unread bytes resets it, and the client may lose the response.
        """
        await sending.send_head(response.status, [*response.headers, ("Connection", "close")], send)
        await sending.send_chunk(b"".join(response.content), send)
        with suppress(TimeoutError):
            async with asyncio.timeout(_LINGER_SECONDS):
                while (await receive()).get("more_body"):
                    async with self._drop_lock:
                        await asyncio.sleep(_DROP_PAUSE_SECONDS)
        await send({"type": "http.response.body"})
