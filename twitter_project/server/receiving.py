"""Receives the body of a request from the event loop, for the WSGI application."""

import asyncio
import re
from io import BytesIO, RawIOBase
from typing import Any

from twitter_project.server import request_bodies
from twitter_project.server.interfaces import STALLED_SECONDS, Receive, Scope

# An empty file field has an empty name.
_FILE_PATTERN = re.compile(rb'filename\*?=(?!"")')
# These are the spellings of a URL-encoded form, of JSON and of a multipart form. They escape `=`
# and `"` in a value, or need a line break, so a text about passwords does not match.
_PASSWORD_PATTERNS = (
    re.compile(rb"(?:^|&)\w{0,20}password\d?=[^&]"),
    re.compile(rb'"\w{0,20}password\d?"(?:\s{0,8}:\s{0,8}"[^"]|\r\n)'),
)
# No browser escapes an ASCII letter, but a field's name could hide from these patterns that way.
_ESCAPED_LETTER_PATTERN = re.compile(rb"(?:%|\\u00)(?:6[1-9a-f]|7[0-9a])", re.IGNORECASE)


def has_file(body: bytes) -> bool:
    return _FILE_PATTERN.search(body) is not None


def has_password(body: bytes) -> bool:
    """Returns whether a body or a query has a password, which the view will probably hash.

    The field's name decides, so no route can be forgotten. A wrong result only picks another queue.
    """
    if _ESCAPED_LETTER_PATTERN.search(body):
        return True
    return b"password" in body and any(pattern.search(body) for pattern in _PASSWORD_PATTERNS)


def is_upload(scope: Scope) -> bool:
    content_type = dict(scope["headers"]).get(b"content-type", b"").decode("latin-1")
    return request_bodies.is_upload(scope["method"], content_type, scope["path"])


async def read_body(path: str, length: int | None, receive: Receive) -> Any:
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


def content_length(scope: Scope) -> int | None:
    """Returns the body's length, or None if it is unknown."""
    headers = dict(scope["headers"])
    length = headers.get(b"content-length")
    if length is None:
        return None if b"transfer-encoding" in headers or scope["http_version"] == "2" else 0
    return int(length) if length.isdigit() else None


async def _receive(receive: Receive) -> dict[str, Any]:
    async with asyncio.timeout(STALLED_SECONDS):
        return await receive()


class Upload(RawIOBase):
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
