"""Sends files, whole or by range (RFC 9110, section 14)."""

import re
from collections.abc import Callable
from typing import Any

from django.http import FileResponse, HttpRequest, HttpResponse, HttpResponseBase
from django.utils.cache import get_conditional_response

from common.errors import no_such

# A paused player stops reading and would occupy a thread. It asks again after a shorter range.
MAX_PLAYER_BYTES = 2 * 1024 * 1024
_BLOCK_BYTES = 64 * 1024
_RANGE = re.compile(r"bytes=([0-9]{0,18})-([0-9]{0,18})")


def send_file(
    request: HttpRequest,
    open_part: Callable[[range], Any],
    *,
    size: int,
    etag: str,
    content_type: str,
    headers: dict[str, str],
) -> HttpResponseBase:
    """`open_part` gives a stream of these bytes, or raises `FileNotFoundError`."""
    headers = headers | {"Accept-Ranges": "bytes", "ETag": etag}
    if conditional := get_conditional_response(request, etag=etag):
        return HttpResponse(status=conditional.status_code, headers=headers)

    asked = _find_range(request, size) if request.headers.get("If-Range", etag) == etag else None
    if asked is None:
        part, status = range(size), 200
    elif asked:
        part, status = asked, 206
        headers["Content-Range"] = f"bytes {part[0]}-{part[-1]}/{size}"
    else:
        return HttpResponse(status=416, headers={"Content-Range": f"bytes */{size}"})

    headers["Content-Length"] = str(len(part))
    if request.method == "HEAD":
        return HttpResponse(status=status, content_type=content_type, headers=headers)
    try:
        content = open_part(part)
    except FileNotFoundError:
        raise no_such("file") from None
    response = FileResponse(content, status=status, content_type=content_type, headers=headers)
    response.block_size = _BLOCK_BYTES
    return response


def _find_range(request: HttpRequest, size: int) -> range | None:
    """Empty if it lies outside the file. None unless the request has exactly one valid range."""
    match = _RANGE.fullmatch(request.headers.get("Range", ""))
    if match is None:
        return None
    first, last = match.groups()
    if not first:
        return range(max(size - int(last), 0), size) if last else None
    rest = range(int(first), size)
    if not last:
        is_player = request.headers.get("Sec-Fetch-Dest") == "video"
        return rest[:MAX_PLAYER_BYTES] if is_player else rest
    return rest[: int(last) - int(first) + 1] if int(first) <= int(last) else None
