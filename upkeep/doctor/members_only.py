"""Checks that a members-only site refuses strangers, by requesting it as one."""

from collections.abc import Iterator
from contextlib import suppress
from urllib.error import HTTPError
from urllib.parse import urlsplit
from urllib.request import urlopen

from django.conf import settings
from django.db import Error

from accounts import members_only_mark
from common.errors import one_line
from upkeep import embedded_database
from upkeep.doctor.findings import TIMEOUT_SECONDS, Finding
from upkeep.program import PROGRAM

_COMPONENT = "members only"
# Different processes may serve these paths. The user need not exist: a public site says 404 then.
_PATHS = ("/public", "/users/somebody", "/@somebody")


def check_members_only() -> Iterator[Finding]:
    if not settings.MEMBERS_ONLY:
        with suppress(Error):  # the check of the database reports it
            yield _check_mark()
        return
    if settings.REGISTRATION == "open" and (settings.PASSWORD_LOGIN or not settings.OIDC_MEMBERS):
        people = "anybody" if settings.PASSWORD_LOGIN else f"anybody at {settings.OIDC_NAME}"
        text = f"registration is open, so {people} can join and read"
        yield Finding(_COMPONENT, text, "set REGISTRATION to closed or approval", is_warning=True)
    yield _check_refusals()


def _check_mark() -> Finding:
    if members_only_mark.is_stored():
        text = "MEMBERS_ONLY was on and is missing now, so the site does not start"
        return Finding(_COMPONENT, text, f"set MEMBERS_ONLY=on, or run {PROGRAM} open_site")
    return Finding(_COMPONENT, "is off, so anybody can read the public tweets")


def _check_refusals() -> Finding:
    site_url = settings.SITE_URL or (settings.EMBEDDED_DATABASE and embedded_database.last_url())
    if not site_url:
        return Finding(_COMPONENT, "is on, but was not tested", "set SITE_URL", is_warning=True)
    try:
        open_paths = [path for path in _PATHS if not _is_refused(f"{site_url}{path}")]
    except OSError as error:
        text = f"is on, but {site_url} could not be tested: {one_line(error)}"
        return Finding(_COMPONENT, text, "run doctor again while the site runs", is_warning=True)
    if open_paths:
        text = f"{site_url} does not refuse strangers at {', '.join(open_paths)}"
        return Finding(_COMPONENT, text, "set MEMBERS_ONLY=on for every process, and restart them")
    return Finding(_COMPONENT, f"{site_url} refuses strangers")


def _is_refused(url: str) -> bool:
    """Returns whether the URL asks for a log-in. Raises `OSError` if the response does not tell."""
    try:
        with urlopen(url, timeout=TIMEOUT_SECONDS) as response:  # noqa: S310 the operator's URL
            return bool(urlsplit(response.url).path == "/login")
    except HTTPError as error:
        with error:
            if error.code not in (401, 404):
                raise
            return error.code == 401
