"""Uploads on their way from the process that received them to the service that takes them.

A call between processes is one JSON message. So the file goes into the storage that all share
(Django's `default_storage`), and the call names its key:

    with uploads.stored(request.FILES["file"]) as key:
        media.upload(file=key)

After a call that succeeds, the service deletes the file.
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
from django.core.files.storage import default_storage

from common.breakers import Breaker
from common.errors import Unavailable
from common.media_limits import MEGABYTE
from common.observability.metrics import STORAGE_FAILURES

log = logging.getLogger(__name__)

FOLDER = "uploads"
KEY = re.compile(rf"{FOLDER}/[0-9a-f]{{32}}")

_SPARE_BYTES = 2000 * MEGABYTE  # the database may be on the same disk
_TIMEOUTS = ("ConnectTimeoutError", "ReadTimeoutError")  # of S3's client
_breaker = Breaker("the storage", lambda kind, _: kind.__name__ in _TIMEOUTS)


@contextmanager
def stored(file: "File[Any]") -> Iterator[str]:
    """Streams the file into the storage, and gives its key. Deletes it if the block raises."""
    key = f"{FOLDER}/{secrets.token_hex(16)}"
    try:
        with reaching_storage():
            # Without the client's name and type, which S3 would keep.
            default_storage.save(key, File(file))
        yield key
    except Exception:
        with suppress(Unavailable), reaching_storage():
            default_storage.delete(key)
        raise


def temporary_file() -> IO[bytes]:
    """Has no name, so it does not outlive a killed process. Raises `OSError`."""
    return tempfile.TemporaryFile(dir=_temporary_folder())


def has_room(size: int) -> bool:
    """Whether so many bytes of temporary files leave room to spare. Raises `OSError`."""
    return shutil.disk_usage(_temporary_folder()).free >= size + _SPARE_BYTES


def _temporary_folder() -> Path:
    folder: Path = settings.ARRIVING_UPLOADS_DIR or Path(tempfile.gettempdir())
    folder.mkdir(parents=True, exist_ok=True)
    return folder


@contextmanager
def reaching_storage() -> Iterator[None]:
    """Raises `Unavailable` if the storage is full or down. A missing file keeps its own error."""
    try:
        with _breaker.guard():
            yield
    except FileNotFoundError:
        raise
    except _list_storage_errors() as error:
        raise report_failure(error) from error


def report_failure(error: Exception) -> Unavailable:
    """Logs and counts it. Returns the error for the client."""
    log.warning("the storage of files failed: %s", error)
    STORAGE_FAILURES.inc()
    return Unavailable("files can't be stored or read now: try again later")


def _list_storage_errors() -> tuple[type[Exception], ...]:
    """Only installations with S3 import its client."""
    boto = sys.modules.get("botocore.exceptions")
    return (OSError, boto.BotoCoreError, boto.ClientError) if boto else (OSError,)
