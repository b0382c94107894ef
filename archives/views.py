"""Sends an export to its owner. The URL has no id, so it can't refer to another user's export."""

from collections.abc import Sequence
from functools import partial

from django.http import HttpRequest, HttpResponseBase
from django.utils.http import content_disposition_header
from drf_spectacular.types import OpenApiTypes
from drf_spectacular.utils import OpenApiResponse, extend_schema
from rest_framework.request import Request

from archives import files, selectors
from archives.models import Kind
from archives.serializers import EXPORT_PATH, serialize_job
from common.errors import NotFound
from common.http.authentication import find_viewer_id
from common.http.ranges import send_file
from common.http.schema import errors
from common.http.views import APIView
from operations.declaring import Json

_ZIP_CONTENT_TYPE = "application/zip"


class ExportView(APIView):
    @extend_schema(
        operation_id="download_export",
        summary="Download my export",
        description=(
            "Downloads the export that was requested with `POST`. "
            "The ZIP is available from the end of the job until it expires."
        ),
        tags=["archives"],
        responses={
            (200, _ZIP_CONTENT_TYPE): OpenApiResponse(OpenApiTypes.BINARY, "The archive."),
            (206, _ZIP_CONTENT_TYPE): OpenApiResponse(
                OpenApiTypes.BINARY, "The `Range` that was asked for."
            ),
            **errors(401, 404, 503),
        },
    )
    def get(self, request: Request) -> HttpResponseBase:
        user_id = find_viewer_id(request) or 0
        page = selectors.list_jobs(user_id=user_id, kind=Kind.EXPORT, cursor=None, limit=1)
        return send(request, [serialize_job(job) for job in page.items])


def send(request: HttpRequest, own_jobs: Sequence[Json]) -> HttpResponseBase:
    """Sends the finished export. It does not query the database, so gateways can call it."""
    job = next((job for job in own_jobs if job["download"]), None)
    if job is None:
        # Only programs get this error.
        raise NotFound(
            f"no export is ready: POST your password to {EXPORT_PATH}, and wait for the job"
        )
    disposition = content_disposition_header(True, job["file_name"])
    return send_file(
        request,
        partial(files.ChunkReader, int(job["id"]), job["download"]["run"]),
        size=job["download"]["size"],
        etag=f'"{job["id"]}"',
        content_type=_ZIP_CONTENT_TYPE,
        headers={"Content-Disposition": str(disposition), "Cache-Control": "no-store"},
    )
