"""Runs the WSGI application behind an ASGI server, each request in a thread of a pool.

Long-lived connections need an ASGI server, and HTTP is many times faster by WSGI than by Django's
ASGI handler. So a process that serves both hands its HTTP requests to the WSGI
application, which reads bodies and streams responses as on a WSGI server.

Uploads and downloads of stored files each have their own pool, so that a hanging storage does not
block other requests. Except for uploads, a slow client does not occupy a thread.
"""

import asyncio
import json
import re
from contextlib import suppress
from io import BytesIO
from typing import Any

from django.conf import settings

from common.http.exceptions import RETRY_AFTER_SECONDS, error_body
from common.limits import media
from common.observability.metrics import STORAGE_FAILURES
from twitter_project.server import receiving, sending
from twitter_project.server.interfaces import Application, Receive, Response, Scope, Send
from twitter_project.server.thread_pool import ThreadPool
from twitter_project.server.wsgi_environ import make_environ

# This scope key holds our own server's fast path for sending a response (`http_protocol.py`).
SEND_WHOLE = "microblog.send_whole"

# Two spare threads can still send a refusal while `MAX_ARRIVING_UPLOADS` uploads are in progress.
_UPLOAD_THREADS = media.MAX_ARRIVING_UPLOADS + 2
# Each of these threads may hold a connection to the database.
_FILE_THREADS = 4
# Further requests for files get 503 while this many wait for a thread or for the storage.
MAX_WAITING_FILES = 500
# The rest of a refused upload is read and discarded for this long. After each chunk, the upload
# sleeps under a shared lock, so that hundreds of them cannot starve the event loop.
_LINGER_SECONDS = 5.0
_DROP_PAUSE_SECONDS = 0.002


class ThreadedWSGI:
    def __init__(self, application: Application, threads: int) -> None:
        self._application = application
        self._pool = ThreadPool(threads, "request")
        self._upload_pool = ThreadPool(_UPLOAD_THREADS, "upload")
        self._file_pool = ThreadPool(_FILE_THREADS, "file")
        self._file_paths = re.compile(settings.FILE_PATHS)
        self._waiting_files = 0
        self._drop_lock = asyncio.Lock()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        send_whole = scope.pop(SEND_WHOLE, None)  # removed to break a reference cycle
        length = receiving.content_length(scope)
        is_upload = length != 0 and receiving.is_upload(scope)
        # A large body is read lazily, so a client that expects `100 Continue` does not send the
        # file if the view refuses the request.
        is_large = is_upload and (length is None or length > settings.MAX_BODY_BYTES)
        body = (
            receiving.Upload(receive)
            if is_large
            else await receiving.read_body(scope["path"], length, receive)
        )
        if scope["method"] == "GET" and self._file_paths.search(scope["path"]):
            pool = self._file_pool
            status, headers, content = await self._open_file(scope, body)
        else:
            pool = self._upload_pool if is_upload else self._pool
            status, headers, content = await pool.run(self._run, scope, body)
        if is_large and body.has_more:
            await self._refuse_upload(Response(status, headers, content), receive, send)
            return
        if (
            send_whole
            and isinstance(content, list)
            and send_whole(status, headers, b"".join(content))
        ):
            return
        await sending.send_head(status, headers, send)
        if isinstance(content, list):
            await send({"type": "http.response.body", "body": b"".join(content)})
        elif isinstance(content, sending.FileReader):
            await sending.send_file(content, pool, receive, send)
        else:
            await sending.send_until_disconnected(content, receive, send)

    async def get_response(self, scope: Scope) -> Response:
        """Returns the response to a request without a body, as soon as a thread is free."""
        return await self._pool.run(self._run, scope, BytesIO())

    async def _open_file(self, scope: Scope, body: Any) -> Response:
        if self._waiting_files >= MAX_WAITING_FILES:
            STORAGE_FAILURES.inc()
            return _refuse_file()
        self._waiting_files += 1
        try:
            return await self._file_pool.run(self._run, scope, body)
        finally:
            self._waiting_files -= 1

    def _run(self, scope: Scope, body: Any) -> Response:
        status_and_headers: list[Any] = []
        content = self._application(
            make_environ(scope, body),
            lambda status, headers: status_and_headers.extend((status, headers)),
        )
        status, headers = status_and_headers
        return Response(int(status[:3]), headers, sending.read_first_batch(content))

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


def _refuse_file() -> Response:
    body = json.dumps(error_body("unavailable", "too many files are being read: try again"))
    headers = [("Content-Type", "application/json"), ("Retry-After", str(RETRY_AFTER_SECONDS))]
    return Response(503, headers, [body.encode()])
