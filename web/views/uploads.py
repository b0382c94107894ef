"""Uploads of scripts, which have a session and no token for the API."""

from django.http import HttpResponse, JsonResponse

from common.errors import Invalid
from common.http.multipart import takes_files
from media import operations as media
from web.pages import signed_in
from web.uploading import upload_file
from web.visitors import Request


@takes_files
@signed_in
def upload(request: Request) -> HttpResponse:
    if "file" not in request.FILES:
        raise Invalid("choose a file")
    said = request.POST
    uploaded = upload_file(
        request.FILES["file"],
        purpose=said.get("purpose", "tweet"),
        crop=said.get("crop") or None,
        idempotency_key=said.get("key"),
    )
    return JsonResponse({"media": uploaded})


@signed_in
def state(request: Request, media_id: int) -> HttpResponse:
    return JsonResponse(media.get_media(str(media_id)))
