"""Recognizes the device that sent a request, and names it for the list of a user's sessions.

A name consists only of the words below, so no text of the client is stored or displayed.
"""

from collections.abc import Mapping
from functools import lru_cache

from django.http import HttpRequest

_MAX_USER_AGENT_LENGTH = 300
# The first match counts, because a browser also names the products that it is compatible with.
_PROGRAMS = {
    "Edge": ("Edg/", "EdgA/", "EdgiOS/"),
    "Opera": ("OPR/", "OPT/"),
    "Samsung Internet": ("SamsungBrowser/",),
    "Firefox": ("Firefox/", "FxiOS/"),
    "Chrome": ("Chrome/", "CriOS/"),
    "Safari": ("Safari/",),
    "curl": ("curl/",),
    "Python": ("python-", "Python"),
}
_SYSTEMS = {
    "iPhone": ("iPhone",),
    "iPad": ("iPad",),
    "Android": ("Android",),
    "ChromeOS": ("CrOS",),
    "Windows": ("Windows",),
    "macOS": ("Macintosh",),
    "Linux": ("Linux",),
}


def describe_device(request: HttpRequest) -> str:
    """Returns a name such as "Firefox on Linux", or an empty string for an unknown device."""
    return _describe(request.META.get("HTTP_USER_AGENT", "")[:_MAX_USER_AGENT_LENGTH])


def is_phone(request: HttpRequest) -> bool:
    """Returns whether the request comes from a phone or a tablet."""
    return describe_device(request).endswith(("iPhone", "iPad", "Android"))


@lru_cache(1024)
def _describe(user_agent: str) -> str:
    names = (_find_name(user_agent, _PROGRAMS), _find_name(user_agent, _SYSTEMS))
    return " on ".join(filter(None, names))


def _find_name(user_agent: str, markers_by_name: Mapping[str, tuple[str, ...]]) -> str | None:
    for name, markers in markers_by_name.items():
        if any(marker in user_agent for marker in markers):
            return name
    return None
