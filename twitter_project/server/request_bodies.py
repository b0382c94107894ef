"""Reads the whole body of a request, up to a limit, before its view runs.

granian starts a request when its headers have arrived. The thread that reads the body then waits
for the client without a deadline, and nothing can interrupt it: granian ends a request only when no
thread reads from it. Clients that send headers and no body could occupy all threads. So one thread
never waits for a body: it serves other requests, such as `/health`, and refuses further bodies
with 503 until one of the awaited bodies has arrived.

A large upload is read later by its view, which knows the sender (`common.http.multipart`).
"""

from collections.abc import Mapping
from threading import Event, Semaphore
from typing import Any

from django.conf import settings
from django.http import HttpRequest, UnreadablePostError

from common.http import multipart, transfers, waiting
from common.storage import storage_threads

_MAX_LENGTH_DIGITS = 15
# How long a request waits for a slot in `_readers`. A body that has arrived is read within
# microseconds.
_WAIT_SECONDS = 0.25

# This is set when that wait times out, and cleared when a read finishes. Meanwhile further bodies
# are refused at once, since each would occupy the free thread for the time of its wait.
_is_stalled = Event()
_readers = Semaphore(1_000_000)  # no limit in practice, for servers with a thread per request


def leave_one_free(threads: int, *, for_files_too: bool) -> None:
    """Limits the threads that may wait for request bodies to all but one, and at least one.

    `for_files_too` means that uploads and downloads run on the same threads. They may then use half
    of them.
    """
    global _readers
    _readers = Semaphore(max(threads - 1, 1))
    waiting.share_threads(threads // 2, _readers)
    waiting.PROVIDER_SLOTS.leave_one_free(threads)
    if for_files_too:
        transfers.share_threads(max(threads // 2, 1), _readers)
        storage_threads.leave_one_free(threads)


class Refused(Exception):
    """The body is refused. The exception has the status, code and message for the response."""

    def __init__(self, status: int, code: str, message: str) -> None:
        super().__init__(message)
        self.status = status
        self.code = code


def max_body_bytes(path: str) -> int:
    """Returns the limit of a body without files."""
    is_inbox = settings.FEDERATES and path.startswith("/ap/")
    return settings.MAX_ACTIVITY_BYTES if is_inbox else settings.MAX_BODY_BYTES


def is_upload(method: str, content_type: str, path: str) -> bool:
    # Mastodon's apps change profile images by PATCH.
    may_have_files = method == "POST" or (method in ("PATCH", "PUT") and path.startswith("/api/"))
    if not may_have_files or content_type.partition(";")[0].strip().lower() != multipart.MULTIPART:
        return False
    return bool(multipart.find_max_bytes(path))


def expect_unknown_length(environ: dict[str, Any]) -> None:
    """Lets Django read a chunked body, which has no Content-Length, up to a limit.

    Without this, Django treats such a body as empty. granian's stream ends with the body; on
    servers that don't promise this (`wsgi.input_terminated`), `read` refuses a chunked body.
    """
    if _lacks_length(environ) and environ.get("wsgi.input_terminated"):
        environ[multipart.LENGTH_IS_UNKNOWN] = True
        limit = multipart.MAX_BYTES if _has_files(environ) else max_body_bytes(environ["PATH_INFO"])
        environ["CONTENT_LENGTH"] = str(limit + 1)


def read(request: HttpRequest) -> None:
    """Reads the body, which Django keeps as `request.body`. Raises `Refused`."""
    headers = request.META
    length = _length(headers)
    if length == 0:
        return
    if _is_compressed(headers):
        raise Refused(415, "unsupported_media_type", "the request's body must not be compressed")
    if _has_files(headers):
        headers[multipart.IS_UPLOAD] = True
        if multipart.is_large(headers):
            return
    is_unknown = headers.get(multipart.LENGTH_IS_UNKNOWN, False)
    limit = max_body_bytes(headers["PATH_INFO"])
    if length > limit and not is_unknown:
        raise _too_large()
    body = _read(request)
    if is_unknown:
        if len(body) > limit:
            raise _too_large()
        headers["CONTENT_LENGTH"] = str(len(body))
    elif len(body) < length:
        raise Refused(400, "bad_request", "the request's body is incomplete")


def _has_files(headers: Mapping[str, Any]) -> bool:
    return is_upload(
        headers["REQUEST_METHOD"], headers.get("CONTENT_TYPE", ""), headers["PATH_INFO"]
    )


def _length(headers: Mapping[str, Any]) -> int:
    length: str = headers.get("CONTENT_LENGTH") or ""
    if length:
        if not (length.isascii() and length.isdigit() and len(length) <= _MAX_LENGTH_DIGITS):
            raise Refused(400, "bad_request", "the request's Content-Length is not a number")
        return int(length)
    if _lacks_length(headers):
        raise Refused(411, "bad_request", "the request's body needs a Content-Length")
    return 0


def _lacks_length(headers: Mapping[str, Any]) -> bool:
    if headers.get("CONTENT_LENGTH"):
        return False
    return "HTTP_TRANSFER_ENCODING" in headers or headers.get("SERVER_PROTOCOL") == "HTTP/2"


def _is_compressed(headers: Mapping[str, Any]) -> bool:
    return (
        headers.get("HTTP_CONTENT_ENCODING", "").lower() not in ("", "identity")
        or headers.get("HTTP_TRANSFER_ENCODING", "chunked").lower() != "chunked"
    )


def _too_large() -> Refused:
    return Refused(413, "too_large", "the request's body is too large")


def _read(request: HttpRequest) -> bytes:
    if not _readers.acquire(timeout=0 if _is_stalled.is_set() else _WAIT_SECONDS):
        _is_stalled.set()
        raise Refused(503, "unavailable", "too many requests arrive slowly: try again")
    try:
        return request.body
    except UnreadablePostError:
        raise Refused(400, "bad_request", "the request's body can't be read") from None
    finally:
        _readers.release()
        _is_stalled.clear()
