"""Checks the age of the newest backup, because nobody notices a failing nightly job."""

from collections.abc import Iterator
from datetime import datetime, timedelta

from django.conf import settings
from django.utils import timezone
from django.utils.timesince import timesince

from upkeep.backups.creating import ForeignFolder, read_history
from upkeep.backups.manifest import Manifest
from upkeep.backups.reporting import describe_count
from upkeep.doctor.findings import Finding
from upkeep.program import PROGRAM

MAX_AGE = timedelta(days=2)


def check_backups() -> Iterator[Finding]:
    folder = settings.BACKUP_DIR
    if folder is None:
        return
    remedy = f"run the scheduled `{PROGRAM} backup` now, and read its output"
    try:
        newest = read_history(folder).newest if folder.exists() else None
    except OSError as error:
        text = f"can't read {folder}: {error.strerror}"
        yield Finding("backup", text, "give the site's user this folder, or correct BACKUP_DIR")
        return
    except ForeignFolder as error:
        yield Finding("backup", error.problem, "move them to another folder, or correct BACKUP_DIR")
        return
    if newest is None:
        yield Finding("backup", f"{folder} has no backup of this site", remedy, is_warning=True)
        return
    manifest = Manifest.read(newest)
    created_at = datetime.fromisoformat(manifest.created_at)
    age = timesince(created_at, depth=1).replace("\xa0", " ")
    is_old = timezone.now() - created_at > MAX_AGE
    yield Finding("backup", f"the newest in {folder} is {age} old", remedy if is_old else "")
    if manifest.lost_files:
        text = f"the newest lacks {describe_count(manifest.lost_files, 'media file')}"
        yield Finding("backup", text, f"check MEDIA_DIR, and run {PROGRAM} audit")
