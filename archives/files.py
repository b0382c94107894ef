"""Stores the files of jobs, in one folder per job.

An export is stored in chunks while it is written. So no step takes long, and no machine needs room
for all of it. Each function raises `Unavailable` while the storage is down.
"""

from contextlib import suppress
from typing import IO

from django.core.files import File
from django.core.files.storage import default_storage

from common.ids import parse_id
from common.limits.media import MEGABYTE
from common.storage import uploads
from common.storage.stored_files import RangeStream
from common.storage.uploads import storage_access

FOLDER = "archives"
CHUNK_BYTES = 4 * MEGABYTE


def upload_key(job_id: int) -> str:
    return f"{FOLDER}/{job_id}/upload"


def _chunk_key(job_id: int, run: int, offset: int) -> str:
    return f"{FOLDER}/{job_id}/{run}-{offset // CHUNK_BYTES}"


def temporary_file() -> IO[bytes]:
    with storage_access():
        return uploads.temporary_file()


class ChunkWriter:
    """A non-seekable output stream. Call `finish` before `close`, or the last chunk is lost."""

    def __init__(self, job_id: int, run: int) -> None:
        self._job_id, self._run = job_id, run
        self._chunk = temporary_file()
        self.size = 0

    def write(self, data: bytes) -> int:
        rest = memoryview(data)
        while rest and not self._chunk.closed:
            with storage_access():
                written = self._chunk.write(rest[: CHUNK_BYTES - self.size % CHUNK_BYTES])
            self.size += written
            rest = rest[written:]
            if self.size % CHUNK_BYTES == 0:
                self._store()
        return len(data)

    def flush(self) -> None:
        """Does nothing: all chunks but the last must be full."""

    def finish(self) -> None:
        if self.size % CHUNK_BYTES:
            self._store()

    def close(self) -> None:
        self._chunk.close()

    def _store(self) -> None:
        key = _chunk_key(self._job_id, self._run, self.size - 1)
        with storage_access(), self._chunk:
            default_storage.save(key, File(self._chunk))
        self._chunk = temporary_file()


class ChunkReader:
    """A stream over a byte range of an export. Raises `FileNotFoundError`."""

    def __init__(self, job_id: int, run: int, byte_range: range) -> None:
        self._job_id, self._run, self._remaining = job_id, run, byte_range
        self._chunk = self._open()

    def read(self, size: int) -> bytes:
        block = self._chunk.read(size)
        if self._remaining and not block:
            self._chunk.close()
            self._chunk = self._open()
            block = self._chunk.read(size)
        self._remaining = self._remaining[len(block) :]
        return block

    def close(self) -> None:
        self._chunk.close()

    def _open(self) -> RangeStream:
        chunk_range = range(self._remaining.start % CHUNK_BYTES, CHUNK_BYTES)[
            : len(self._remaining)
        ]
        return RangeStream(_chunk_key(self._job_id, self._run, self._remaining.start), chunk_range)


def is_complete(job_id: int, run: int, size: int) -> bool:
    """Returns whether the storage has all chunks of an export."""
    chunks = {_chunk_key(job_id, run, offset) for offset in range(0, size, CHUNK_BYTES)}
    return chunks <= set(list_keys(job_id))


def list_job_ids() -> list[int]:
    folders, _ = _list(FOLDER)
    return [id for name in folders if (id := parse_id(name))]


def list_keys(job_id: int) -> list[str]:
    _, names = _list(f"{FOLDER}/{job_id}")
    return [f"{FOLDER}/{job_id}/{name}" for name in names]


def delete(key: str) -> None:
    with storage_access():
        default_storage.delete(key)


def delete_folder(job_id: int) -> None:
    for key in (*list_keys(job_id), f"{FOLDER}/{job_id}"):
        delete(key)


def _list(folder: str) -> tuple[list[str], list[str]]:
    with suppress(FileNotFoundError), storage_access():
        return default_storage.listdir(folder)
    return [], []
