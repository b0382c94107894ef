"""Copies files block by block, and makes the copies survive a power failure."""

import errno
import hashlib
import os
import shutil
from contextlib import suppress
from pathlib import Path
from typing import IO

from upkeep.backups.manifest import hash_file

BLOCK_BYTES = 1 << 20
# The site may be on the same disk, and must not find it full.
SPARE_BYTES = 50_000_000


def write(source: IO[bytes], target: Path, mode: int = 0o600) -> str:
    """Creates the file. Returns its SHA-256."""
    digest = hashlib.sha256()
    target.parent.mkdir(parents=True, exist_ok=True)
    with open(target, "xb", opener=lambda path, flags: os.open(path, flags, mode)) as copy:
        while block := source.read(BLOCK_BYTES):
            require_room(target.parent, len(block))
            digest.update(block)
            copy.write(block)
        copy.flush()
        os.fsync(copy.fileno())
    return digest.hexdigest()


def link_if_equal(earlier: Path, target: Path, digest: str) -> bool:
    """Makes `target` a hard link to `earlier` if that has this SHA-256.

    It reads the whole file, so that no damage passes from one backup to the next. Returns False
    also if the file system has no links, or the file has too many.
    """
    with suppress(OSError):
        if not earlier.is_symlink() and earlier.is_file() and hash_file(earlier) == digest:
            target.parent.mkdir(parents=True, exist_ok=True)
            target.hardlink_to(earlier)
            return True
    return False


def require_room(folder: Path, size: int) -> None:
    usage = shutil.disk_usage(folder)
    if usage.total and usage.free < size + SPARE_BYTES:  # some network file systems report zeros
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC), str(folder))


def sync_folder(folder: Path) -> None:
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    except OSError as error:
        if error.errno not in (errno.EINVAL, errno.ENOTSUP):  # the file system can't
            raise
    finally:
        os.close(descriptor)


def sync_folders(top: Path) -> None:
    for folder, _, _ in os.walk(top):
        sync_folder(Path(folder))


def replace_text(file: Path, text: str) -> None:
    """Writes a file that only its owner can read, whole or not at all."""
    aside = file.with_name(f"{file.name}.new")
    aside.unlink(missing_ok=True)
    aside.touch(mode=0o600)
    with aside.open("w", encoding="utf-8") as stream:
        stream.write(text)
        stream.flush()
        os.fsync(stream.fileno())
    aside.replace(file)
    sync_folder(file.parent)
