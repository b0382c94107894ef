"""The site's name, logo and colour. Every page shows them, so each process caches them."""

import mmap
import os
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from django.conf import settings
from django.core.cache import caches
from django.templatetags.static import static
from django.utils.translation import gettext_noop

from common.errors import OUTAGES, ServiceError

CACHE_SECONDS = 30
DEFAULT_ACCENT = "#0b6e66"
DEFAULT_HEADLINE = gettext_noop("Short texts, good company.")
DEFAULT_DESCRIPTION = gettext_noop(
    "Post short texts, follow people and hashtags, and talk. "
    "In the order of time, without advertisements."
)
# The static file for each kind of image, on a site without a logo.
DEFAULT_IMAGES = {
    "icon": "web/icon.svg",
    "apple": "web/icon-apple.png",
    "192": "web/icon-192.png",
    "512": "web/icon-512.png",
    "maskable": "web/icon-maskable.png",
    "card": "web/site.png",
}

_CACHE_KEY = "site-profile"
# The workers of one server share this memory. A change of the profile fills it with new bytes.
_version = mmap.mmap(-1, 8)


@dataclass(frozen=True, kw_only=True)
class PublicProfile:
    name: str
    # The next three fields are empty unless the administrator has set them.
    headline: str
    description: str
    accent: str
    has_logo: bool
    images: dict[str, str]  # a URL without a host for each kind
    introductions: dict[str, str]  # the HTML of the site pages `front` and `about`, if written
    has_announcements: bool
    has_groups: bool  # it only saves calls and hides links, because it may be out of date


def get_cached(load: Callable[[], Mapping[str, Any]]) -> PublicProfile:
    """Returns the profile. It calls `load` for the stored values once in `CACHE_SECONDS`.

    During an outage it returns the last profile, or the defaults.
    """
    profile: PublicProfile
    version = _version[:]
    profile, loaded_at, loaded_version = caches["process"].get(_CACHE_KEY, (None, None, None))
    if profile and loaded_version == version:
        if time.monotonic() < loaded_at + CACHE_SECONDS:
            return profile
        # Other threads keep using it, instead of waiting for a slow service too.
        _store(profile, version)
    with suppress(ServiceError, *OUTAGES):
        profile = _with_defaults(load())
    return _store(profile or _with_defaults({}), version)


def invalidate() -> None:
    """Makes this server's workers load the profile again. Others follow within `CACHE_SECONDS`."""
    _version[:] = os.urandom(len(_version))
    caches["process"].delete(_CACHE_KEY)


def image_url(kind: str, digest: str | None) -> str:
    return f"/about/images/{kind}-{digest}.png" if digest else static(DEFAULT_IMAGES[kind])


def _store(profile: PublicProfile, version: bytes) -> PublicProfile:
    caches["process"].set(_CACHE_KEY, (profile, time.monotonic(), version), timeout=None)
    return profile


def _with_defaults(stored: Mapping[str, Any]) -> PublicProfile:
    digests = stored.get("image_digests", {})
    return PublicProfile(
        name=stored.get("name") or settings.SITE_NAME,
        headline=stored.get("headline", ""),
        description=stored.get("description", ""),
        accent=stored.get("accent", ""),
        has_logo=bool(digests),
        images={kind: image_url(kind, digests.get(kind)) for kind in DEFAULT_IMAGES},
        introductions=stored.get("introductions", {}),
        has_announcements=stored.get("has_announcements", False),
        has_groups=stored.get("has_groups", False),
    )
