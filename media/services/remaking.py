"""Recreates an upload's lost file or preview from the other of the two, for the audit."""

import logging
from pathlib import Path

from common.errors import Unavailable
from common.limits.media import SMALL_PREVIEW_SIDE
from media import files, processing
from media.models import Media, State
from media.services.changes import change

log = logging.getLogger(__name__)


def has_full_size_preview(media: Media) -> bool:
    """Returns whether the preview is as good as the file itself, as every avatar's is.

    A larger image's preview has a lower quality, or fewer pixels if an older release made it.
    """
    return media.kind == "image" and max(media.width, media.height) <= SMALL_PREVIEW_SIDE


def remake_preview(media: Media) -> None:
    """Recreates an image's preview or a video's poster. Does nothing if the file is unreadable."""
    with files.work_folder() as folder:
        try:
            preview = processing.make_preview(files.fetch(media.file_key, folder), folder)
        except (FileNotFoundError, processing.Refused) as error:
            log.warning("%s gets no new preview from %s: %s", media, media.file_key, error)
        except processing.Busy as error:
            raise Unavailable(str(error)) from None
        else:
            _replace(media, "preview", preview)


def remake_file(media: Media) -> None:
    """Recreates a lost file by copying its preview, which must have the full size."""
    with files.work_folder() as folder:
        preview = files.fetch(media.preview_key, folder)
        _replace(media, "file", preview, Path(media.preview_key).suffix)


def _replace(media: Media, field_prefix: str, path: Path, suffix: str = "") -> None:
    """Stores a new file or preview, and points the row to it.

    It uses a new key, so a crash can leave an orphaned file, but never a row with a partial file.
    """
    with path.open("rb") as content:
        key = files.save(files.new_key(media.id, suffix or path.suffix), content)
    values = {f"{field_prefix}_key": key, f"{field_prefix}_bytes": path.stat().st_size}
    change(Media.objects.filter(id=media.id, state=State.READY), **values)
