"""Sends files, whole or by range (RFC 9110, section 14)."""

import re
from collections.abc import Callable
from typing import Any

from django.http import FileResponse, HttpRequest, HttpResponse, HttpResponseBase
from django.utils.cache import get_conditional_response

from common.errors import no_such

# A paused player stops reading, so a long response would occupy a thread. Players therefore
# get at most this many bytes, and request the next range later.
MAX_PLAYER_BYTES = 2 * 1024 * 1024
_BLOCK_BYTES = 64 * 1024
_RANGE_PATTERN = re.compile(r"bytes=([0-9]{0,18})-([0-9]{0,18})")


def send_file(
    request: HttpRequest,
    open_range: Callable[[range], Any],
    *,
    size: int,
    etag: str,
    content_type: str,
    headers: dict[str, str],
) -> HttpResponseBase:
    """Responds with the file, or with the requested range of it.

    `open_range` returns a stream of the range's bytes, or raises `FileNotFoundError`.
    """
    headers = headers | {"Accept-Ranges": "bytes", "ETag": etag}
    if conditional_response := get_conditional_response(request, etag=etag):
        return HttpResponse(status=conditional_response.status_code, headers=headers)

    requested_range = (
        _find_range(request, size) if request.headers.get("If-Range", etag) == etag else None
    )
    if requested_range is None:
        byte_range, status = range(size), 200
    elif requested_range:
        byte_range, status = requested_range, 206
        headers["Content-Range"] = f"bytes {byte_range[0]}-{byte_range[-1]}/{size}"
    else:
        return HttpResponse(status=416, headers={"Content-Range": f"bytes */{size}"})

    headers["Content-Length"] = str(len(byte_range))
    if request.method == "HEAD":
        return HttpResponse(status=status, content_type=content_type, headers=headers)
    try:
        content = open_range(byte_range)
    except FileNotFoundError:
        raise no_such("file") from None
    response = FileResponse(content, status=status, content_type=content_type, headers=headers)
    response.block_size = _BLOCK_BYTES
    return response


def _find_range(request: HttpRequest, size: int) -> range | None:
    """Returns the requested range, which is empty if it lies outside the file.

    Returns None unless the request has exactly one valid range.
    """
    match = _RANGE_PATTERN.fullmatch(request.headers.get("Range", ""))
    if match is None:
        return None
    first, last = match.groups()
    if not first:
        return range(max(size - int(last), 0), size) if last else None
    rest = range(int(first), size)
    if not last:
        is_player = request.headers.get("Sec-Fetch-Dest") in ("video", "audio")
        return rest[:MAX_PLAYER_BYTES] if is_player else rest
    return rest[: int(last) - int(first) + 1] if int(first) <= int(last) else None
