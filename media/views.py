"""Sends the files of images and videos."""

from functools import partial
from pathlib import PurePosixPath

from django.http import HttpRequest, HttpResponseBase
from drf_spectacular.utils import extend_schema
from rest_framework.permissions import AllowAny
from rest_framework.request import Request

from common.http.ranges import send_file
from common.http.views import APIView
from common.storage.stored_files import RangeStream
from media import selectors
from media.models import Media
from media.processing import CONTENT_TYPES

_HEADERS = {
    # Private, because a shared cache would go on serving the file after its name has ended.
    "Cache-Control": "private, max-age=86400, immutable",
    "Cross-Origin-Resource-Policy": "cross-origin",  # for feed readers and third-party apps
    "Access-Control-Allow-Origin": "*",  # for web apps' canvases; this view ignores cookies
    # A browser that opens a video's URL generates a player page, which needs `media-src`.
    "Content-Security-Policy": "default-src 'none'; media-src 'self'; frame-ancestors 'none'",
}


class FileView(APIView):
    authentication_classes = ()
    permission_classes = (AllowAny,)  # `permissions.load_file` decides
    throttle_classes = ()  # a page loads dozens of files; the limit per IP address still applies

    @extend_schema(exclude=True)
    def get(self, request: Request, file_name: str) -> HttpResponseBase:
        return send(request, *selectors.get_file(file_name))


def send(request: HttpRequest, media: Media, key: str) -> HttpResponseBase:
    """Streams one of the upload's files. The caller has checked the permission."""
    size = media.file_bytes if key == media.file_key else media.preview_bytes
    etag = f'"{media.id}-{size}"'  # a file never changes
    return send_file(
        request,
        partial(RangeStream, key),
        size=size,
        etag=etag,
        content_type=CONTENT_TYPES[PurePosixPath(key).suffix],
        headers=_HEADERS,
    )
