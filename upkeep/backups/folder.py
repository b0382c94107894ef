"""The folder that holds a site's backups, each in a subfolder that is named after its time."""

import fcntl
import re
import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path

from django.core.management.base import CommandError

from upkeep import paths
from upkeep.backups.copying import sync_folder
from upkeep.backups.manifest import CHECKSUMS, MANIFEST, Damaged, Identity, Manifest

# A backup has this name while it is written or deleted.
UNFINISHED_NAME = ".unfinished-backup"
_LOCK_NAME = ".backup-lock"
_NAME_FORMAT = "%Y-%m-%dT%H%M%SZ"
_NAME_PATTERN = re.compile(r"\d{4}-\d\d-\d\dT\d{6}Z", re.ASCII)


def list_backups(folder: Path) -> list[Path]:
    """Returns all backups, oldest first, including damaged backups."""
    return sorted(path for path in folder.iterdir() if _find_time(path) and paths.is_dir(path))


def read_manifests(folder: Path) -> dict[Path, Manifest]:
    """Returns the manifests by backup, oldest first. Skips damaged manifests."""
    manifests = {}
    for backup in list_backups(folder):
        with suppress(Damaged):
            manifests[backup] = Manifest.read(backup)
    return manifests


def is_backup(folder: Path) -> bool:
    return paths.is_dir(folder / "databases") and any(
        paths.exists(folder / name) for name in (MANIFEST, CHECKSUMS)
    )


def choose(folder: Path, name: str | None) -> Path:
    """Returns the named backup, or else the newest. `folder` may be a backup itself."""
    if not paths.is_dir(folder):
        raise CommandError(f"{folder} is not a folder: name the one that `backup` was given")
    if name is None and is_backup(folder):
        return folder
    backups = {backup.name: backup for backup in list_backups(folder)}
    if not backups and paths.exists(folder / UNFINISHED_NAME):
        raise Damaged(folder / UNFINISHED_NAME, "was never finished, and there is no other backup")
    if not backups:
        raise CommandError(f"{folder} holds no backup: name the folder that `backup` was given")
    if name is not None:
        if Path(name).name not in backups:
            raise CommandError(f"--backup: {folder} has no backup {name}; --list shows the names")
        return backups[Path(name).name]
    newest = backups[max(backups)]
    identity = Manifest.read(newest).identity
    if not all(identity.is_same(manifest.identity) for manifest in read_manifests(folder).values()):
        raise CommandError(
            f"{folder} holds backups of several sites: see --list, and choose one with --backup"
        )
    return newest


def next_backup_path(folder: Path) -> Path:
    """Returns a path that sorts after all other backups, even if the clock was set back."""
    times = [time + timedelta(seconds=1) for path in folder.iterdir() if (time := _find_time(path))]
    return folder / max([datetime.now(UTC), *times]).strftime(_NAME_FORMAT)


@contextmanager
def lock_for_writing(folder: Path) -> Iterator[None]:
    (folder / _LOCK_NAME).touch(mode=0o600)
    with (folder / _LOCK_NAME).open("a") as file:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise CommandError(f"another backup or a restore uses {folder}: wait for it") from None
        yield


@contextmanager
def lock_for_reading(folder: Path) -> Iterator[None]:
    """Keeps a backup from being pruned. Writes nothing, because the disk may be read-only."""
    lock = (folder.parent if is_backup(folder) else folder) / _LOCK_NAME
    if not paths.exists(lock):
        yield
        return
    with lock.open() as file:
        try:
            fcntl.flock(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
        except BlockingIOError:
            raise CommandError(f"a backup is being written to {lock.parent}: wait for it") from None
        yield


def prune(folder: Path, identity: Identity, keep: int) -> list[Path]:
    """Deletes the site's backups except the newest `keep`. Returns the deleted paths.

    A folder without a readable manifest is neither counted nor deleted.
    """
    site_backups = [
        backup
        for backup, manifest in read_manifests(folder).items()
        if manifest.identity.is_same(identity) and not backup.is_symlink()
    ]
    for backup in site_backups[:-keep]:
        # Rename it first, so that an interrupted deletion does not leave what looks like a backup.
        backup.rename(folder / UNFINISHED_NAME)
        sync_folder(folder)
        delete_unfinished(folder)
    return site_backups[:-keep]


def delete_unfinished(folder: Path) -> None:
    with suppress(FileNotFoundError):
        shutil.rmtree(folder / UNFINISHED_NAME)


def _find_time(path: Path) -> datetime | None:
    if _NAME_PATTERN.fullmatch(path.name):
        with suppress(ValueError):
            return datetime.strptime(path.name, _NAME_FORMAT).replace(tzinfo=UTC)
    return None
