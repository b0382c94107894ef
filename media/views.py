"""Sends files, whole or by range (RFC 9110, section 14)."""

import re
from pathlib import PurePosixPath

from django.http import FileResponse, HttpRequest, HttpResponse, HttpResponseBase
from django.utils.cache import get_conditional_response
from drf_spectacular.utils import extend_schema
from rest_framework.permissions import AllowAny

from common.errors import no_such
from common.http.views import PlainView
from media import files, selectors
from media.models import Media
from media.processing import CONTENT_TYPES

# A paused player stops reading and would occupy a thread. It asks again after a shorter range.
MAX_PLAYER_BYTES = 2 * 1024 * 1024
_BLOCK_BYTES = 64 * 1024

_HEADERS = {
    "Accept-Ranges": "bytes",
    # A shared cache would go on answering after the name has changed.
    "Cache-Control": "private, max-age=86400, immutable",
    "Cross-Origin-Resource-Policy": "cross-origin",  # for feed readers and apps of others
    # A browser plays a video's address in a page that it makes itself.
    "Content-Security-Policy": "default-src 'none'; media-src 'self'; frame-ancestors 'none'",
}
_RANGE = re.compile(r"bytes=([0-9]{0,18})-([0-9]{0,18})")


class FileView(PlainView):
    authentication_classes = ()
    permission_classes = (AllowAny,)  # `permissions.load_file` decides
    throttle_classes = ()  # a page shows dozens; the rate of the address still applies

    @extend_schema(exclude=True)
    def get(self, request: HttpRequest, file_name: str) -> HttpResponseBase:
        return send(request, *selectors.get_file(file_name))


def send(request: HttpRequest, media: Media, key: str) -> HttpResponseBase:
    """Streams one of the picture's files. The caller has checked the permission."""
    size = media.file_bytes if key == media.file_key else media.preview_bytes
    etag = f'"{media.id}-{size}"'  # a file never changes
    headers = _HEADERS | {"ETag": etag}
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

    content_type = CONTENT_TYPES[PurePosixPath(key).suffix]
    headers["Content-Length"] = str(len(part))
    if request.method == "HEAD":
        return HttpResponse(status=status, content_type=content_type, headers=headers)
    try:
        content = files.Part(key, part)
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
