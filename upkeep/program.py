"""The commands that an operator types on this installation, for messages that name a command.

The module reads the environment when it is imported, which is before `.env` is loaded.
"""

import os
import pwd
import shlex
import sys
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

INSTALLED_NAME = "microblog"
SERVICE_FILE = "etc/systemd/system/microblog.service"  # `init` writes it beside `.env`
# deploy/one-server/compose.yaml sets these variables, whatever `.env` says.
COMPOSE_VARIABLES = ("DATA_DIR", "MEDIA_DIR", "BACKUP_DIR", "DATABASE_URL", "REDIS_URL")


@dataclass(frozen=True, kw_only=True)
class Commands:
    """The commands of an installation. All but `manage` are empty if they are not known."""

    manage: str
    start: str = ""
    stop: str = ""
    restart: str = ""
    start_servers: str = ""
    site_log: str = ""
    proxy_log: str = ""
    back_up: str = ""  # a service that makes a backup, and its log


_COMPOSE_COMMANDS = Commands(
    manage="docker compose run --rm manage",
    start="docker compose up --wait",
    stop="docker compose stop site backup",
    restart="docker compose restart site && docker compose up --wait",
    start_servers="docker compose up --wait",
    site_log="docker compose logs site",
    proxy_log="docker compose logs caddy",
)


def find_program(script: Path) -> str:
    """Returns the command's name for the script that Python runs."""
    if script.name == "__main__.py":  # python -m microblog
        script = script.parent
    # pipx can install it with a suffix
    return script.name if script.name.startswith(INSTALLED_NAME) else "manage.py"


def find_commands(script: Path, environment: Mapping[str, str]) -> Commands:
    """Returns the commands of Compose or of systemd, if `script` belongs to such a site.

    A trial restore has an empty ENV_FILE. It gets neither, as they would act on the real site.
    """
    if _is_compose(environment):
        return _COMPOSE_COMMANDS
    program, configured_file = find_program(script), environment.get("ENV_FILE")
    default_file = script.absolute().with_name(".env")
    file = Path(configured_file).absolute() if configured_file else default_file
    if configured_file == "" or not (user := _find_owner(file.parent / SERVICE_FILE)):
        return Commands(manage=program)
    words = [] if user == "root" else ["sudo", "-u", user]
    if file != default_file:
        words += ["env", f"ENV_FILE={file}"]
    return Commands(
        manage=shlex.join([*words, sys.executable, str(script.absolute())]),
        start="systemctl start microblog",
        stop="systemctl stop microblog",
        restart="systemctl restart microblog",
        start_servers="systemctl start postgresql redis-server",
        site_log="journalctl -u microblog",
        proxy_log="journalctl -u caddy",
        back_up="systemctl start microblog-backup; journalctl -u microblog-backup -n 20",
    )


def mention(command: str) -> str:
    """Returns the words that add a command to a remedy, or "" if it is not known."""
    return f" with `{command}`" if command else ""


def _is_compose(environment: Mapping[str, str]) -> bool:
    """Recognizes deploy/one-server/compose.yaml by the variables that it gives its containers."""
    names = ("ENV_FILE", "SINGLE_PROCESS", "DATA_DIR", "MEDIA_DIR", "BACKUP_DIR")
    return all(map(environment.get, names)) and Path(environment["DATA_DIR"]).name == "site"


def _find_owner(file: Path) -> str | None:
    with suppress(OSError, KeyError):
        return pwd.getpwuid(file.stat().st_uid).pw_name
    return None


COMMANDS = find_commands(Path(sys.argv[0]), os.environ)  # noqa: TID251 the settings come later
PROGRAM = COMMANDS.manage
IS_COMPOSE = COMMANDS == _COMPOSE_COMMANDS
