"""Apps write a user as `@name` or as `@name@host`. This site has no users on other hosts."""

import re
from urllib.parse import urlsplit

from common.errors import no_such
from common.ids import find_named_id
from grpc_services.words import USERNAME


def find_username(handle: str, site: str) -> str | None:
    """None for a user on another host, and for a text that is no username."""
    name, _, host = handle.strip().removeprefix("@").partition("@")
    is_ours = not host or host.lower() in _hosts_of(site)
    return (
        name if is_ours and re.fullmatch(USERNAME, name) and find_named_id(name) is None else None
    )


def drop_own_host(text: str, site: str) -> str:
    hosts = "|".join(map(re.escape, _hosts_of(site)))
    handle = rf"(?<![\w/])(@{USERNAME})@(?:{hosts})(?![\w-]|\.\w|:[0-9])"
    return re.sub(handle, r"\1", text, flags=re.IGNORECASE)


def is_own_url(url: str, site: str) -> bool:
    return url.partition("://")[2].partition("/")[0].lower() in _hosts_of(site)


def require_account_id(id: str) -> str:
    """Operations would take a short number for a username."""
    if find_named_id(id) is None:
        raise no_such("user")
    return id


def _hosts_of(site: str) -> tuple[str, str]:
    parts = urlsplit(site.lower())
    return parts.netloc, parts.hostname or parts.netloc
