"""The folders of this installation. The module works without Django's settings."""

import os
import pwd
from pathlib import Path

from django.core.exceptions import ImproperlyConfigured
from django.core.management.base import CommandError

from upkeep.program import IS_COMPOSE

BASE_DIR = Path(__file__).resolve().parent.parent
# In an installed copy, an upgrade replaces BASE_DIR, so nothing may be stored there.
IS_CHECKOUT = (BASE_DIR / "manage.py").exists()


def find_data_folder(data_dir: str | None = None) -> Path:
    """Returns the data folder. `data_dir` is the value of DATA_DIR, if the caller has read it."""
    if data_dir := data_dir or os.environ.get("DATA_DIR"):
        return Path(data_dir)
    if IS_CHECKOUT:
        return BASE_DIR / "var"
    from platformdirs import user_data_path

    try:
        return user_data_path("microblog", appauthor=False)
    except RuntimeError:  # this user has no home
        raise ImproperlyConfigured("DATA_DIR: must name a folder, as there is no HOME") from None


def refuse_root(path: Path) -> None:
    """Raises if root runs a command on another user's site.

    That user could not access the files that root creates.
    """
    existing_path = nearest_existing_path(path.resolve())
    if os.geteuid() == 0 and (owner := existing_path.stat().st_uid) != 0:
        name = find_username(owner)
        means = "without `--user`" if IS_COMPOSE else f"with `sudo -u {name}`"
        raise CommandError(
            f"{existing_path} belongs to {name}: run this command as the site's user, {means}"
        )


def nearest_existing_path(path: Path) -> Path:
    """Returns the path itself if it exists, and otherwise its nearest ancestor that does."""
    return next(ancestor for ancestor in (path, *path.parents) if os.path.exists(ancestor))


def find_username(uid: int) -> str:
    try:
        return pwd.getpwuid(uid).pw_name
    except KeyError:
        return str(uid)
