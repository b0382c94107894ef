"""Finds out whether a folder's disk takes files, without writing to it."""

import errno
import os
from pathlib import Path

# A disk counts as full below this size, which is that of one file of PostgreSQL's write-ahead log.
MIN_FREE_BYTES = 16 * 1024 * 1024
FULL_ERRORS = (errno.ENOSPC, errno.EDQUOT)


def find_write_error(folder: Path) -> int | None:
    """Returns the `errno` that a new file in the folder would get. It does not see quotas.

    For a missing folder, it checks the nearest parent, because the site creates the folder.
    """
    try:
        folder = next(path for path in (folder, *folder.absolute().parents) if path.exists())
        disk = os.statvfs(folder)
    except OSError as error:
        return error.errno
    if not folder.is_dir():
        return errno.ENOTDIR
    if disk.f_flag & os.ST_RDONLY:
        return errno.EROFS
    # Some file systems report neither a size nor a number of inodes.
    if disk.f_blocks and disk.f_bavail * disk.f_frsize < MIN_FREE_BYTES:
        return errno.ENOSPC
    if disk.f_files and not disk.f_favail:
        return errno.ENOSPC
    return None if os.access(folder, os.W_OK | os.X_OK) else errno.EACCES


def require_writable(folder: Path) -> None:
    """Raises `OSError` if the folder would take no new file."""
    if code := find_write_error(folder):
        raise OSError(code, os.strerror(code), str(folder))
