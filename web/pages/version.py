"""The version that a page sends with its requests. `web.outdated_pages` checks it."""

import hashlib
from functools import cache
from pathlib import Path

from django.conf import settings
from django.utils.crypto import salted_hmac

VERSION_FIELD = "version"
VERSION_HEADER = "X-Page-Version"

_FOLDERS = [Path(__file__).parents[1] / name for name in ("jinja2", "static")]
_SUFFIXES = (".html", ".js", ".css")


def page_version() -> str:
    """Returns a value that is the same in all processes which run this code for this site.

    It covers the templates, scripts and styles, because the commits between two releases share
    `SITE_VERSION`. It is keyed with `SECRET_KEY`, so that it tells nobody which release runs.
    """
    return _compute(settings.SITE_VERSION, settings.SECRET_KEY)


@cache
def _compute(site_version: str, secret: str) -> str:
    digest = hashlib.sha256(site_version.encode())
    for folder in _FOLDERS:
        for file in sorted(folder.glob("*/*")):
            if file.suffix in _SUFFIXES and not file.name.startswith("."):
                digest.update(file.name.encode() + file.read_bytes())
    return salted_hmac("page version", digest.digest(), secret, algorithm="sha256").hexdigest()[:12]
