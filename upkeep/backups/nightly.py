"""Runs `manage.py backup` every night, and after a missed night, where no systemd timer does.

Usage: python -m upkeep.backups.nightly FOLDER [options of `backup`]

This process loads no settings. So it needs little memory, holds no lock that would stop a restore,
and each backup reads the current `.env`.
"""

import signal
import subprocess
import sys
import time
from collections.abc import Sequence
from datetime import datetime, timedelta
from pathlib import Path

from django.core.management.base import CommandError

from upkeep.backups.folder import read_manifests

_HOUR, _MINUTE = 3, 30  # in local time, as in microblog-backup.timer
_TICK_SECONDS = 60
# The pause doubles after each failure. The first is short, because PostgreSQL may be starting.
_FIRST_PAUSE_SECONDS, _LONGEST_PAUSE_SECONDS = 10, 4 * 3600


def is_due(folder: Path, now: datetime) -> bool:
    """Returns whether the folder lacks a backup from the last night or later.

    A backup from the future does not count, because a wrong clock would otherwise stop all backups.
    """
    night = now.replace(hour=_HOUR, minute=_MINUTE, second=0, microsecond=0)
    if night > now:
        night -= timedelta(days=1)
    try:
        manifests = read_manifests(folder).values()
    except OSError, CommandError:  # `backup` meets the same error, and explains it
        return True
    times = (datetime.fromisoformat(manifest.created_at) for manifest in manifests)
    return not any(night <= created_at <= now for created_at in times)


def run(folder: Path, options: Sequence[str]) -> None:
    command = [sys.executable, "manage.py", "backup", str(folder), *options]
    pause = _FIRST_PAUSE_SECONDS
    while True:
        if is_due(folder, datetime.now().astimezone()):
            subprocess.run(command, check=False)  # noqa: S603 the operator's own options
            time.sleep(pause)
            pause = min(2 * pause, _LONGEST_PAUSE_SECONDS)
        else:
            pause = _FIRST_PAUSE_SECONDS
            time.sleep(_TICK_SECONDS)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())  # it also ends a running backup
    run(Path(sys.argv[1]), sys.argv[2:])
