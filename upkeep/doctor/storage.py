"""Checks that the media storage accepts files, and that all machines share the same storage."""

import os
import secrets
import shutil
from collections.abc import Iterator
from contextlib import suppress
from datetime import timedelta
from pathlib import Path
from typing import Any, cast

from django.conf import settings
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from django.db import Error as DatabaseError
from django.utils import timezone

from archives.selectors import due_jobs
from common.errors import Unavailable, one_line
from common.limits.media import MAX_VIDEO_BYTES, MEGABYTE
from common.storage import uploads
from media.models import Media, State
from upkeep.disks import FULL_ERRORS, find_write_error
from upkeep.doctor.findings import Finding
from upkeep.doctor.remedies import advise_on_disk, fit_to_processes
from upkeep.program import PROGRAM
from upkeep.symptoms import Symptom

_COMPONENT = "storage"
_SAMPLE_SIZE = 50  # enough recent uploads to have come through every machine
_MIN_FREE_BYTES = 2 * MAX_VIDEO_BYTES  # an upload briefly exists in two copies
_LATE_MINUTES = 15


def check_storage() -> Iterator[Finding]:
    if not _uses_storage():
        return
    location = (
        f"the bucket {settings.S3_BUCKET}" if settings.S3_BUCKET else str(settings.MEDIA_ROOT)
    )
    try:
        with uploads.storage_access():
            key = f"{uploads.FOLDER}/{secrets.token_hex(16)}"
            default_storage.delete(default_storage.save(key, ContentFile(b"doctor")))
    except Unavailable as error:
        text = f"{location} takes no files: {one_line(error.__cause__ or error)[:200]}"
        remedy = advise_on_disk(
            getattr(error.__cause__, "errno", None),
            settings.MEDIA_ROOT,
            otherwise="correct MEDIA_DIR and its owner, or the S3_… variables",
        )
        yield Finding(_COMPONENT, text, remedy)
        return
    if settings.S3_BUCKET:
        from upkeep.doctor.bucket import check_bucket  # imports boto3

        yield Finding(_COMPONENT, f"{location} takes files")
        yield from check_bucket(cast(Any, default_storage))
    else:
        yield _check_space()
    with suppress(DatabaseError):  # the database has a check of its own
        yield from _check_shared(location)
        yield from check_media_work()


def check_media_folder() -> Iterator[Finding]:
    """Checks that the media folder would take files, without writing one."""
    if not _uses_storage() or settings.S3_BUCKET:
        return
    folder = settings.MEDIA_ROOT
    if code := find_write_error(folder):
        remedy = advise_on_disk(code, folder, otherwise="correct MEDIA_DIR and its owner")
        symptom = Symptom.LOW_SPACE if code in FULL_ERRORS else None
        text = f"{folder} takes no files: {os.strerror(code)}"
        yield Finding(_COMPONENT, text, remedy, symptom=symptom)
    else:
        yield _check_space()


def check_media_work() -> Iterator[Finding]:
    if _uses_storage():
        yield from _check_videos()
        yield from _check_jobs()


def _uses_storage() -> bool:
    return bool({"media", "web"} & set(settings.SERVICES))


def _check_space() -> Finding:
    folder = Path(settings.MEDIA_ROOT).absolute()  # the first upload creates it
    existing_folder = next(path for path in (folder, *folder.parents) if path.exists())
    free_bytes = shutil.disk_usage(existing_folder).free
    text = f"{settings.MEDIA_ROOT} has {free_bytes // MEGABYTE:,} MB free"
    remedy = (
        "" if free_bytes >= _MIN_FREE_BYTES else "free space on its disk, or give it more space"
    )
    return Finding(_COMPONENT, text, remedy, symptom=Symptom.LOW_SPACE)


def _check_shared(location: str) -> Iterator[Finding]:
    newest_uploads = Media.objects.filter(state=State.READY).order_by("-id")[:_SAMPLE_SIZE]
    if missing_count := sum(not default_storage.exists(media.file_key) for media in newest_uploads):
        remedy = (
            "give all machines the same S3_BUCKET or one shared MEDIA_DIR; "
            f"{PROGRAM} audit --only media lists the pictures"
        )
        yield Finding(
            _COMPONENT, f"{location} lacks {missing_count} of the newest pictures", remedy
        )


def _check_videos() -> Iterator[Finding]:
    cutoff = timezone.now() - timedelta(minutes=_LATE_MINUTES)
    if count := Media.objects.filter(state=State.PROCESSING, due_at__lt=cutoff).count():
        text = f"{count} have waited for over {_LATE_MINUTES} minutes"
        yield Finding("videos", text, fit_to_processes(f"start another {PROGRAM} run_media_worker"))


def _check_jobs() -> Iterator[Finding]:
    cutoff = timezone.now() - timedelta(minutes=_LATE_MINUTES)
    if count := due_jobs().filter(due_at__lt=cutoff).count():
        text = f"{count} exports or imports have waited for over {_LATE_MINUTES} minutes"
        yield Finding("jobs", text, fit_to_processes(f"start another {PROGRAM} run_media_worker"))
