"""Reads and writes stored files. Each function raises `Unavailable` while the storage is down."""

import secrets
import shutil
import tempfile
from collections.abc import Iterable, Iterator
from contextlib import closing, contextmanager, suppress
from datetime import timedelta
from pathlib import Path
from typing import IO, Any

from django.core.files import File
from django.core.files.storage import FileSystemStorage, default_storage
from django.utils import timezone

from common.storage.uploads import find_in_process, storage_access

FOLDER = "files"
_SUBFOLDER_COUNT = 1021  # keeps each listing short
_WORK_PREFIX = "microblog-media-"


def new_key(media_id: int, suffix: str) -> str:
    return f"{FOLDER}/{media_id % _SUBFOLDER_COUNT}/{media_id}-{secrets.token_hex(8)}{suffix}"


def save(key: str, content: IO[bytes]) -> str:
    with storage_access():
        return default_storage.save(key, File(content))


def fetch(key: str, folder: Path) -> Path:
    """Returns a local path to the file. Raises `FileNotFoundError`.

    If the storage is a bucket, the file is first copied into `folder`.
    """
    storage: Any = default_storage
    with storage_access():
        if isinstance(storage, FileSystemStorage):
            with storage.open(key):
                return Path(storage.path(key))
        path = folder / "upload"
        with path.open("wb") as copy:
            if (file := find_in_process(key)) is not None:
                copy.writelines(file.chunks())
            else:
                with closing(storage.stream(key)) as body:
                    shutil.copyfileobj(body, copy)
        return path


def delete(keys: Iterable[str]) -> None:
    with storage_access():
        for key in filter(None, keys):
            default_storage.delete(key)


def sweep_bucket(upload_age: timedelta) -> None:
    """Deletes old versions of uploads, and unfinished multipart uploads older than this."""
    storage: Any = default_storage
    if not isinstance(storage, FileSystemStorage):
        with storage_access():
            storage.sweep(timezone.now() - upload_age)


def exists(key: str) -> bool:
    with storage_access():
        return default_storage.exists(key)


def find_size(key: str) -> int | None:
    """Returns the file's size, or None if it does not exist."""
    with storage_access():
        try:
            return default_storage.size(key)
        except FileNotFoundError:
            return None


def is_older(key: str, age: timedelta) -> bool:
    try:
        with storage_access():
            return default_storage.exists(key) and (
                default_storage.get_modified_time(key) < timezone.now() - age
            )
    except FileNotFoundError:
        return False


def iter_keys(folder: str) -> Iterator[str]:
    """Yields the keys of all files in the folder and below it."""
    try:
        with storage_access():
            folders, names = default_storage.listdir(folder)
    except FileNotFoundError:
        return
    yield from (f"{folder}/{name}" for name in names)
    for name in folders:
        yield from iter_keys(f"{folder}/{name}")


@contextmanager
def work_folder() -> Iterator[Path]:
    """Yields a temporary folder on this machine, for the results of a decoder."""
    with storage_access():
        folder = tempfile.TemporaryDirectory(prefix=_WORK_PREFIX, ignore_cleanup_errors=True)
    with folder as name:
        yield Path(name)


def delete_work_folders(age: timedelta) -> None:
    """Deletes the old work folders that killed processes left on this machine."""
    for folder in Path(tempfile.gettempdir()).glob(f"{_WORK_PREFIX}*"):
        with suppress(OSError):
            if folder.stat().st_mtime < (timezone.now() - age).timestamp():
                shutil.rmtree(folder)
