"""Writes the files of one backup, and their list of checksums."""

import os
from contextlib import suppress
from io import BytesIO
from pathlib import Path
from typing import IO

from common.storage.checksums import hash_file
from upkeep.backups import copying
from upkeep.backups.manifest import CHECKSUMS, MANIFEST, Entry, Manifest, iter_entries


class Writer:
    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.files = self.bytes = self.linked_bytes = 0
        folder.mkdir(mode=0o700)

    def find_size(self, name: str) -> int | None:
        with suppress(FileNotFoundError):
            return (self.folder / name).stat().st_size
        return None

    def write(self, name: str, source: IO[bytes]) -> None:
        self._add_entry(Entry(copying.write(source, self.folder / name), name))

    def link(self, name: str, earlier_file: Path, digest: str) -> bool:
        """Works like `copying.link_if_equal`."""
        if not copying.link_if_equal(earlier_file, self.folder / name, digest):
            return False
        self.linked_bytes += self._add_entry(Entry(digest, name))
        return True

    def add(self, name: str) -> None:
        """Records the checksum of a file that the caller has written into the folder."""
        self._add_entry(Entry(hash_file(self.folder / name), name))

    def remove(self, name: str) -> None:
        """Deletes a file. It rewrites the whole list of checksums, so it is for rare cases."""
        temporary_file = self.folder / f"{CHECKSUMS}.new"
        with temporary_file.open("w", encoding="utf-8") as stream:
            stream.writelines(
                entry.render() for entry in iter_entries(self.folder) if entry.name != name
            )
        temporary_file.replace(self.folder / CHECKSUMS)
        self.files -= 1
        self.bytes -= self.find_size(name) or 0
        (self.folder / name).unlink()

    def finish(self, manifest: Manifest) -> None:
        self.write(MANIFEST, BytesIO(manifest.render().encode()))
        with (self.folder / CHECKSUMS).open("rb") as stream:
            os.fsync(stream.fileno())
        copying.sync_folders(self.folder)

    def _add_entry(self, entry: Entry) -> int:
        """Adds the entry to the list of checksums. Returns the file's size."""
        with (self.folder / CHECKSUMS).open("a", encoding="utf-8") as stream:
            stream.write(entry.render())
        size = (self.folder / entry.name).stat().st_size
        self.files += 1
        self.bytes += size
        return size
