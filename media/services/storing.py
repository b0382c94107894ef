"""Puts the result of processing into the storage."""

from typing import Any

from django.db.models import QuerySet

from media import files
from media.models import Media, State
from media.processing import Processed


def in_progress(media: Media) -> QuerySet[Media]:
    """Selects the upload's row, unless it was removed meanwhile or another worker took over."""
    return Media.objects.filter(id=media.id, state=State.PROCESSING, attempts=media.attempts)


def store(media: Media, result: Processed) -> dict[str, Any]:
    """Saves the files. Returns the values that make the row ready.

    The keys are written to the row before the files are saved, so that after a crash the files are
    pruned with the row.
    """
    files.delete([media.file_key, media.preview_key])  # left by an earlier attempt
    file_key = files.new_key(media.id, result.file.suffix)
    paths, preview_key = {file_key: result.file}, ""
    if result.preview:
        preview_key = files.new_key(media.id, result.preview.suffix)
        paths[preview_key] = result.preview
    in_progress(media).update(file_key=file_key, preview_key=preview_key)
    for key, path in paths.items():
        with path.open("rb") as content:
            files.save(key, content)
    if not in_progress(media).exists():
        files.delete(paths)
    return {
        "state": State.READY,
        "kind": result.kind,
        "width": result.width,
        "height": result.height,
        "duration": result.duration,
        "blurhash": result.blurhash,
        "file_bytes": result.file.stat().st_size,
        "preview_bytes": result.preview.stat().st_size if result.preview else 0,
    }
