"""Reads and moves large files of the storage, without holding them in memory or on this machine.

Each function raises `Unavailable` while the storage is down.
"""

import io
from contextlib import closing
from pathlib import Path
from typing import Any, BinaryIO

from django.core.files.storage import FileSystemStorage, default_storage

from common.media_limits import MEGABYTE
from common.uploads import reaching_storage


class Part:
    """Some bytes of a stored file, as a stream. Raises `FileNotFoundError`."""

    def __init__(self, key: str, part: range) -> None:
        self._left = len(part)
        with reaching_storage():
            storage: Any = default_storage
            if isinstance(storage, FileSystemStorage):
                self._stream: Any = storage.open(key)
                self._stream.seek(part.start)
            else:
                self._stream = storage.stream(key, part)

    def read(self, size: int) -> bytes:
        block: bytes = self._stream.read(min(size, self._left))
        self._left -= len(block)
        return block

    def close(self) -> None:
        self._stream.close()


class _ByRanges(io.RawIOBase):
    """Each read asks the storage for a range."""

    def __init__(self, key: str) -> None:
        self._key, self._position = key, 0
        with reaching_storage():
            self._size = default_storage.size(key)

    def readable(self) -> bool:
        return True

    def seekable(self) -> bool:
        return True

    def seek(self, offset: int, whence: int = io.SEEK_SET) -> int:
        position = offset + (0, self._position, self._size)[whence]
        if position < 0:
            raise OSError("the position is before the start of the file")
        self._position = position
        return position

    def readinto(self, buffer: Any) -> int:
        wanted = range(self._position, self._size)[: len(buffer)]
        if not wanted:
            return 0
        with closing(Part(self._key, wanted)) as part, reaching_storage():
            block = part.read(len(wanted))
        buffer[: len(block)] = block
        self._position += len(block)
        return len(block)


def open_seekable(key: str) -> BinaryIO:
    """Fetches only the bytes that are read. Raises `FileNotFoundError`."""
    return io.BufferedReader(_ByRanges(key), MEGABYTE)


def move(key: str, new_key: str) -> None:
    """The bytes stay in the storage. A bucket moves 5 GB at most.

    Only processes of an earlier version leave a file to move in a bucket.
    """
    storage: Any = default_storage
    with reaching_storage():
        if isinstance(storage, FileSystemStorage):
            target = Path(storage.path(new_key))
            target.parent.mkdir(parents=True, exist_ok=True)
            Path(storage.path(key)).rename(target)
        else:
            source = {"Bucket": storage.bucket_name, "Key": key}
            storage.client.copy_object(Bucket=storage.bucket_name, Key=new_key, CopySource=source)
            storage.delete(key)
