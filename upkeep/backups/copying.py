"""Copies files block by block, and makes the copies survive a power failure."""

import errno
import hashlib
import os
import shutil
from contextlib import suppress
from pathlib import Path
from typing import IO

from common.storage.checksums import hash_file

BLOCK_BYTES = 1 << 20
# This much disk space is left free, because the running site may use the same disk.
SPARE_BYTES = 50_000_000


def write(source: IO[bytes], target: Path, mode: int = 0o600) -> str:
    """Copies the stream into a new file. Returns its SHA-256."""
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


def link_if_equal(earlier_file: Path, target: Path, digest: str) -> bool:
    """Makes `target` a hard link to `earlier_file` if that file's SHA-256 equals `digest`.

    It reads the whole file, so that no damage passes from one backup to the next. Returns whether
    the link was made. That fails if the file system does not support hard links, or the file has
    too many.
    """
    with suppress(OSError):
        if (
            not earlier_file.is_symlink()
            and earlier_file.is_file()
            and hash_file(earlier_file) == digest
        ):
            target.parent.mkdir(parents=True, exist_ok=True)
            target.hardlink_to(earlier_file)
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
        if error.errno not in (errno.EINVAL, errno.ENOTSUP):  # the file system can't sync a folder
            raise
    finally:
        os.close(descriptor)


def sync_folders(top: Path) -> None:
    for folder, _, _ in os.walk(top):
        sync_folder(Path(folder))


def replace_text(file: Path, text: str) -> None:
    """Atomically writes a file that only its owner can read."""
    temporary_file = file.with_name(f"{file.name}.new")
    temporary_file.unlink(missing_ok=True)
    temporary_file.touch(mode=0o600)
    with temporary_file.open("w", encoding="utf-8") as stream:
        stream.write(text)
        stream.flush()
        os.fsync(stream.fileno())
    temporary_file.replace(file)
    sync_folder(file.parent)
