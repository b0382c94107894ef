"""Copies the media folder while the site adds and deletes files.

A stored file never changes, and is not moved when its URL changes. So most files are copied before
the databases' snapshots are taken. Directly afterwards, `complete` adds the files that the
snapshot's rows refer to. If the site has deleted one of them since the snapshot, the caller takes
new snapshots.
"""

import os
from collections.abc import Iterator
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from django.conf import settings
from django.core.management.base import CommandError

from archives.files import FOLDER as ARCHIVES
from common.storage.checksums import hash_file
from media.files import FOLDER as FILES
from media.models import State
from messaging.pairing.storage import KEY as SITE_ID
from upkeep import paths
from upkeep.backups.databases import Database, Snapshot
from upkeep.backups.manifest import MEDIA, Damaged, is_safe, iter_entries
from upkeep.backups.reporting import ProgressCallback, Report
from upkeep.backups.writing import Writer

_PAGE_SIZE = 1000
_MAX_WARNINGS = 20
_COLUMNS = "id, state, due_at, upload_key, file_key, preview_key, file_bytes, preview_bytes"


class SnapshotOutdated(Exception):
    """The site has deleted a file that the snapshot refers to."""


class _RequiredFile(NamedTuple):
    media_id: int
    key: str
    size: int


def iter_keys(root: Path, folder: str) -> Iterator[str]:
    """Yields the files in the folder and below it. An unreadable folder raises `OSError`."""
    with suppress(FileNotFoundError), os.scandir(root / folder) as entries:
        for entry in entries:
            key = f"{folder}/{entry.name}"
            if entry.is_dir():
                yield from iter_keys(root, key)
            elif entry.is_file():
                yield key


def require_files(snapshot: Snapshot) -> None:
    """Raises if rows refer to files, but the media folder has neither files nor a site id."""
    root = Path(settings.MEDIA_ROOT)
    if not (paths.exists(root / SITE_ID) or any(iter_keys(root, FILES))) and any(
        _iter_required_files(snapshot)
    ):
        raise CommandError(
            f"the database names media files, but {root} has none: "
            "check MEDIA_DIR, and that its disk is mounted"
        )


