"""Reads and moves large stored files, without copying them into memory or to the local disk.

Each function raises `Unavailable` while the storage is down.
"""

import io
from contextlib import closing
from pathlib import Path
from typing import Any, BinaryIO

from django.core.files.storage import FileSystemStorage, default_storage

from common.limits.media import MEGABYTE
from common.storage.uploads import storage_access


class RangeStream:
    """A byte range of a stored file, as a stream. Raises `FileNotFoundError`."""

    def __init__(self, key: str, byte_range: range) -> None:
        self._remaining_bytes = len(byte_range)
        with storage_access():
            storage: Any = default_storage
            if isinstance(storage, FileSystemStorage):
                self._stream: Any = storage.open(key)
                self._stream.seek(byte_range.start)
            else:
                self._stream = storage.stream(key, byte_range)

    def read(self, size: int) -> bytes:
        block: bytes = self._stream.read(min(size, self._remaining_bytes))
        self._remaining_bytes -= len(block)
        return block

    def close(self) -> None:
        self._stream.close()


class _SeekableFile(io.RawIOBase):
    """A stored file that requests a range from the storage for each read."""

    def __init__(self, key: str) -> None:
        self._key, self._position = key, 0
        with storage_access():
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
        byte_range = range(self._position, self._size)[: len(buffer)]
        if not byte_range:
            return 0
        with closing(RangeStream(self._key, byte_range)) as stream, storage_access():
            block = stream.read(len(byte_range))
        buffer[: len(block)] = block
        self._position += len(block)
        return len(block)


def open_seekable(key: str) -> BinaryIO:
    """Opens a file that fetches only the bytes that are read. Raises `FileNotFoundError`."""
    return io.BufferedReader(_SeekableFile(key), MEGABYTE)


def move(key: str, new_key: str) -> None:
    """Renames a file in a local folder. `uploads.stored` gives a bucket's file its final key."""
    with storage_access():
        target = Path(default_storage.path(new_key))
        target.parent.mkdir(parents=True, exist_ok=True)
        Path(default_storage.path(key)).rename(target)
