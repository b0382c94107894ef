"""Uploads of scripts, which have a session and no token for the API."""

from django.http import HttpResponse, JsonResponse

from common.errors import Invalid
from media import operations as media
from web.pages import signed_in
from web.uploading import explain
from web.visitors import Request


@signed_in
def upload(request: Request) -> HttpResponse:
    if "file" not in request.FILES:
        raise Invalid("choose a file")
    said = request.POST
    try:
        answer = media.upload(
            file=request.FILES["file"],
            purpose=said.get("purpose", "tweet"),
            crop=said.get("crop") or None,
            idempotency_key=said.get("key"),
        )
    except Invalid as error:
        raise Invalid(explain(error)) from error
    return JsonResponse(answer)


@signed_in
def state(request: Request, media_id: int) -> HttpResponse:
    return JsonResponse(media.get_media(str(media_id)))
