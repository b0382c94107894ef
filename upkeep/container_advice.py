"""Remedies that differ in the containers of deploy/one-server/compose.yaml."""

import os
from pathlib import Path

from common.addresses import is_loopback
from upkeep.program import IS_COMPOSE

_CHOWN_ARGUMENTS = "--recursive 10001"  # the Dockerfile's user
# The host has no path for a volume, and the containers have no capabilities.
_CHOWN_IN_CONTAINER = (
    "docker compose run --rm --user 0 --cap-add CHOWN --cap-add DAC_OVERRIDE "
    "--entrypoint chown manage"
)


def advise_on_owner(path: Path, *, otherwise: str) -> str:
    """Returns the remedy for a file or folder that the site's user may not use."""
    if not IS_COMPOSE:
        return otherwise
    file, backups, data = (
        Path(os.environ[name])  # noqa: TID251 the settings may be unreadable
        for name in ("ENV_FILE", "BACKUP_DIR", "DATA_DIR")
    )
    for folder, command in (
        (file.parent, f"chown {_CHOWN_ARGUMENTS} config"),
        (backups, f"chown {_CHOWN_ARGUMENTS} {backups}"),
        (data, f"{_CHOWN_IN_CONTAINER} {_CHOWN_ARGUMENTS} {data}"),
    ):
        if path.is_relative_to(folder):
            return f"give it to the site's user with `{command}`"
    return f"use a path in {backups} or {file.parent}, which the container shares with the host"


def advise_on_mail_host(host: str, error: Exception, *, otherwise: str) -> str:
    """Returns the remedy for a mail server that has failed with this error."""
    is_local = is_loopback(f"[{host}]")
    if not (IS_COMPOSE and is_local and isinstance(error, ConnectionError)):
        return otherwise
    return (
        f"{host} is the container itself, so name a mail server on the host "
        "by the host's domain in EMAIL_URL"
    )
