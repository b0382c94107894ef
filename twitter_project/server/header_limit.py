"""Limits a request's line and headers on granian's WSGI server.

granian refuses a head only if it is still incomplete at the limit. That bounds the memory, but
admits a larger head that has arrived in one piece.
"""

from collections.abc import Iterable
from wsgiref.types import StartResponse, WSGIApplication, WSGIEnvironment

from django.conf import settings

# The two spaces and the version of the request line, its line end, and the empty last line.
_FIXED_BYTES = len("  HTTP/1.1\r\n\r\n")
_EXTRA_BYTES_PER_HEADER = len(": \r\n") - len("HTTP_")
_OTHER_PARTS = ("REQUEST_METHOD", "PATH_INFO", "QUERY_STRING", "CONTENT_TYPE")


def limit_headers(application: WSGIApplication) -> WSGIApplication:
    def respond(environ: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
        if _count_bytes(environ) > settings.MAX_HEADER_BYTES:
            start_response("431 Request Header Fields Too Large", [("Connection", "close")])
            return [b""]
        return application(environ, start_response)

    return respond


def _count_bytes(environ: WSGIEnvironment) -> int:
    """Returns the size of the head, or slightly less, because the server has decoded it."""
    size = _FIXED_BYTES
    for name, value in environ.items():
        if name.startswith("HTTP_"):
            size += len(name) + len(value) + _EXTRA_BYTES_PER_HEADER
        elif name in _OTHER_PARTS:
            size += len(value)
    return size
