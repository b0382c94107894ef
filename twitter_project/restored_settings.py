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
from upkeep.backups.manifest import ENV, Manifest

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


@dataclass(frozen=True, kw_only=True)
class EnvChoice:
    file: Path  # the installation's `.env`
    new_text: str | None  # that file's text, if the restore creates it
    differences: list[str]  # the variables that differ between the existing file and the backup


def set_up(backup: Path, manifest: Manifest) -> EnvChoice:
    """Loads the settings. It does not write `.env` yet, as the restore may still be refused."""
    if file := env_file.loaded():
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
    if not backup_file.exists() or os.environ.get("ENV_FILE") == "":
        return EnvChoice(file=file, new_text=None, differences=[])
    backup_variables = env_file.read(backup_file)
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
    os.environ |= variables
    text = (
        backup_file.read_text("utf-8-sig")
        if variables == backup_variables
        else env_file.render(variables)
    )
    return EnvChoice(file=file, new_text=text, differences=[])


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
