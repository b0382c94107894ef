"""Uploads and downloads for browsers, which have a session but no API access token."""

from typing import cast

from django.http import HttpResponse, JsonResponse
from django.utils.translation import gettext as _

from common.errors import Invalid
from common.http.multipart import takes_files
from media import operations as media
from web.forms.uploading import upload_file
from web.pages.decorators import signed_in
from web.visitors import Request


@takes_files
@signed_in
def upload(request: Request) -> HttpResponse:
    if "file" not in request.FILES:
        raise Invalid(_("choose a file"))
    form = request.POST
    uploaded = upload_file(
        request.FILES["file"],
        purpose=form.get("purpose", "tweet"),
        crop=form.get("crop") or None,
        idempotency_key=form.get("key"),
    )
    return JsonResponse({"media": uploaded})


@signed_in
def state(request: Request, media_id: int) -> HttpResponse:
    return JsonResponse(media.get_media(str(media_id)))


@signed_in
def document(request: Request, media_id: int, extension: str) -> HttpResponse:
    """The extension only tells people and phones what the link leads to."""
    return cast(HttpResponse, media.send_document(request, str(media_id)))
