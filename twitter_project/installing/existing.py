"""Refuses a folder or environment in which `init` would create a broken site, or mix two sites."""

import os
import re
import shlex
import sqlite3
from collections.abc import Mapping
from contextlib import closing
from pathlib import Path

from django.core.management.base import CommandError

from twitter_project import env_file
from twitter_project.folders import find_username, nearest_existing_path
from twitter_project.installing.questions import Questions
from twitter_project.installing.variables import (
    NO_MAIL,
    PRODUCTION_SETTINGS,
    VARIABLE_BY_FLAG,
    find_federation,
    find_members_only,
    is_on,
)
from upkeep import paths
from upkeep.container_advice import advise_on_owner
from upkeep.program import COMPOSE_VARIABLES, IS_COMPOSE
from upkeep.variable_sources import format_host_path

_MULTI_PROCESS_VARIABLES = re.compile(r"RABBITMQ_URL|SERVICES|[A-Z]+_GRPC")
# If these are set only in the shell, the systemd service does not get them, and looks for its data
# on other servers than `init` used.
_OTHER_SERVER_VARIABLES = re.compile(r"ELASTICSEARCH_URL|[A-Z]+_DATABASE_URL")
# `init` leaves a variable out of `.env` if its flag has this value.
_UNSET_VALUES = {"EMAIL_URL": NO_MAIL, "SITE_LANGUAGES": "en"}


def check_owner(folder: Path) -> None:
    """Refuses another user's folder, because the site will run as the user who runs `init`."""
    existing_path = nearest_existing_path(folder)
    owner = existing_path.stat().st_uid
    if owner == os.geteuid():
        return
    name = find_username(owner)
    remedy = f"run init with `sudo -u {name}`"
    if owner == 0:  # for example after a command that root ran
        user = find_username(os.geteuid())
        path = shlex.quote(str(folder))  # not its existing parent, which others may use
        create = "" if folder == existing_path else f"mkdir -p {path} && "
        remedy = f"give the folder to {user} with `{create}chown -R {user}: {path}`"
    remedy = advise_on_owner(existing_path, otherwise=remedy)
    raise CommandError(f"{format_host_path(existing_path)} belongs to {name}; {remedy}")


def check_shell(environment: Mapping[str, str], file_variables: Mapping[str, str]) -> None:
    """Refuses shell variables that conflict with the site. `file_variables` come from `.env`."""
    for name, value in environment.items():
        if value and _MULTI_PROCESS_VARIABLES.fullmatch(name):
            raise CommandError(f"{name}: init installs a site on one server; unset the variable")
        is_from_compose = IS_COMPOSE and name in COMPOSE_VARIABLES
        if file_variables.get(name, value) != value and not is_from_compose:
            raise CommandError(f"{name}: differs between your shell and .env; unset it")
        if value and name not in file_variables and _OTHER_SERVER_VARIABLES.fullmatch(name):
            raise CommandError(f"{name}: is set in your shell, but not for the site; unset it")


def check_env_file(file: Path, file_variables: Mapping[str, str], questions: Questions) -> None:
    """Refuses an existing file unless it is for a site on one server and agrees with the flags."""
    if file_variables.get(
        env_file.SETTINGS_VARIABLE
    ) != PRODUCTION_SETTINGS or not file_variables.get("SINGLE_PROCESS"):
        raise CommandError(
            f"{file} exists, but lacks {env_file.SETTINGS_VARIABLE}={PRODUCTION_SETTINGS} "
            "or SINGLE_PROCESS=on; "
            "move it away, or install in another folder"
        )
    for flag, name in VARIABLE_BY_FLAG.items():
        flag_value = questions.find_flag(flag)
        stored_value = file_variables.get(name, _UNSET_VALUES.get(name, ""))
        if flag_value is not None and _simplify(str(flag_value)) != _simplify(stored_value):
            raise _differs(flag, name, file)
    is_members_only = is_on(file_variables.get("MEMBERS_ONLY", ""))
    if find_members_only(questions) not in (None, is_members_only):
        raise _differs("--members-only", "MEMBERS_ONLY", file)
    if find_federation(questions) not in (None, file_variables.get("FEDERATION", "off")):
        raise _differs("--federation", "FEDERATION", file)


def _differs(flag: str, variable: str, file: Path) -> CommandError:
    return CommandError(
        f"{flag}: differs from {variable} in {file}, which init never changes; "
        "edit that file, or leave out the flag"
    )


def _simplify(value: str) -> str:
    """Removes the differences between a flag and its stored form, such as a URL's password."""
    return re.sub(r"(://[^/:]*):.*@", r"\1@", value).replace("%40", "@").lower().strip(" .")


def check_no_data(data: Path, media: Path) -> None:
    """Refuses folders with files of the demo or another site, which a new site must not adopt.

    Development keys and an empty database are accepted, because any command that runs without
    `.env` creates them.
    """
    has_media = any(names for _, _, names in os.walk(media))
    if has_media or paths.exists(data / "search.sqlite3") or _has_accounts(data / "db.sqlite3"):
        raise CommandError(
            f"{media if has_media else data} holds data of the demo or of another site; "
            "move that folder away, or put that site's .env back"
        )


def _has_accounts(database: Path) -> bool:
    if not paths.exists(database):
        return False
    try:
        with closing(sqlite3.connect(database)) as connection:
            tables = "SELECT 1 FROM sqlite_master WHERE name = 'accounts_user'"
            queries = (tables, "SELECT 1 FROM accounts_user LIMIT 1")
            return all(connection.execute(query).fetchone() for query in queries)
    except sqlite3.Error:
        return True
