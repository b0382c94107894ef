"""The remedies that several checks give."""

import errno
from pathlib import Path

from django.conf import settings

from upkeep.container_advice import advise_on_owner
from upkeep.disks import FULL_ERRORS
from upkeep.program import COMMANDS, mention

RESTART_REMEDY = (
    f"read the site's log{mention(COMMANDS.site_log)}, "
    f"and start or restart the site{mention(COMMANDS.restart)}"
)


def fit_to_processes(remedy: str) -> str:
    """Returns a remedy that names a `run_…` command only if the site has separate processes.

    Without RabbitMQ, one service runs the relay, the workers and the live updates.
    """
    return remedy if settings.RABBITMQ_URL else RESTART_REMEDY


def advise_on_disk(code: int | None, folder: Path, *, otherwise: str) -> str:
    """Returns the remedy for a folder that refuses files with this `errno`."""
    if code in FULL_ERRORS:
        return f"free space on the disk of {folder}"
    if code == errno.EROFS:
        return f"mount the disk of {folder} so that the site can write to it"
    if code in (errno.EACCES, errno.EPERM):
        return advise_on_owner(folder, otherwise=otherwise)
    return otherwise
