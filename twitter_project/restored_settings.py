"""Chooses the settings with which `restore` runs. An existing `.env` always stays as it is."""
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

_PRODUCTION = "twitter_project.settings.prod"
_ALL_SERVICES = "accounts,tweets,feed,search,notifications,media,live,web"
_SHARED = ("REDIS_URL", "RABBITMQ_URL", "ELASTICSEARCH_URL", "MEDIA_DIR", "S3_BUCKET")
# The variables that say where the data is.
_PLACES = re.compile(
    r"(\w+_)?DATABASE_URL|(REDIS|RABBITMQ|ELASTICSEARCH)_URL|ELASTICSEARCH_INDEX|S3_\w+"
    r"|DATA_DIR|MEDIA_DIR"
)


@dataclass(frozen=True, kw_only=True)
class Chosen:
    file: Path  # the installation's `.env`
    new_text: str | None  # of that file, if the restore creates it
    differences: list[str]  # the variables that the existing file and the backup's set differently


def set_up(backup: Path, manifest: Manifest) -> Chosen:
    """Loads the settings, and writes no `.env` yet: the restore may still be refused."""
    if file := env_file.loaded():
        _refuse_half_a_site(env_file.read(file))
    chosen = _choose(backup / ENV, manifest)
    folders.refuse_root(folders.find_data_folder())
    if not apps.ready:
        # No other process runs, so this one does the work of all services.
        os.environ |= {name: "" for name in os.environ if name.endswith("_GRPC")}
        if "SERVICES" in os.environ:
            os.environ["SERVICES"] = _ALL_SERVICES
        command_line.set_up()
    return chosen


def _choose(stored_file: Path, manifest: Manifest) -> Chosen:
    file = env_file.path()
    if not stored_file.exists() or os.environ.get("ENV_FILE") == "":
        return Chosen(file=file, new_text=None, differences=[])
    stored = env_file.read(stored_file)
    if os.path.lexists(file):
        own = env_file.read(file) if env_file.loaded() else os.environ
        differences = sorted(name for name in stored if stored[name] != own.get(name))
        return Chosen(file=file, new_text=None, differences=differences)

    # The site must later start with the same values as this command, so the shell's are written.
    variables = ({env_file.SETTINGS: _PRODUCTION} if manifest.is_production else {}) | stored
    variables |= {n: v for n, v in os.environ.items() if n in variables or _PLACES.fullmatch(n)}
    os.environ |= variables
    text = stored_file.read_text("utf-8-sig") if variables == stored else env_file.render(variables)
    return Chosen(file=file, new_text=text, differences=[])


def _refuse_half_a_site(own: Mapping[str, str]) -> None:
    """With another DATA_DIR, the restore would not notice that the site of `.env` is running."""
    folder = folders.find_data_folder().resolve()
    usual = Path(own.get("DATA_DIR") or folders.BASE_DIR / "var").resolve()
    shared = [name for name in _SHARED if own.get(name) and own[name] == os.environ.get(name)]
    if shared and folder not in (usual, env_file.path().resolve().parent):
        raise CommandError(
            f"DATA_DIR differs from that of {env_file.path()}, but {shared[0]} is still that "
            "site's: unset DATA_DIR, or for a trial also set ENV_FILE to an empty value"
        )
