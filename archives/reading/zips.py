"""Reads a ZIP with limits on its size. Its entries' names are never used as file system paths."""

import re
import shutil
import struct
import zipfile
import zlib
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from typing import IO

from django.utils.translation import gettext as _

from archives.reading.json_records import Json, read_objects
from archives.reading.records import (
    MAX_ENTRIES,
    MAX_TEXT_BYTES,
    MAX_UNPACKED_BYTES,
    Attachment,
    Unreadable,
    excerpt,
)
from common.languages import format_number
from common.limits.media import MEGABYTE

# macOS packs a second entry with the attributes of each file.
_MACOS_METADATA_FOLDER = "__macosx/"
_MAX_DIRECTORY_ENTRIES = 2 * MAX_ENTRIES
_MAX_DIRECTORY_BYTES = 300 * _MAX_DIRECTORY_ENTRIES
# Matches the end record of a ZIP64, and captures the number of entries.
_ZIP64_END_PATTERN = re.compile(rb"PK\x06\x06.{28}(.{8})", re.DOTALL)
_END_BYTES = 98  # the trailer of a ZIP64 without a comment
_CORRUPTION_ERRORS = (
    zipfile.BadZipFile,
    zlib.error,
    struct.error,
    EOFError,
    ValueError,
    NotImplementedError,
)
# `zipfile` unpacks other methods without a limit on memory, or not at all.
_COMPRESSION_METHODS = (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)
_ENCRYPTED_FLAG = 0x1


class _LimitedFile:
    """A file wrapper that refuses a huge central directory, which is the ZIP's list of files.

    `zipfile` reads that list in one call and parses all of it.
    """

    def __init__(self, file: IO[bytes]) -> None:
        self._file = file
        self.seek, self.tell, self.seekable = file.seek, file.tell, file.seekable

    def read(self, size: int = -1, /) -> bytes:
        if size > _MAX_DIRECTORY_BYTES:
            raise _too_many_files_error()
        content = self._file.read(size)
        # Only the central directory is read in pieces of this size.
        if size > 4 * MEGABYTE and content.count(b"PK\1\2") > _MAX_DIRECTORY_ENTRIES:
            raise _too_many_files_error()
        return content


class Zip:
    """An open ZIP. Its paths are in lower case, with forward slashes."""

    def __init__(self, file: IO[bytes]) -> None:
        self._size = file.seek(0, 2)
        file.seek(max(self._size - _END_BYTES, 0))
        end = _ZIP64_END_PATTERN.match(file.read(_END_BYTES))
        if end and int.from_bytes(end[1], "little") > _MAX_DIRECTORY_ENTRIES:
            raise _too_many_files_error()
        try:
            self._zip = zipfile.ZipFile(_LimitedFile(file))
        except _CORRUPTION_ERRORS:
            raise Unreadable(_("is a damaged or incomplete ZIP; download it again")) from None
        entries = [
            entry
            for entry in self._zip.infolist()
            if _MACOS_METADATA_FOLDER not in entry.filename.lower()
        ]
        if len(entries) > MAX_ENTRIES:
            raise _too_many_files_error()
        if sum(entry.file_size for entry in entries) > MAX_UNPACKED_BYTES:
            raise Unreadable(
                _("must unpack to at most %(limit)s MB")
                % {"limit": format_number(MAX_UNPACKED_BYTES // MEGABYTE)}
            )
        self._entries = {entry.filename.replace("\\", "/").lower(): entry for entry in entries}
        self._text_bytes = 0
        self._taken: set[zipfile.ZipInfo] = set()

    def find(self, pattern: str, folder: str | None = None) -> list[str]:
        """Returns the matching paths in the folder (by default in any), shortest first."""
        start = "(?:.*/)?" if folder is None else re.escape(folder)
        paths = filter(re.compile(f"{start}(?:{pattern})").fullmatch, self._entries)
        return sorted(paths, key=lambda path: (len(path), path))

    def has_content(self, path: str) -> bool:
        return path in self._entries and self._entries[path].file_size > 0

    @contextmanager
    def open_text(self, path: str) -> Iterator[IO[bytes]]:
        self._text_bytes += self._entries[path].file_size
        if self._text_bytes > MAX_TEXT_BYTES:
            raise Unreadable(
                _("must unpack to at most %(limit)s MB of text")
                % {"limit": format_number(MAX_TEXT_BYTES // MEGABYTE)}
            )
        with self._open(self._entries[path]) as file:
            yield file

    def read_objects(self, pattern: str, folder: str) -> Iterator[tuple[str, Json]]:
        """Yields the objects of all files that match."""
        for path in self.find(pattern, folder):
            with self.open_text(path) as file:
                yield from read_objects(file, path.removeprefix(folder))

    def read_object(self, pattern: str, folder: str) -> Json:
        """Returns the first object of the file, or an empty one if the file is missing."""
        return next((entry for _where, entry in self.read_objects(pattern, folder)), {})

    def take_attachment(
        self,
        path: str,
        alt: str,
        *,
        is_gif: bool = False,
        focus: tuple[float, float] = (0, 0),
        name: str = "",
    ) -> Attachment | None:
        """Returns the file as an attachment, or None if it is missing or was already taken.

        Each file is returned only once. Otherwise many references to one file could exceed the
        limit on the unpacked size.
        """
        entry = self._entries.get(path.lower())
        if entry is None or entry in self._taken:
            return None
        self._taken.add(entry)
        return Attachment(
            size=entry.file_size,
            alt=alt,
            copy_to=partial(self._copy, entry),
            is_gif=is_gif,
            focus=focus,
            name=name,
        )

    def _copy(self, entry: zipfile.ZipInfo, target: IO[bytes]) -> None:
        with self._open(entry) as file:
            shutil.copyfileobj(file, target)

    @contextmanager
    def _open(self, entry: zipfile.ZipInfo) -> Iterator[IO[bytes]]:
        if entry.flag_bits & _ENCRYPTED_FLAG:
            raise Unreadable(_("has a password; pack it without one"))
        if entry.compress_type not in _COMPRESSION_METHODS:
            raise Unreadable(_("has an unusual compression; pack it with the method Deflate"))
        damage_error = Unreadable(
            _("is damaged in %(file)s; download it again") % {"file": excerpt(entry.filename)}
        )
        if not 0 <= entry.header_offset < self._size:
            raise damage_error
        try:
            with self._zip.open(entry) as file:
                yield file
        except _CORRUPTION_ERRORS as error:
            raise damage_error from error


def folder_of(path: str) -> str:
    """Returns the path's folder with a trailing slash, or "" at the top level."""
    return path[: path.rfind("/") + 1]


def _too_many_files_error() -> Unreadable:
    return Unreadable(
        _("must hold at most %(limit)s files; pack only the tweets and their pictures")
        % {"limit": format_number(MAX_ENTRIES)}
    )
