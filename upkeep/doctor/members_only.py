"""Checks that a members-only site refuses strangers, by requesting it as one."""

from collections.abc import Iterator
from contextlib import suppress
from urllib.parse import urlsplit

from django.conf import settings
from django.db import Error

from accounts import members_only_mark
from upkeep import embedded_database
from upkeep.doctor.findings import Finding
from upkeep.doctor.site_url import Unreachable, explain_response, request
from upkeep.program import COMMANDS, PROGRAM, mention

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
    except Unreachable as error:
        text = f"is on, but {site_url} could not be tested: {error}"
        return Finding(
            _COMPONENT, text, f"run {PROGRAM} doctor again while the site runs", is_warning=True
        )
    if open_paths:
        text = f"{site_url} does not refuse strangers at {', '.join(open_paths)}"
        remedy = (
            f"set MEMBERS_ONLY=on for every process, and restart them{mention(COMMANDS.restart)}"
        )
        return Finding(_COMPONENT, text, remedy)
    return Finding(_COMPONENT, f"{site_url} refuses strangers")


def _is_refused(url: str) -> bool:
    """Returns whether the URL asks for a log-in. Raises `Unreachable` if nothing tells."""
    response = request(url)
    if response.status not in (200, 401, 404):
        raise explain_response(response)
    return response.status == 401 or urlsplit(response.url).path == "/login"
