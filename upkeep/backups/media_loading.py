"""Restores the media files, into the folder or into a bucket."""

import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from django.conf import settings

from archives.files import FOLDER as ARCHIVES
from common.storage.checksums import hash_file
from common.storage.uploads import FOLDER as UPLOADS
from common.storage.uploads import storage_access
from media import files
from upkeep import paths
from upkeep.backups import copying
from upkeep.backups.databases import Commit
from upkeep.backups.manifest import MEDIA, Damaged, Entry, iter_entries
from upkeep.backups.media_files import iter_keys
from upkeep.backups.reporting import ProgressCallback

# A restore replaces these subfolders, and does not touch anything else in the media folder.
_FOLDERS = (files.FOLDER, ARCHIVES, UPLOADS)
# The staging folder is inside the media folder, which may be a separate disk, so that it can be
# renamed into place.
_STAGING = ".restoring"


def has_files() -> bool:
    return any(any(iter_keys(settings.MEDIA_ROOT, folder)) for folder in _FOLDERS)


@contextmanager
def load(backup: Path, report_progress: ProgressCallback, *, lacks_files: bool) -> Iterator[Commit]:
    """Works like `Database.load`. With a bucket, it uploads missing files and deletes nothing."""
    if settings.S3_BUCKET:
        _upload(backup, report_progress)
        yield lambda _: None
        return
    root: Path = settings.MEDIA_ROOT.resolve()
    staging = root / _STAGING

    def commit(find_old_folder: Callable[[Path], Path]) -> None:
        for name in _FOLDERS:
            if paths.exists(root / name):
                (root / name).rename(find_old_folder(root) / name)
            if paths.exists(staging / name):
                (staging / name).rename(root / name)
        copying.sync_folder(root)

    shutil.rmtree(staging, ignore_errors=True)
    staging.mkdir(parents=True)
    try:
        for key, entry in _iter_files(backup):
            # Never hard-link to the backup's file, because damage to the site's file would then
            # destroy both.
            if not copying.link_if_equal(root / key, staging / key, entry.digest):
                _copy(backup / entry.name, staging / key, entry.digest)
            report_progress((staging / key).stat().st_size)
        if lacks_files:
            _keep_own_files(root, staging)
        copying.sync_folders(staging)
        yield commit
    finally:
        shutil.rmtree(staging, ignore_errors=True)


def _keep_own_files(root: Path, staging: Path) -> None:
    """Adds the site's files that the backup lacks or has truncated.

    A stored file never changes, so the longer copy is better. The repair at the end of the
    restore deletes the files that no row refers to.
    """
    for folder in (files.FOLDER, UPLOADS):
        for key in iter_keys(root, folder):
            site_file, target = root / key, staging / key
            if not paths.exists(target) or target.stat().st_size < site_file.stat().st_size:
                target.unlink(missing_ok=True)
                digest = hash_file(site_file)
                if not copying.link_if_equal(site_file, target, digest):
                    _copy(site_file, target, digest)


def _copy(file: Path, target: Path, digest: str) -> None:
    with file.open("rb") as source:
        if copying.write(source, target, settings.FILE_UPLOAD_PERMISSIONS or 0o644) != digest:
            raise Damaged(file, "does not match its checksum")


def _upload(backup: Path, report_progress: ProgressCallback) -> None:
    for key, entry in _iter_files(backup):
        file = backup / entry.name
        with storage_access():
            is_there = files.find_size(key) == file.stat().st_size
        if not is_there:
            with file.open("rb") as source:
                files.save(key, source)
        report_progress(file.stat().st_size)


def _iter_files(backup: Path) -> Iterator[tuple[str, Entry]]:
    for entry in iter_entries(backup):
        if entry.name.startswith(MEDIA):
            yield entry.name.removeprefix(MEDIA), entry
