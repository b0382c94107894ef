"""Uploads the files of forms. A redisplayed form refers to the uploads by their ids."""

from collections.abc import Sequence
from dataclasses import dataclass
from hashlib import sha256
from typing import Any

from django.http import QueryDict
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from common.errors import Invalid, NotFound, ServiceError, Unauthenticated
from common.field_errors import name_problem
from common.limits.media import MAX_PER_TWEET
from common.storage import uploads
from hydration.shapes import Json
from media import operations as media
from operations.json_types import Upload
from web.visitors import Request

_FILE_FIELD_NUMBERS = range(1, MAX_PER_TWEET + 1)


@dataclass(frozen=True, slots=True)
class UploadedFiles:
    """The result of uploading a form's files.

    A view keeps the attachments before it raises an error, so that the redisplayed form has them.
    """

    attachments: list[Json]
    errors: list[ServiceError]

    def raise_first_error(self) -> None:
        if self.errors:
            raise self.errors[0]


def upload_file(file: Any, **options: Any) -> Upload:
    """Uploads a file from `request.FILES`, and passes `options` to `media.upload`.

    An error about the `file` field is re-raised as an error of the whole form.
    """
    try:
        with uploads.stored(file) as key:
            upload = media.upload(file=key, file_name=file.name, **options)["media"]
    except Invalid as error:
        if "file" not in error.fields:
            raise
        raise Invalid(name_problem(_("the file"), error.fields["file"][0])) from error
    return upload


def list_attachments(form: QueryDict) -> list[Json]:
    """Returns the `id` and the typed `alt` of each upload in the composer's form, in order."""
    pairs = zip(form.getlist("media_id"), form.getlist("media_alt"), strict=False)
    removed = form.getlist("media_removed")
    attachments = [{"id": id, "alt": _clean(alt)} for id, alt in pairs if id not in removed]
    if len(attachments) > MAX_PER_TWEET:
        problem = ngettext(
            "a post has at most %(num)s attachment",
            "a post has at most %(num)s attachments",
            MAX_PER_TWEET,
        )
        raise Invalid(problem % {"num": MAX_PER_TWEET})
    return attachments


def upload_files(request: Request, files: Sequence[Any] = ()) -> UploadedFiles:
    """Uploads `files`, or else the form's. If an upload fails, the other files are still tried."""
    files = files or [request.FILES.get(f"file_{number}") for number in _FILE_FIELD_NUMBERS]
    attachments: list[Json] = []
    errors: list[ServiceError] = []
    for number, file in enumerate(files, 1):
        if file is None:
            continue
        alt = _clean(request.POST.get(f"alt_{number}", ""))
        key = _make_idempotency_key(request.POST.get("key"), number, file)
        try:
            upload = upload_file(file, idempotency_key=key)
        except Unauthenticated:
            raise
        except ServiceError as error:
            values = {"file": file.name, "problem": error.message}
            errors.append(type(error)(_("“%(file)s”: %(problem)s") % values))
        else:
            attachments.append({"id": upload["id"], "alt": alt})
    return UploadedFiles(attachments, errors)


def save_alt_texts(attachments: list[Json]) -> None:
    """Saves the alt texts. Raises `Invalid` for an expired, failed or unprocessed upload."""
    for number, attachment in enumerate(attachments, 1):
        try:
            upload = media.get_media(attachment["id"])["media"]
        except NotFound:
            problem = _("attachment %(number)s has expired: remove it, and add it again")
            raise Invalid(problem % {"number": number}) from None
        if upload["state"] == "failed":
            stored_problem = upload["error"] or ""
            raise Invalid(_(stored_problem))
        if upload["state"] == "processing":
            raise Invalid(
                _("your video, GIF or sound is still being processed: send this again in a moment")
            )
        if (upload["alt"] or "") != attachment["alt"]:
            media.update_media(attachment["id"], alt=attachment["alt"])


def attachments_context(form: QueryDict, attachments: list[Json]) -> Json:
    """Returns the attachments for composer.html, and the alt texts of the rejected files."""
    typed_alts = [_clean(form.get(f"alt_{number}", "")) for number in _FILE_FIELD_NUMBERS]
    used_alts = {attachment["alt"] for attachment in attachments}
    return {
        "attachments": [
            attachment | find_preview_and_name(attachment["id"]) for attachment in attachments
        ],
        "alts": [alt for alt in typed_alts if alt and alt not in used_alts],
    }


def find_preview_and_name(media_id: str) -> Json:
    """Returns an upload's `preview_url` and `name`. An error empties them, so the form renders."""
    try:
        upload = media.get_media(media_id)["media"]
    except ServiceError:
        return {"preview_url": None, "name": ""}
    return {"preview_url": upload["preview_url"], "name": upload["name"]}


def _clean(alt: str) -> str:
    return alt.replace("\r\n", "\n").strip()


def _make_idempotency_key(form_key: str | None, number: int, file: Any) -> str | None:
    """Derives an upload's idempotency key from the form's key and the file's content.

    A form that is submitted twice therefore gets the same upload ids, and posts only one tweet.
    """
    if not form_key:
        return None
    digest = sha256(f"{form_key} {number} ".encode())
    for chunk in file.chunks():
        digest.update(chunk)
    file.seek(0)
    return digest.hexdigest()
