"""Recognizes the demo's accounts while they have the demo's password, which is public."""

from functools import lru_cache

from django.contrib.auth.hashers import check_password

PASSWORD = "password"  # noqa: S105 not secret: the commands print it
# The users of `upkeep/seeding/demo.txt`. Existing databases also contain these users, so never
# remove a name.
USERNAMES = (
    *("alice", "bob", "carol", "dave", "erin", "frank", "grace"),
    *("heidi", "ivan", "judy", "mia", "noor", "oskar", "peter"),
)
GRAPH_PREFIX = "node-"  # the prefix of the usernames that `seed_demo --graph` adds


def email_of(username: str) -> str:
    return f"{username}@example.com"


def is_public(*, username: str, email: str, password_hash: str) -> bool:
    """Returns whether a demo account has the demo's password. Never tests other accounts."""
    has_demo_name = username in USERNAMES or username.startswith(GRAPH_PREFIX)
    return has_demo_name and email == email_of(username) and _is_demo_password(password_hash)


@lru_cache(64)
def _is_demo_password(password_hash: str) -> bool:
    """Returns whether this is a hash of the demo's password.

    The result is memoized, because the check is slow and the demo's users share one hash.
    """
    return check_password(PASSWORD, password_hash)
