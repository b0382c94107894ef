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
import sys
import time
from collections.abc import Awaitable, Callable, Iterable, Iterator
from contextlib import aclosing, suppress
from functools import lru_cache
from io import BytesIO, RawIOBase
from typing import Any, NamedTuple

from django.conf import settings

from common.http.exceptions import RETRY_AFTER_SECONDS, error_body
from common.http.streaming import HAS_EVENT_LOOP
from common.limits import media
from common.observability.metrics import STORAGE_FAILURES
from twitter_project.server import request_bodies
from twitter_project.server.thread_pool import ThreadPool

Scope = dict[str, Any]
Receive = Callable[[], Awaitable[dict[str, Any]]]
Send = Callable[[dict[str, Any]], Awaitable[None]]
Application = Callable[[dict[str, Any], Callable[..., Any]], Iterable[bytes]]
Headers = list[tuple[str, str]]

# This scope key holds our own server's fast path for sending a response (`http_protocol.py`).
SEND_WHOLE = "microblog.send_whole"

# A client that reads or sends nothing for this long is disconnected. A small body must arrive
# within this time.
STALLED_SECONDS = 30.0
# A thread reads the chunks of a streamed response for this long, or until it has this many bytes.
_READ_SECONDS = 0.01
_READ_BYTES = 256 * 1024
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

_CONSTANT_ENVIRON = {
    "SCRIPT_NAME": "",
    "wsgi.errors": sys.stderr,
    "wsgi.input_terminated": True,
    "wsgi.multiprocess": False,
    "wsgi.multithread": True,
    "wsgi.run_once": False,
    "wsgi.version": (1, 0),
    HAS_EVENT_LOOP: True,
}


class Response(NamedTuple):
    status: int
    headers: Headers
    content: Any  # a list of bytes, or Django's streaming response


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
        length = _content_length(scope)
        is_upload = length != 0 and _is_upload(scope)
        # A large body is read lazily, so a client that expects `100 Continue` does not send the
        # file if the view refuses the request.
        is_large = is_upload and (length is None or length > settings.MAX_BODY_BYTES)
        body = _Upload(receive) if is_large else await _read_body(scope["path"], length, receive)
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
        await _send_head(status, headers, send)
        if isinstance(content, list):
            await send({"type": "http.response.body", "body": b"".join(content)})
        elif content.is_async:
            await _send_until_disconnected(content, receive, send)
        else:
            await _send_chunks(content, pool, receive, send)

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
        return Response(int(status[:3]), headers, content)

    async def _refuse_upload(self, response: Response, receive: Receive, send: Send) -> None:
        """Responds at once, then reads and discards the rest of the body for some seconds.

        Closing a connection with unread bytes resets it, and the client may lose the response.
        """
        await _send_head(response.status, [*response.headers, ("Connection", "close")], send)
        await _send_chunk(b"".join(response.content), send)
        with suppress(TimeoutError):
            async with asyncio.timeout(_LINGER_SECONDS):
                while (await receive()).get("more_body"):
                    async with self._drop_lock:
                        await asyncio.sleep(_DROP_PAUSE_SECONDS)
        await send({"type": "http.response.body"})


def encode_headers(headers: Headers) -> list[tuple[bytes, bytes]]:
    # Values are stripped, because Django's Set-Cookie values begin with a space.
    return [(name.encode("latin-1"), value.strip().encode("latin-1")) for name, value in headers]


async def _send_head(status: int, headers: Headers, send: Send) -> None:
    encoded = encode_headers(headers)
    await send({"type": "http.response.start", "status": status, "headers": encoded})


async def _send_chunks(response: Any, pool: ThreadPool, receive: Receive, send: Send) -> None:
    chunks: Iterator[bytes] = iter(response)
    disconnect = asyncio.create_task(_wait_for_disconnect(receive))
    try:
        while chunk := await pool.run(_join_next, chunks):
            if disconnect.done():
                return
            await _send_chunk(chunk, send)
        await send({"type": "http.response.body"})
    finally:
        disconnect.cancel()
        await pool.run(response.close)


def _refuse_file() -> Response:
    body = json.dumps(error_body("unavailable", "too many files are being read: try again"))
    headers = [("Content-Type", "application/json"), ("Retry-After", str(RETRY_AFTER_SECONDS))]
    return Response(503, headers, [body.encode()])


def _is_upload(scope: Scope) -> bool:
    content_type = dict(scope["headers"]).get(b"content-type", b"").decode("latin-1")
    return request_bodies.is_upload(scope["method"], content_type, scope["path"])


def _join_next(chunks: Iterator[bytes]) -> bytes:
    """Returns the next few chunks as one, or empty bytes at the end."""
    batch: list[bytes] = []
    size, deadline = 0, time.monotonic() + _READ_SECONDS
    for chunk in chunks:
        batch.append(chunk)
        size += len(chunk)
        if size >= _READ_BYTES or (size and time.monotonic() > deadline):
            break
    return b"".join(batch)


