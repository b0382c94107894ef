"""A lock that keeps a restore from running while a server or a backup uses the data folder.

The lock is taken on the folder itself, so a server does not need write permission there.
"""

import fcntl
import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from django.conf import settings
from django.core.management.base import CommandError

from upkeep.program import COMMANDS, PROGRAM


def find_marker() -> Path:
    """Returns the path of the file that exists while the data is half restored."""
    return Path(settings.DATA_DIR, "restoring.json")


def lock_shared() -> None:
    """Holds the lock until this process and its forks end. Raises during an unfinished restore."""
    with suppress(FileNotFoundError, PermissionError):
        _lock(fcntl.LOCK_SH, f"a restore is running in {settings.DATA_DIR}: wait for it")
    refuse_unfinished_restore()


def refuse_unfinished_restore() -> None:
    if os.path.exists(find_marker()):
        raise CommandError(
            f"a restore into {settings.DATA_DIR} was interrupted: run {PROGRAM} restore again"
        )


@contextmanager
def lock_exclusive() -> Iterator[None]:
    settings.DATA_DIR.mkdir(mode=0o700, parents=True, exist_ok=True)
    descriptor = _lock(
        fcntl.LOCK_EX,
        f"the site, a backup or another restore is running in {settings.DATA_DIR}: stop it first"
        + (f"; `{COMMANDS.stop}` stops the site" if COMMANDS.stop else ""),
    )
    try:
        yield
    finally:
        os.close(descriptor)


def _lock(kind: int, refusal: str) -> int:
    descriptor = os.open(settings.DATA_DIR, os.O_RDONLY)
    try:
        fcntl.flock(descriptor, kind | fcntl.LOCK_NB)
    except BlockingIOError:
        os.close(descriptor)
        raise CommandError(refusal) from None
    except OSError:
        pass  # NFS can't lock a folder. A restore also looks for connections to the databases.
    return descriptor