class MediaCopy:
    """Copies media into a backup. Equal files in `earlier_folder` are hard-linked instead."""

    def __init__(self, writer: Writer, earlier_folder: Path | None, report: Report) -> None:
        self._root = Path(settings.MEDIA_ROOT)
        self._writer, self._earlier_folder, self._report = writer, earlier_folder, report
        self._warning_count = 0

    def copy_all(self, report_progress: ProgressCallback) -> None:
        """Copies all files except `uploads/`, where a photo may still hold its GPS position."""
        for folder in (FILES, ARCHIVES):
            for key in iter_keys(self._root, folder):
                report_progress(self._copy(key) or 0)

    def complete(self, snapshot: Snapshot, database: Database) -> int:
        """Copies the missing files that the snapshot refers to. Raises `SnapshotOutdated`.

        Returns the number of lost or truncated files without a good copy.
        """
        lost_count = 0
        for required_file in _iter_required_files(snapshot):
            if self._writer.find_size(MEDIA + required_file.key) == required_file.size:
                continue
            if self._copy(required_file.key) == required_file.size:
                continue
            with database.snapshot() as current_snapshot:
                if (
                    required_file
                    not in _read_required_files(
                        current_snapshot, "id = %s", required_file.media_id
                    )[0]
                ):
                    raise SnapshotOutdated
            lost_count += not self._carry_over(required_file)
        for key in iter_keys(self._root, ARCHIVES):
            self._copy(key)
        return lost_count

    def _copy(self, key: str) -> int | None:
        """Copies a file into the backup. Returns its size, or None if it is gone or was skipped.

        An existing copy of another size is replaced, because the file was still being written.
        """
        name, file = MEDIA + key, self._root / key
        if not is_safe(name):
            self._warn(f"{file!r} is not copied, because the site writes no such name")
            return None
        try:
            source = file.open("rb")
        except FileNotFoundError:
            return None
        with source:
            size = os.fstat(source.fileno()).st_size
            copied_size = self._writer.find_size(name)
            if copied_size == size:
                return size
            if copied_size is not None:
                self._writer.remove(name)
            if not self._link(key, size):
                self._writer.write(name, source)
        return size

    def _link(self, key: str, size: int) -> bool:
        earlier_file = self._find_earlier(key, size)
        if earlier_file is None:
            return False
        try:
            digest = hash_file(self._root / key)
        except FileNotFoundError:
            return False
        if self._writer.link(MEDIA + key, earlier_file, digest):
            return True
        try:
            earlier_digest = hash_file(earlier_file)
        except OSError:
            return False
        if earlier_digest == digest:  # the files are equal, but hard links are not supported
            return False
        if key.startswith(f"{FILES}/") and earlier_digest == self._earlier_sums.get(MEDIA + key):
            self._warn(f"{self._root / key} is damaged, so the backup takes it from {earlier_file}")
            self._link_or_copy(earlier_file, MEDIA + key)
            return True
        self._warn(f"{self._root / key} differs from {earlier_file}: one of them is damaged")
        return False

    @cached_property
    def _earlier_sums(self) -> dict[str, str]:
        """The earlier backup's checksums, which tell which of two differing copies is intact."""
        assert self._earlier_folder
        try:
            return {entry.name: entry.digest for entry in iter_entries(self._earlier_folder.parent)}
        except Damaged:
            return {}

    def _carry_over(self, required_file: _RequiredFile) -> bool:
        """Takes a lost or truncated file from the earlier backup. Returns whether it could.

        Without this, pruning the old backups would delete the last good copy.
        """
        file, name = self._root / required_file.key, MEDIA + required_file.key
        earlier_file, size = (
            self._find_earlier(required_file.key, required_file.size),
            self._writer.find_size(name),
        )
        problem = (
            "is missing" if size is None else f"has {size} bytes in place of {required_file.size}"
        )
        if earlier_file is None:
            self._warn(f"{file} {problem}")
            return False
        self._warn(f"{file} {problem}, so the backup takes it from {earlier_file}")
        if size is not None:
            self._writer.remove(name)
        self._link_or_copy(earlier_file, name)
        return True

    def _link_or_copy(self, earlier_file: Path, name: str) -> None:
        if not self._writer.link(name, earlier_file, hash_file(earlier_file)):
            with earlier_file.open("rb") as source:
                self._writer.write(name, source)

    def _find_earlier(self, key: str, size: int) -> Path | None:
        with suppress(OSError):
            if (
                self._earlier_folder
                and is_safe(key)
                and (self._earlier_folder / key).stat().st_size == size
            ):
                return self._earlier_folder / key
        return None

    def _warn(self, text: str) -> None:
        self._warning_count += 1
        if self._warning_count <= _MAX_WARNINGS:
            self._report.warn(text)


def _iter_required_files(snapshot: Snapshot) -> Iterator[_RequiredFile]:
    """Yields the files that rows refer to, newest first, as those may not be copied yet."""
    before_id: int | None = 2**63 - 1
    while before_id is not None and "media_media" in snapshot.tables:
        required_files, before_id = _read_required_files(snapshot, "id < %s", before_id)
        yield from required_files


def _read_required_files(
    snapshot: Snapshot, condition: str, id: int
) -> tuple[list[_RequiredFile], int | None]:
    """Returns the files that a page of media rows refers to, and the last row's id.

    For a video that still waits for processing, that is its original upload.
    """
    rows = snapshot.query(
        f"SELECT {_COLUMNS} FROM media_media WHERE {condition} ORDER BY id DESC LIMIT {_PAGE_SIZE}",  # noqa: S608 no user input
        [id],
    )
    required_files = []
    for media_id, state, due_at, upload, file, preview, file_bytes, preview_bytes in rows:
        if state == State.READY:
            required_files += [_RequiredFile(media_id, file, file_bytes)]
            required_files += [_RequiredFile(media_id, preview, preview_bytes)]
        elif state == State.PROCESSING and due_at:
            required_files += [_RequiredFile(media_id, upload, file_bytes)]
    return [file for file in required_files if file.key], rows[-1][0] if rows else None
