"""Recognizes the demo's accounts while they have the demo's password, which is public."""

from functools import lru_cache

from django.contrib.auth.hashers import check_password

PASSWORD = "password"  # noqa: S105 not secret: the commands print it
# The people of `upkeep/seeding/demo.txt`. Stored data has them too, so never remove a name.
USERNAMES = (
    *("alice", "bob", "carol", "dave", "erin", "frank", "grace"),
    *("heidi", "ivan", "judy", "mia", "noor", "oskar", "peter"),
)
GRAPH_PREFIX = "node-"  # of the users that `seed_demo --graph` adds


def email_of(username: str) -> str:
    return f"{username}@example.com"


def is_public(*, username: str, email: str, hashed: str) -> bool:
    """Never tests the password of an account with another name or e-mail address."""
    has_demo_name = username in USERNAMES or username.startswith(GRAPH_PREFIX)
    return has_demo_name and email == email_of(username) and _is_demo_password(hashed)


@lru_cache(64)
def _is_demo_password(hashed: str) -> bool:
    """Memoized: a check is slow on purpose, and the demo's people share one hash."""
    return check_password(PASSWORD, hashed)
