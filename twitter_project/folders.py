"""The folders of this installation. The module needs no settings."""

import os
import pwd
from pathlib import Path

from django.core.exceptions import ImproperlyConfigured
from django.core.management.base import CommandError

BASE_DIR = Path(__file__).resolve().parent.parent
# In an installed copy, an upgrade replaces BASE_DIR, so nothing may be stored there.
IS_CHECKOUT = (BASE_DIR / "manage.py").exists()


def find_data_folder(named: str | None = None) -> Path:
    """`named` is the value of DATA_DIR, if the caller has read it."""
    if named := named or os.environ.get("DATA_DIR"):
        return Path(named)
    if IS_CHECKOUT:
        return BASE_DIR / "var"
    from platformdirs import user_data_path

    try:
        return user_data_path("microblog", appauthor=False)
    except RuntimeError:  # this user has no home
        raise ImproperlyConfigured("DATA_DIR: must name a folder, as there is no HOME") from None


def refuse_root(path: Path) -> None:
    """Raises if root runs a command on another user's site, which could not use root's files."""
    resolved = path.resolve()
    nearest = next(step for step in (resolved, *resolved.parents) if os.path.exists(step))
    if os.geteuid() == 0 and (owner := nearest.stat().st_uid) != 0:
        name = name_user(owner)
        raise CommandError(
            f"{nearest} belongs to {name}: "
            f"run this command as the site's user, with `sudo -u {name}`"
        )


def name_user(uid: int) -> str:
    try:
        return pwd.getpwuid(uid).pw_name
    except KeyError:
        return str(uid)
