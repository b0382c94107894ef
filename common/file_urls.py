"""The URLs of private files, which expire.

Rows and events store a file's permanent URL (`media.names`). Responses give a signed URL instead,
unless everybody may see the file. It is `<id>-<day>-<signature>.<extension>`, and signs the
permanent name without revealing it. So it ends early if the file gets a new permanent name.

A signed URL stays the same for a day in UTC, so that caches work. It expires two days after that,
which outlasts the cache in Redis and a browser's copy of the file.
"""

import re
from pathlib import PurePosixPath

from django.conf import settings
from django.core.signing import Signer
from django.utils import timezone
from django.utils.crypto import constant_time_compare

ROUTE = "media/files/"
KINDS_WITHOUT_PREVIEW = ("file", "audio")
ICON_URLS = {kind: f"/{ROUTE}{kind}.png" for kind in KINDS_WITHOUT_PREVIEW}  # they stand in for one
_DAYS_AFTER_SIGNING = 2
_ENDLESS = 0  # stands in place of the day
_SIGNED_NAME = re.compile(r"(?P<id>[0-9]+)-(?P<day>[0-9]{1,9})-[\w-]{43}\.", re.ASCII)


def for_reader(url: str, *, is_public: bool) -> str:
    """Returns the URL for a response. `is_public` tells whether the file's post has no audience."""
    return _sign(url, _today()) if is_private(is_public=is_public) else url


def for_other_server(url: str, *, is_public: bool) -> str:
    """Returns a URL without an end, because some servers let their readers load files from here."""
    return _sign(url, _ENDLESS) if is_private(is_public=is_public) else url


def is_private(*, is_public: bool) -> bool:
    """Returns whether a file needs a signed URL. On a members-only site, all files do."""
    return settings.MEMBERS_ONLY or not is_public


def is_valid(signed_name: str, *, permanent_name: str) -> bool:
    """Returns whether the name is a signed form of the permanent name, and has not expired."""
    match = _SIGNED_NAME.match(signed_name)
    if match is None:
        return False
    day = int(match["day"])
    if day != _ENDLESS and day + _DAYS_AFTER_SIGNING < _today():
        return False
    return constant_time_compare(f"/{ROUTE}{signed_name}", _sign(permanent_name, day))


def is_same_but_for_the_day(old_text: str, new_text: str) -> bool:
    """Returns whether two texts differ at most in URLs that were signed on different days."""
    old_days, new_days = (
        {match["day"] for match in _SIGNED_NAME.finditer(text)} for text in (old_text, new_text)
    )
    if old_days == new_days:
        return old_text == new_text
    return _SIGNED_NAME.sub(r"\g<id>-", old_text) == _SIGNED_NAME.sub(r"\g<id>-", new_text)


def _sign(url: str, day: int) -> str:
    path = PurePosixPath(url)
    signature = Signer(salt="file_urls").signature(f"{path.name} {day}")
    return f"/{ROUTE}{path.name.partition('-')[0]}-{day}-{signature}{path.suffix}"


def _today() -> int:
    return int(timezone.now().timestamp()) // 86_400
