"""Checks the age of the newest backup, because nobody notices a failing nightly job."""

import os
import shlex
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path

from django.conf import settings
from django.utils import timezone
from django.utils.timesince import timesince

from upkeep import paths
from upkeep.backups import receipt
from upkeep.backups.creating import ForeignFolder, read_history
from upkeep.backups.manifest import Manifest
from upkeep.backups.receipt import MAX_AGE
from upkeep.backups.reporting import describe_count
from upkeep.container_advice import advise_on_owner
from upkeep.doctor.findings import Finding
from upkeep.program import COMMANDS, PROGRAM
from upkeep.symptoms import Symptom


def check_backups() -> Iterator[Finding]:
    folder = settings.BACKUP_DIR
    if folder is None:
        return
    try:
        newest = read_history(folder).newest if paths.exists(folder) else None
    except OSError as error:
        path = Path(error.filename or folder)  # it may be in the data folder
        text = f"can't read {path}: {error.strerror}"
        remedy = "give the site's user this folder, or correct BACKUP_DIR"
        yield Finding("backup", text, advise_on_owner(path, otherwise=remedy))
        return
    except ForeignFolder as error:
        yield Finding("backup", error.problem, error.remedy)
        return
    if newest is None:
        yield _report_missing(f"{folder} has no backup of this site")
    else:
        yield from _check_newest(folder, Manifest.read(newest))


def check_backups_from_site() -> Iterator[Finding]:
    """Works like `check_backups`, but reads the receipt if this process cannot see the folder."""
    folder = settings.BACKUP_DIR
    if folder is None or os.access(folder, os.R_OK | os.X_OK):
        yield from check_backups()
    elif newest := receipt.find():
        yield from _check_newest(folder, newest)
    else:
        yield _report_missing(f"no backup to {folder} is recorded")


def _advise_on_backup() -> str:
    command = COMMANDS.back_up or f"{PROGRAM} backup {shlex.quote(str(settings.BACKUP_DIR))}"
    return f"run `{command}`, and read its output; then check that it runs every night"


def _report_missing(text: str) -> Finding:
    return Finding("backup", text, _advise_on_backup(), is_warning=True, symptom=Symptom.NO_BACKUP)


def _check_newest(folder: Path, backup: Manifest | receipt.Receipt) -> Iterator[Finding]:
    created_at = datetime.fromisoformat(backup.created_at)
    age = timesince(created_at, depth=1).replace("\xa0", " ")
    remedy = _advise_on_backup() if timezone.now() - created_at > MAX_AGE else ""
    text = f"the newest in {folder} is {age} old"
    yield Finding("backup", text, remedy, symptom=Symptom.OLD_BACKUP)
    if backup.lost_files:
        text = f"the newest lacks {describe_count(backup.lost_files, 'media file')}"
        yield Finding("backup", text, f"check MEDIA_DIR, and run {PROGRAM} audit")
