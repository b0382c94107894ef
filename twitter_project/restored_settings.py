"""Chooses the settings with which `restore` runs. An existing `.env` is never changed."""
# ruff: noqa: TID251 it prepares the environment for the settings

import os
import re
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from django.apps import apps
from django.core.management.base import CommandError

from twitter_project import command_line, env_file, folders
from twitter_project.installing.variables import DEFAULT_URLS
from upkeep import paths, variable_sources
from upkeep.backups.manifest import ENV, Manifest
from upkeep.program import COMPOSE_VARIABLES, IS_COMPOSE

_PRODUCTION_SETTINGS = "twitter_project.settings.prod"
_ALL_SERVICES = "accounts,tweets,feed,search,notifications,media,live,web"
_SHARED_BACKEND_VARIABLES = (
    "REDIS_URL",
    "RABBITMQ_URL",
    "ELASTICSEARCH_URL",
    "MEDIA_DIR",
    "S3_BUCKET",
)
# The variables that say where the data is.
_LOCATION_VARIABLES = re.compile(
    r"(\w+_)?DATABASE_URL|(REDIS|RABBITMQ|ELASTICSEARCH)_URL|ELASTICSEARCH_INDEX|S3_\w+"
    r"|DATA_DIR|MEDIA_DIR"
)
# Up to version 0.6, `init --compose` copied these values of its container into `.env`.
_CONTAINER_VALUES = {
    "DATA_DIR": "/data/site",
    "MEDIA_DIR": "/data/site/media",
    "BACKUP_DIR": "/var/backups/microblog",
    "DATABASE_URL": "postgres://microblog@/microblog?host=/var/run/postgresql",
    "REDIS_URL": "redis://redis:6379/0",
}


@dataclass(frozen=True, kw_only=True)
class EnvChoice:
    file: Path  # the installation's `.env`
    new_text: str | None  # that file's text, if the restore creates it
    differences: list[str]  # the variables that differ between the existing file and the backup


def set_up(backup: Path, manifest: Manifest) -> EnvChoice:
    """Loads the settings. It does not write `.env` yet, as the restore may still be refused."""
    if (file := env_file.loaded()) and not IS_COMPOSE:  # there, DATA_DIR is always overridden
        _refuse_mixed_sites(env_file.read(file))
    choice = _choose(backup / ENV, manifest)
    folders.refuse_root(folders.find_data_folder())
    if not apps.ready:
        # No other process runs, so this process does the work of all services.
        os.environ |= {name: "" for name in os.environ if name.endswith("_GRPC")}
        if "SERVICES" in os.environ:
            os.environ["SERVICES"] = _ALL_SERVICES
        command_line.set_up()
    return choice


def _choose(backup_file: Path, manifest: Manifest) -> EnvChoice:
    file = env_file.path()
    if not paths.exists(backup_file) or os.environ.get("ENV_FILE") == "":
        return EnvChoice(file=file, new_text=None, differences=[])
    stored_variables = env_file.read(backup_file)
    backup_variables = _drop_container_values(stored_variables)
    if os.path.lexists(file):
        site_variables = env_file.read(file) if env_file.loaded() else os.environ
        differences = sorted(
            name for name in backup_variables if backup_variables[name] != site_variables.get(name)
        )
        return EnvChoice(file=file, new_text=None, differences=differences)

    # The site must later start with the same values as this command, so shell values are saved.
    variables = (
        {env_file.SETTINGS_VARIABLE: _PRODUCTION_SETTINGS} if manifest.is_production else {}
    ) | backup_variables
    variables |= {
        name: value
        for name, value in os.environ.items()
        if name in variables or _LOCATION_VARIABLES.fullmatch(name)
    }
    if IS_COMPOSE:
        variables = _drop_container_values(variables)
    elif "SINGLE_PROCESS" in backup_variables and manifest.is_production:
        # The file of a site in Compose names no servers.
        variables |= {name: url for name, url in DEFAULT_URLS.items() if name not in variables}
    os.environ |= variables
    variable_sources.record(backup_file, backup_variables)
    text = (
        backup_file.read_text("utf-8-sig")
        if variables == stored_variables
        else env_file.render(variables)
    )
    return EnvChoice(file=file, new_text=text, differences=[])


def _drop_container_values(variables: Mapping[str, str]) -> dict[str, str]:
    """Leaves out what the Compose file sets, if this site or the backup's site runs in Compose."""
    if IS_COMPOSE:
        return {name: value for name, value in variables.items() if name not in COMPOSE_VARIABLES}
    names = {name for name, value in _CONTAINER_VALUES.items() if variables.get(name) == value}
    # A site without Docker may have one of the values by chance.
    is_from_compose = "DATA_DIR" in names and not names.isdisjoint(DEFAULT_URLS)
    return {
        name: value for name, value in variables.items() if not (is_from_compose and name in names)
    }


def _refuse_mixed_sites(site_variables: Mapping[str, str]) -> None:
    """Refuses to run if DATA_DIR is overridden, but the servers are still those of `.env`.

    The site that uses those servers might be running, and the restore would not notice.
    """
    folder = folders.find_data_folder().resolve()
    site_folder = Path(site_variables.get("DATA_DIR") or folders.BASE_DIR / "var").resolve()
    shared_names = [
        name
        for name in _SHARED_BACKEND_VARIABLES
        if site_variables.get(name) and site_variables[name] == os.environ.get(name)
    ]
    if shared_names and folder not in (site_folder, env_file.path().resolve().parent):
        raise CommandError(
            f"DATA_DIR differs from that of {env_file.path()}, but {shared_names[0]} is still that "
            "site's: unset DATA_DIR, or for a trial also set ENV_FILE to an empty value"
        )
