"""Passes uploads from the process that received them to the service that handles them.

A call between processes is one JSON message. So the file goes into the storage that all processes
share (Django's `default_storage`), and the call contains its key:

    with uploads.stored(request.FILES["file"]) as key:
        media.upload(file=key)

After a call that succeeds, the service deletes the file.

With a bucket, an archive is stored under its import job's final key from the start. An image skips
the bucket if the media service runs in this process, which saves three requests and keeps the
unprocessed image out of the bucket.
"""

import logging
import re
import secrets
import shutil
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO, Any

from django.conf import settings
from django.core.files import File
from django.core.files.storage import FileSystemStorage, default_storage

from common.errors import ServiceError, Unavailable
from common.ids import new_id
from common.limits.media import MEGABYTE
from common.observability.metrics import STORAGE_FAILURES
from common.resilience.breakers import Breaker
from common.storage import storage_threads

log = logging.getLogger(__name__)

FOLDER = "uploads"
KEY_PATTERN = re.compile(rf"{FOLDER}/[0-9a-f]{{32}}")
ARCHIVE_KEY_PATTERN = re.compile(r"archives/(?P<job_id>[1-9][0-9]{0,18})/upload")

_SPARE_BYTES = 2000 * MEGABYTE  # the database may be on the same disk
_TIMEOUT_ERRORS = ("ConnectTimeoutError", "ReadTimeoutError")  # raised by S3's client
_breaker = Breaker("the storage", lambda kind, _: kind.__name__ in _TIMEOUT_ERRORS)


# Uploads that are not in the bucket, because this process handles them itself.
_in_process: dict[str, File[Any]] = {}


@contextmanager
def stored(file: File[Any], *, is_archive: bool = False) -> Iterator[str]:
    """Stores the file and yields its key. Deletes the file if the block raises."""
    is_bucket = not isinstance(default_storage, FileSystemStorage)
    is_final = is_bucket and is_archive  # a bucket can't rename
    key = f"archives/{new_id()}/upload" if is_final else f"{FOLDER}/{secrets.token_hex(16)}"
    try:
        if is_bucket and not is_archive and settings.UPLOADS_STAY_IN_PROCESS:
            _in_process[key] = file
        else:
            _save(key, file)
        yield key
    except Exception as error:
        is_refused = isinstance(error, ServiceError) and not isinstance(error, Unavailable)
        # Unless the service refused the call, it may have created an import job that needs the
        # archive. So the archive is kept, and the worker's sweep deletes it if it is unused.
        if key not in _in_process and (is_refused or not is_final):
            with suppress(Unavailable), storage_access():
                default_storage.delete(key)
        raise
    finally:
        _in_process.pop(key, None)


def find_in_process(key: str) -> File[Any] | None:
    """Returns the upload, if it is in this process and not in the storage."""
    return _in_process.get(key)


def ensure_stored(key: str) -> None:
    """Makes sure that the upload is in the storage, for another process."""
    if (file := _in_process.pop(key, None)) is not None:
        _save(key, file)


def _save(key: str, file: File[Any]) -> None:
    with storage_access():
        # The wrapper keeps the client's file name and content type out of S3's metadata.
        default_storage.save(key, File(file))


def temporary_file() -> IO[bytes]:
    """Returns an unnamed file, which does not outlive a killed process. Raises `OSError`."""
    return tempfile.TemporaryFile(dir=_temporary_folder())


def has_room(size: int) -> bool:
    """Returns whether the disk has room for `size` bytes, plus a reserve. Raises `OSError`."""
    return shutil.disk_usage(_temporary_folder()).free >= size + _SPARE_BYTES


def _temporary_folder() -> Path:
    folder: Path = settings.ARRIVING_UPLOADS_DIR or Path(tempfile.gettempdir())
    folder.mkdir(parents=True, exist_ok=True)
    return folder


@contextmanager
def storage_access() -> Iterator[None]:
    """Wraps a call to the storage, and raises `Unavailable` if the storage is full or down.

    `FileNotFoundError` passes through unchanged.
    """
    try:
        with storage_threads.storage_slot(), _breaker.guard():
            yield
    except FileNotFoundError:
        raise
    except _list_storage_errors() as error:
        raise report_failure(error) from error


def report_failure(error: Exception) -> Unavailable:
    """Logs and counts a failure of the storage. Returns the error for the client."""
    log.warning("the storage of files failed: %s", error)
    STORAGE_FAILURES.inc()
    return Unavailable.of_backend("files can't be stored or read now: try again later")


def _list_storage_errors() -> tuple[type[Exception], ...]:
    """Returns the storage's error classes. Only installations with S3 import its client."""
    boto = sys.modules.get("botocore.exceptions")
    return (OSError, boto.BotoCoreError, boto.ClientError) if boto else (OSError,)
