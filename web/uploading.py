"""The files of forms become uploads. A form that is shown again names them by their ids."""

from hashlib import sha256
from typing import Any

from django.http import QueryDict

from common import media_limits, uploads
from common.errors import Invalid, NotFound, ServiceError, Unauthenticated
from hydration.shapes import Json
from media import operations as media
from web.visitors import Request

_PLACES = range(1, media_limits.MAX_PER_TWEET + 1)  # of the file fields


def upload_file(file: Any, **options: Any) -> Json:
    """Takes one of `request.FILES` and the options of `media.upload`. Errors name no field."""
    try:
        with uploads.stored(file) as key:
            uploaded: Json = media.upload(file=key, **options)["media"]
    except Invalid as error:
        if "file" not in error.fields:
            raise
        raise Invalid(f"the file {error.fields['file'][0]}") from error
    return uploaded


def list_attached(said: QueryDict) -> list[Json]:
    """The `id` and the typed `alt` of each upload that a composer names, in its order."""
    pairs = zip(said.getlist("media_id"), said.getlist("media_alt"), strict=False)
    removed = said.getlist("media_removed")
    attached = [{"id": id, "alt": _clean(alt)} for id, alt in pairs if id not in removed]
    if len(attached) > media_limits.MAX_PER_TWEET:
        raise Invalid(f"a tweet has at most {media_limits.MAX_PER_TWEET} pictures")
    return attached


def attach_files(request: Request, attached: list[Json]) -> None:
    """Appends the composer's files. Raises an error of one only after the others are appended."""
    refused: list[ServiceError] = []
    for place in _PLACES:
        file = request.FILES.get(f"file_{place}")
        if file is None:
            continue
        alt = _clean(request.POST.get(f"alt_{place}", ""))
        key = _find_key(request.POST.get("key"), place, file)
        try:
            uploaded = upload_file(file, idempotency_key=key)
        except Unauthenticated:
            raise
        except ServiceError as error:
            refused.append(type(error)(f"“{file.name}”: {error.message}"))
        else:
            attached.append({"id": uploaded["id"], "alt": alt})
    if refused:
        raise refused[0]


def describe(attached: list[Json]) -> None:
    """Saves the descriptions. Raises `Invalid` if an upload can't be posted now."""
    for place, one in enumerate(attached, 1):
        try:
            current = media.get_media(one["id"])["media"]
        except NotFound:
            raise Invalid(f"picture {place} has expired: remove it, and add it again") from None
        if current["state"] == "failed":
            raise Invalid(current["error"])
        if current["state"] == "processing":
            raise Invalid("your video or GIF is still being processed: send this again in a moment")
        if (current["alt"] or "") != one["alt"]:
            media.update_media(one["id"], alt=one["alt"])


def show_again(said: QueryDict, attached: list[Json]) -> Json:
    """The pictures' part of composer.html's context. `alts` are of files that were not accepted."""
    typed = [_clean(said.get(f"alt_{place}", "")) for place in _PLACES]
    used = {one["alt"] for one in attached}
    return {
        "attached": [one | {"preview_url": find_preview(one["id"])} for one in attached],
        "alts": [alt for alt in typed if alt and alt not in used],
    }


def find_preview(media_id: str) -> str | None:
    """None also while media is down, because the form must be shown with its text."""
    try:
        address: str | None = media.get_media(media_id)["media"]["preview_url"]
    except ServiceError:
        return None
    return address


def _clean(alt: str) -> str:
    return alt.replace("\r\n", "\n").strip()


def _find_key(form_key: str | None, place: int, file: Any) -> str | None:
    """A form that is sent twice gets the same uploads, and so makes one tweet."""
    if not form_key:
        return None
    digest = sha256(f"{form_key} {place} ".encode())
    for chunk in file.chunks():
        digest.update(chunk)
    file.seek(0)
    return digest.hexdigest()
