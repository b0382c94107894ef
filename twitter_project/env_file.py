"""Reads and writes `.env`, the file with an installation's variables, without the settings.

If the file were not loaded, a command in a site's folder would fall back to the development
settings, and use the site's files with an empty database.
"""

import os
import re
from collections.abc import Mapping
from pathlib import Path

from django.core.exceptions import ImproperlyConfigured
from dotenv.parser import parse_stream

from twitter_project import folders
from upkeep import variable_sources
from upkeep.container_advice import advise_on_owner
from upkeep.program import IS_COMPOSE, PROGRAM

SETTINGS_VARIABLE = "DJANGO_SETTINGS_MODULE"
_NEEDS_NO_QUOTES = re.compile(r"[\w@%+=:,./-]*", re.ASCII)

_loaded_file: Path | None = None


def path() -> Path:
    """Returns the path in ENV_FILE, or else `.env` beside manage.py or in the data folder."""
    if configured_path := os.environ.get("ENV_FILE"):
        return Path(configured_path)
    return (folders.BASE_DIR if folders.IS_CHECKOUT else folders.find_data_folder()) / ".env"


def load(*, may_be_missing: bool = False) -> None:
    """Sets the file's variables that are not set yet. Does nothing if ENV_FILE is empty.

    The default file is used only if it sets DJANGO_SETTINGS_MODULE. Docker Compose's `.env` does
    not: its variables are meant for the containers. `may_be_missing` is for commands that create
    the file.
    """
    global _loaded_file
    configured_path = os.environ.get("ENV_FILE")
    if configured_path == "":
        return
    file = path()
    try:
        text = file.read_text(encoding="utf-8-sig")
    except (OSError, UnicodeError) as error:
        if isinstance(error, FileNotFoundError | NotADirectoryError):
            if may_be_missing or not configured_path:
                return
        elif not configured_path and SETTINGS_VARIABLE in os.environ:
            return  # for example, only root may read the file, and systemd has loaded it
        raise _explain_unreadable(file, error) from None
    if not configured_path and not re.search(
        rf"^\s*(export\s+)?{SETTINGS_VARIABLE}\s*=", text, re.MULTILINE
    ):
        return
    # Malformed lines are skipped under systemd, which has already set the variables and may accept
    # a syntax that this parser does not.
    variables = read(file, skip_malformed=SETTINGS_VARIABLE in os.environ)
    for name, value in variables.items():
        os.environ.setdefault(name, value)
    variable_sources.record(file, variables)
    _loaded_file = file


def loaded() -> Path | None:
    """Returns the file that `load` has read, if any."""
    return _loaded_file


def read(file: Path, *, skip_malformed: bool = False) -> dict[str, str]:
    """Returns the file's variables. As in systemd, a `$` in a value is an ordinary character."""
    with file.open(encoding="utf-8-sig") as stream:
        lines = list(parse_stream(stream))
    for line in lines:
        if not skip_malformed and (line.error or (line.key and line.value is None)):
            text = line.original.string  # begins with the blank lines before it
            number = line.original.line + text[: -len(text.lstrip())].count("\n")
            raise ImproperlyConfigured(
                f"{variable_sources.format_host_path(file)}: "
                f"line {number} must have the form NAME=value or NAME='value'"
            )
    return {line.key: line.value for line in lines if line.key and line.value is not None}


def render(variables: Mapping[str, str]) -> str:
    """Returns the text of a file that `read`, a shell and systemd all read alike."""
    return "".join(f"{name}={_quote(name, value)}\n" for name, value in variables.items())


def _quote(name: str, value: str) -> str:
    if _NEEDS_NO_QUOTES.fullmatch(value):
        return value
    if not re.search(r"['\\\r\0]", value):
        return f"'{value}'"
    if not re.search(r"[$`\r\0]", value):
        return '"' + re.sub(r'(["\\])', r"\\\1", value) + '"'
    raise ImproperlyConfigured(
        f"{name}: can't contain control characters, or $ or ` together with ' or \\"
    )


def _explain_unreadable(file: Path, error: OSError | UnicodeError) -> ImproperlyConfigured:
    name = variable_sources.format_host_path(file)
    if isinstance(error, UnicodeError):
        return ImproperlyConfigured(f"{name}: is not in UTF-8; save it in that encoding")
    if isinstance(error, PermissionError):
        remedy = "run this command as the site's user, who must own that file"
        return ImproperlyConfigured(f"can't read {name}: {advise_on_owner(file, otherwise=remedy)}")
    if IS_COMPOSE and isinstance(error, FileNotFoundError):
        return ImproperlyConfigured(
            f"there is no {name}: run `{PROGRAM} init --compose`, or restore a backup"
        )
    return ImproperlyConfigured(f"ENV_FILE: can't read {file} ({error.strerror})")
