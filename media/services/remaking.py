"""Makes a lost file of a picture again from its other file, for the audit."""

import logging
from pathlib import Path

from common.errors import Unavailable
from common.media_limits import PREVIEW_SIDE
from media import files, processing
from media.models import Media, State
from media.services.changes import change

log = logging.getLogger(__name__)


def has_whole_preview(media: Media) -> bool:
    """Whether the preview has the size of the file itself, as that of every avatar has."""
    return media.kind == "image" and max(media.width, media.height) <= PREVIEW_SIDE


def remake_preview(media: Media) -> None:
    """Of an image, or the poster of a video. A file that can't be read stays as it is."""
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
    """Copies the preview, which must be whole."""
    with files.work_folder() as folder:
        preview = files.fetch(media.preview_key, folder)
        _replace(media, "file", preview, Path(media.preview_key).suffix)


def _replace(media: Media, which: str, path: Path, suffix: str = "") -> None:
    """The key is new, so a crash leaves a file without a row, never half a file with one."""
    with path.open("rb") as content:
        key = files.save(files.new_key(media.id, suffix or path.suffix), content)
    values = {f"{which}_key": key, f"{which}_bytes": path.stat().st_size}
    change(Media.objects.filter(id=media.id, state=State.READY), **values)