async def _send_until_disconnected(response: Any, receive: Receive, send: Send) -> None:
    """Sends the chunks of an asynchronous stream, without a thread."""

    async def send_all() -> None:
        async with aclosing(response.streaming_content) as chunks:
            async for chunk in chunks:
                await _send_chunk(chunk, send)
        await send({"type": "http.response.body"})

    send_task = asyncio.create_task(send_all())
    disconnect_task = asyncio.create_task(_wait_for_disconnect(receive))
    try:
        await asyncio.wait({send_task, disconnect_task}, return_when=asyncio.FIRST_COMPLETED)
    finally:
        for task in (send_task, disconnect_task):
            task.cancel()
        await asyncio.gather(send_task, disconnect_task, return_exceptions=True)
        response.close()


async def _send_chunk(chunk: bytes, send: Send) -> None:
    async with asyncio.timeout(STALLED_SECONDS):
        await send({"type": "http.response.body", "body": chunk, "more_body": True})


async def _wait_for_disconnect(receive: Receive) -> None:
    while (await receive())["type"] != "http.disconnect":
        pass


def make_environ(scope: Scope, body: Any) -> dict[str, Any]:
    """Builds the WSGI environment as granian does.

    Repeated Cookie headers are joined. For any other repeated header, the last value wins.
    """
    server, client = scope.get("server") or ("", 0), scope.get("client") or ("", 0)
    environ: dict[str, Any] = {
        **_CONSTANT_ENVIRON,
        "REQUEST_METHOD": scope.get("method", "GET"),
        "PATH_INFO": scope["path"].encode().decode("latin-1"),
        "QUERY_STRING": scope["query_string"].decode("latin-1"),
        "SERVER_PROTOCOL": f"HTTP/{scope['http_version']}",
        "SERVER_NAME": server[0],
        "SERVER_PORT": str(server[1]),
        "REMOTE_ADDR": client[0],
        "wsgi.url_scheme": scope["scheme"].replace("ws", "http", 1),
        "wsgi.input": body,
    }
    for name, raw_value in scope["headers"]:
        key, value = _make_key(name), raw_value.decode("latin-1")
        environ[key] = f"{environ[key]};{value}" if name == b"cookie" and key in environ else value
    return environ


@lru_cache(maxsize=128)
def _make_key(header: bytes) -> str:
    key = header.decode("latin-1").upper().replace("-", "_")
    return key if header in (b"content-type", b"content-length") else f"HTTP_{key}"


async def _read_body(path: str, length: int | None, receive: Receive) -> Any:
    """Waits for the body without a thread, and returns it as a file.

    A body beyond the limit is truncated, because the application refuses it anyway.
    """
    if length == 0:
        return BytesIO()
    limit = request_bodies.max_body_bytes(path)
    bytes_to_read = limit + 1 if length is None else length if length <= limit else 1
    body = bytearray()
    try:
        async with asyncio.timeout(STALLED_SECONDS):
            while len(body) < bytes_to_read:
                message = await receive()
                if message["type"] == "http.disconnect":
                    return _BrokenBody()
                body += message.get("body", b"")
                if not message.get("more_body"):
                    break
    except TimeoutError:
        return _BrokenBody()
    return BytesIO(body)


class _BrokenBody(RawIOBase):
    """The body of a client that has stalled or disconnected.

    Reading it fails, so that a partial body is not mistaken for a complete body.
    """

    def readinto(self, buffer: Any) -> int:
        raise OSError("the body is incomplete")


def _content_length(scope: Scope) -> int | None:
    """Returns the body's length, or None if it is unknown."""
    headers = dict(scope["headers"])
    length = headers.get(b"content-length")
    if length is None:
        return None if b"transfer-encoding" in headers or scope["http_version"] == "2" else 0
    return int(length) if length.isdigit() else None


async def _receive(receive: Receive) -> dict[str, Any]:
    async with asyncio.timeout(STALLED_SECONDS):
        return await receive()


class _Upload(RawIOBase):
    """A large body that is still arriving. It ends early if the client disconnects."""

    def __init__(self, receive: Receive) -> None:
        self._unread_bytes = b""
        self._receive = receive
        self._loop = asyncio.get_running_loop()
        self.has_more = True

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        while not self._unread_bytes and self.has_more:
            message = asyncio.run_coroutine_threadsafe(_receive(self._receive), self._loop).result()
            self._unread_bytes = message.get("body", b"")
            self.has_more = message.get("more_body", False)
        size = min(len(buffer), len(self._unread_bytes))
        buffer[:size], self._unread_bytes = self._unread_bytes[:size], self._unread_bytes[size:]
        return size
