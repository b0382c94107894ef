"""Parses the handles, URLs and account ids that apps send.

Apps write a user as `@name` or as `@name@host`.
"""

import re

from common.errors import no_such
from common.handles import is_own_host
from common.ids import parse_id_unless_username
from grpc_services.constants import USERNAME_PATTERN


def find_username(handle: str, site: str) -> str | None:
    """Returns the username in a handle, or None if it is invalid or on another host."""
    name, _, host = handle.strip().removeprefix("@").partition("@")
    is_ours = not host or is_own_host(host, site)
    return (
        name
        if is_ours
        and re.fullmatch(USERNAME_PATTERN, name)
        and parse_id_unless_username(name) is None
        else None
    )


def is_own_url(url: str, site: str) -> bool:
    return is_own_host(url.partition("://")[2].partition("/")[0], site)


def require_account_id(id: str) -> str:
    """Returns the id. Raises `NotFound` for a short number, which would be read as a username."""
    if parse_id_unless_username(id) is None:
        raise no_such("user")
    return id
