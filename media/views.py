"""Sends the files of uploads."""

from functools import partial
from pathlib import Path, PurePosixPath

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.utils.http import content_disposition_header
from drf_spectacular.types import OpenApiTypes
from drf_spectacular.utils import OpenApiResponse, extend_schema
from rest_framework.permissions import AllowAny
from rest_framework.request import Request

from common import documents
from common.file_urls import ICON_URLS
from common.http.authentication import find_viewer_id
from common.http.devices import is_phone
from common.http.ranges import send_file
from common.http.schema import errors
from common.http.views import APIView
from common.ids import require_id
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
_DOCUMENT_HEADERS = {
    "Cache-Control": "no-store",
    "X-Content-Type-Options": "nosniff",
    # With the directive `sandbox`, Safari would show an empty page instead of a PDF.
    "Content-Security-Policy": "default-src 'none'; frame-ancestors 'none'",
}
_ICON_FOLDER = Path(__file__).with_name("icons")
_ANY_TYPE = "*/*"


class FileView(APIView):
    authentication_classes = ()
    permission_classes = (AllowAny,)  # `permissions.load_file` decides
    throttle_classes = ()  # a page loads dozens of files; the limit per IP address still applies

    @extend_schema(exclude=True)
    def get(self, request: Request, file_name: str) -> HttpResponseBase:
        if request.path in ICON_URLS.values():
            return send_icon(PurePosixPath(file_name).stem)
        return send(request, *selectors.get_file(file_name))


class DocumentView(APIView):
    @extend_schema(
        operation_id="download_document",
        summary="Download a document",
        description="Its owner and the readers of its tweet get the file as it was uploaded.",
        tags=["media"],
        responses={
            (200, _ANY_TYPE): OpenApiResponse(OpenApiTypes.BINARY, "The document."),
            (206, _ANY_TYPE): OpenApiResponse(
                OpenApiTypes.BINARY, "The `Range` that was asked for."
            ),
            **errors(401, 404, 503),
        },
    )
    def get(self, request: Request, media_id: str) -> HttpResponseBase:
        id, viewer_id = require_id(media_id, "file"), find_viewer_id(request) or 0
        document = selectors.get_document(id, viewer_id=viewer_id)
        return send(request, document, document.file_key)


def send_icon(kind: str) -> HttpResponse:
    content = (_ICON_FOLDER / f"{kind}.png").read_bytes()
    return HttpResponse(content, content_type="image/png", headers=_HEADERS)


def send(request: HttpRequest, media: Media, key: str) -> HttpResponseBase:
    """Streams one of the upload's files. The caller has checked the permission."""
    if media.kind == "file":
        return send_document(request, key=media.file_key, size=media.file_bytes, name=media.name)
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


def send_document(request: HttpRequest, *, key: str, size: int, name: str) -> HttpResponseBase:
    """Streams a document as a download. It does not query the database, so gateways can call it.

    Only a phone opens a PDF at once. The viewer of Chromium on a desktop would let the PDF send a
    POST to this site.
    """
    path = PurePosixPath(key)
    is_inline = path.suffix == ".pdf" and is_phone(request)
    disposition = content_disposition_header(not is_inline, name)
    return send_file(
        request,
        partial(RangeStream, key),
        size=size,
        etag=f'"{path.stem.partition("-")[0]}-{size}"',
        content_type=documents.CONTENT_TYPES[path.suffix],
        headers=_DOCUMENT_HEADERS | {"Content-Disposition": str(disposition)},
    )
