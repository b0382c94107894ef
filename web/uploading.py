"""The files of forms become uploads. A form that is shown again names them by their ids."""

from hashlib import sha256
from typing import Any

from django.http import QueryDict

from common import media_limits
from common.errors import Invalid, NotFound, ServiceError, Unauthenticated
from common.storage import uploads
from hydration.shapes import Json
from media import operations as media
from operations.json_types import Upload
from web.visitors import Request

_FILE_FIELD_NUMBERS = range(1, media_limits.MAX_PER_TWEET + 1)


def upload_file(file: Any, **options: Any) -> Upload:
    """Takes one of `request.FILES` and the options of `media.upload`. Errors name no field."""
    try:
        with uploads.stored(file) as key:
            uploaded = media.upload(file=key, **options)["media"]
    except Invalid as error:
        if "file" not in error.fields:
            raise
        raise Invalid(f"the file {error.fields['file'][0]}") from error
    return uploaded


def list_attachments(form: QueryDict) -> list[Json]:
    """Returns the `id` and the typed `alt` of each upload that a composer names, in its order."""
    pairs = zip(form.getlist("media_id"), form.getlist("media_alt"), strict=False)
    removed = form.getlist("media_removed")
    attachments = [{"id": id, "alt": _clean(alt)} for id, alt in pairs if id not in removed]
    if len(attachments) > media_limits.MAX_PER_TWEET:
        raise Invalid(f"a tweet has at most {media_limits.MAX_PER_TWEET} pictures")
    return attachments


def attach_files(request: Request, attachments: list[Json]) -> None:
    """Uploads the form's files and appends them. If one fails, it raises after trying the rest."""
    errors: list[ServiceError] = []
    for number in _FILE_FIELD_NUMBERS:
        file = request.FILES.get(f"file_{number}")
        if file is None:
            continue
        alt = _clean(request.POST.get(f"alt_{number}", ""))
        key = _make_idempotency_key(request.POST.get("key"), number, file)
        try:
            uploaded = upload_file(file, idempotency_key=key)
        except Unauthenticated:
            raise
        except ServiceError as error:
            errors.append(type(error)(f"“{file.name}”: {error.message}"))
        else:
            attachments.append({"id": uploaded["id"], "alt": alt})
    if errors:
        raise errors[0]


def save_descriptions(attachments: list[Json]) -> None:
    """Saves the descriptions. Raises `Invalid` if an upload can't be posted now."""
    for number, attachment in enumerate(attachments, 1):
        try:
            current = media.get_media(attachment["id"])["media"]
        except NotFound:
            raise Invalid(f"picture {number} has expired: remove it, and add it again") from None
        if current["state"] == "failed":
            raise Invalid(current["error"] or "")
        if current["state"] == "processing":
            raise Invalid("your video or GIF is still being processed: send this again in a moment")
        if (current["alt"] or "") != attachment["alt"]:
            media.update_media(attachment["id"], alt=attachment["alt"])


def attachments_context(form: QueryDict, attachments: list[Json]) -> Json:
    """Returns the attachments for composer.html, and the `alts` of the refused files."""
    typed_alts = [_clean(form.get(f"alt_{number}", "")) for number in _FILE_FIELD_NUMBERS]
    used_alts = {attachment["alt"] for attachment in attachments}
    return {
        "attachments": [
            attachment | {"preview_url": find_preview_url(attachment["id"])}
            for attachment in attachments
        ],
        "alts": [alt for alt in typed_alts if alt and alt not in used_alts],
    }


def find_preview_url(media_id: str) -> str | None:
    """Returns None on any error, because the form must still be shown with its text."""
    try:
        url: str | None = media.get_media(media_id)["media"]["preview_url"]
    except ServiceError:
        return None
    return url


def _clean(alt: str) -> str:
    return alt.replace("\r\n", "\n").strip()


def _make_idempotency_key(form_key: str | None, number: int, file: Any) -> str | None:
    """A form that is sent twice gets the same uploads, and so makes one tweet."""
    if not form_key:
        return None
    digest = sha256(f"{form_key} {number} ".encode())
    for chunk in file.chunks():
        digest.update(chunk)
    file.seek(0)
    return digest.hexdigest()
