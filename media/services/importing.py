"""Imports the files of a user's archive."""

from typing import Any

from common.errors import Invalid, TooMany, Unavailable
from grpc_services.clients.imports import ArchivedFile
from media import processing
from media.models import Media, State
from media.services import uploading
from media.services.changes import change

_BUSY_SECONDS = 10


def import_upload(file: ArchivedFile, *, user_id: int) -> Media:
    """Processes a file from an archive like an ordinary upload, and returns its row.

    Raises `Invalid` or `Forbidden` for a refused file, and `TooMany` if the import should repeat
    the call later. If an earlier import has already created the upload, its kind and focus are
    filled in.
    """
    try:
        media = uploading.upload(
            file.upload_key,
            user_id=user_id,
            file_name=file.name or None,
            alt=file.alt,
            key=file.idempotency_key,
        )
    except Unavailable as error:
        # With `TooMany`, the import retries this call and need not read its archive again.
        if isinstance(error.__cause__, processing.Busy):
            raise TooMany(error.message, retry_after=_BUSY_SECONDS) from None
        raise
    if media.state not in (State.PROCESSING, State.READY):
        # Only programs get this error: an import stores it as a part of a longer text.
        raise Invalid(media.error or "it was removed")

    values: dict[str, Any] = {"kind": "gif"} if file.is_gif and media.kind == "video" else {}
    if (file.focus_x or file.focus_y) and not (media.focus_x or media.focus_y):
        values |= {"focus_x": file.focus_x, "focus_y": file.focus_y}
    if values and media.state == State.READY:  # not earlier, as encoding overwrites the kind
        change(Media.objects.filter(id=media.id), **values)
    return media
