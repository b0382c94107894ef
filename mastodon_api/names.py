"""Parses the handles, URLs and account ids that apps send.

Apps write a user as `@name` or as `@name@host`.
"""

import re
from collections.abc import Collection
from contextlib import suppress

from accounts import operations as accounts
from common.errors import TooMany, Unavailable, no_such
from common.fediverse.handles import find_handles, is_own_host, normalize_handle
from common.ids import parse_id_unless_username
from common.text.length import MAX_CHARACTERS
from federation import operations as federation
from grpc_services.domain.constants import MAX_RECIPIENTS, USERNAME_PATTERN
from operations.responses import index_by_name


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


def find_unknown(names: Collection[str]) -> set[str]:
    """Returns the lower-case usernames and handles that belong to nobody whom the user may see."""
    return set(names) - find_user_ids(names).keys()


def find_user_ids(names: Collection[str]) -> dict[str, str]:
    """Maps lower-case usernames and handles to the ids of the people whom the user may see."""
    valid_names = ",".join(name for name in names if re.fullmatch(USERNAME_PATTERN, name))
    users = index_by_name(accounts.look_up_users(usernames=valid_names)) if valid_names else {}
    if handles := ",".join(filter(None, map(normalize_handle, names))):
        users |= index_by_name(accounts.look_up_users(handles=handles))
    return {name: user["id"] for name, user in users.items()}


def fetch_mentioned(text: str) -> None:
    """Has the unknown remote people in a status fetched. After a failure, they stay unknown."""
    handles = find_handles(text)[:MAX_RECIPIENTS] if len(text) <= MAX_CHARACTERS else []
    with suppress(Unavailable, TooMany):
        if unknown_handles := find_unknown(handles):
            federation.look_up_handles(sorted(unknown_handles))


def is_own_url(url: str, site: str) -> bool:
    return is_own_host(url.partition("://")[2].partition("/")[0], site)


def require_account_id(id: str) -> str:
    """Returns the id. Raises `NotFound` for a short number, which would be read as a username."""
    if parse_id_unless_username(id) is None:
        raise no_such("user")
    return id


# Mastodon's name for each of our quote policies, and the reverse.
QUOTE_POLICIES = {"everyone": "public", "followers": "followers", "nobody": "nobody"}
OUR_QUOTE_POLICIES = {theirs: ours for ours, theirs in QUOTE_POLICIES.items()}
