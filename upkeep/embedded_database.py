"""The embedded database: one process at a time serves it, after migrating and seeding it."""

import fcntl
from pathlib import Path
from typing import IO

from django.conf import settings
from django.core.management import call_command
from django.core.management.base import CommandError

_lock_file: IO[str] | None = None


def claim(url: str) -> None:
    """Locks the data for this process and its forks until they end.

    Timelines and wake-ups are in one process's memory, so a second process would serve stale data.
    The lock file holds the server's URL, for `doctor`.
    """
    global _lock_file
    settings.DATA_DIR.mkdir(mode=0o700, parents=True, exist_ok=True)
    file = _lock_path().open("a")
    try:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        file.close()
        raise CommandError(
            f"another process serves the data in {settings.DATA_DIR}: "
            "stop it, or give this one a folder of its own with DATA_DIR=…"
        ) from None
    file.truncate(0)
    file.write(url)
    file.flush()
    _lock_file = file


def release() -> None:
    """Lets another process claim the data."""
    global _lock_file
    if _lock_file is not None:
        _lock_file.close()
        _lock_file = None


def is_claimed_by_another() -> bool:
    if _lock_file is not None or not _lock_path().exists():
        return False
    with _lock_path().open() as file:
        try:
            fcntl.flock(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
        except BlockingIOError:
            return True
    return False


def last_url() -> str | None:
    """Returns the URL of the process that claimed the data, whether or not it still runs."""
    try:
        return _lock_path().read_text() or None
    except FileNotFoundError:
        return None


def _lock_path() -> Path:
    return Path(settings.DATA_DIR, "serving.lock")


def seed(*, is_public: bool, if_new: bool) -> None:
    """Writes the demo data, unless it exists.

    alice becomes an administrator only if the server listens on loopback, because her password is
    public.
    """
    admin = settings.EMBEDDED_DATABASE and not is_public
    call_command("seed_demo", admin=admin, if_new=if_new, verbosity=0)
