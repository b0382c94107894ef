"""Names the variable behind an error, and the file that has set it. It needs no settings."""
# ruff: noqa: TID251 it explains errors of the settings

import os
import re
from collections.abc import Mapping
from pathlib import Path

from upkeep.program import COMPOSE_VARIABLES, IS_COMPOSE

_LEADING_NAME_PATTERN = re.compile(r"^[A-Z][A-Z0-9_]+(?=:| needs )")
_SERVER_VARIABLE_BY_CLIENT = {
    "psycopg2": "DATABASE_URL",
    "redis": "REDIS_URL",
    "pika": "RABBITMQ_URL",
    "elastic_transport": "ELASTICSEARCH_URL",
}

_sources: dict[str, tuple[Path, str]] = {}  # the file and the value of each variable


def record(file: Path, variables: Mapping[str, str]) -> None:
    _sources.update({name: (file, value) for name, value in variables.items()})


def describe(name: str) -> str:
    """Returns the variable's name, with its file unless the environment has overridden it."""
    if IS_COMPOSE and name in COMPOSE_VARIABLES:
        return f"{name} in compose.yaml"
    if name in _sources and _sources[name][1] == os.environ.get(name):
        return f"{name} in {format_host_path(_sources[name][0])}"
    return name


def add_to_message(message: str) -> str:
    """Adds the file to a message that begins with a variable's name."""
    return _LEADING_NAME_PATTERN.sub(lambda match: describe(match[0]), message)


def format_cause(error: BaseException) -> str:
    """Returns a note such as " (see REDIS_URL in /srv/.env)", or "" if no variable is at fault."""
    name = _find_folder_variable(error) or _find_server_variable(error)
    return f" (see {describe(name)})" if name and os.environ.get(name) else ""


def format_host_path(path: Path) -> str:
    """Returns the path as the operator sees it. A container's /config is `config` on the host."""
    if IS_COMPOSE and path.is_relative_to(config := Path(os.environ["ENV_FILE"]).parent):
        return str("config" / path.relative_to(config))
    return str(path)


def _find_folder_variable(error: BaseException) -> str | None:
    if not isinstance(error, OSError) or not isinstance(error.filename, str | Path):
        return None
    path = Path(error.filename).absolute()
    folders = {
        name: Path(value).absolute()
        for name in ("MEDIA_DIR", "DATA_DIR")  # the first is often inside the second
        if (value := os.environ.get(name))
    }
    around = [name for name, folder in folders.items() if path.is_relative_to(folder)]
    # If a folder can't be created, the error may name one of its parents.
    below = [name for name, folder in reversed(folders.items()) if folder.is_relative_to(path)]
    return next(iter(around + below), None)


def _find_server_variable(error: BaseException) -> str | None:
    client = type(error).__module__.partition(".")[0]
    name = _SERVER_VARIABLE_BY_CLIENT.get(client)
    if name == "DATABASE_URL" and any(key.endswith("_DATABASE_URL") for key in os.environ):
        return None  # the error does not tell which of the databases has failed
    return name or (_find_server_variable(error.__cause__) if error.__cause__ else None)
