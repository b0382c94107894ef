"""The syntax of usernames, and the reserved ones."""

import re

from common.ids import MAX_USERNAME_DIGITS
from common.text.mentions import USERNAME

_USERNAME_REGEX = re.compile(USERNAME, re.IGNORECASE | re.ASCII)

MAX_LENGTH = 30
# No mail reaches this domain (RFC 2606), and nobody can register with it.
PLACEHOLDER_DOMAIN = "@released.invalid"

# Words in the routes, which nobody can register: `/users/me` must never mean a user. An account
# that is older than the reservation of its name keeps it. A new word refuses registrations that
# worked before, so add one only if a route would hide the user.
RESERVED_USERNAMES = frozenset(
    {
        "about",
        "admin",
        "avatars",
        "block",
        "blocks",
        "bookmark",
        "bookmarks",
        "complete",
        "compose",
        "delete",
        "design",
        "docs",
        "events",
        "edit",
        "explore",
        "feed",
        "folder",
        "follow",
        "follow-requests",
        "followers",
        "following",
        "forgot",
        "health",
        "hello",
        "history",
        "home",
        "like",
        "likes",
        "live",
        "login",
        "logout",
        "me",
        "mute",
        "mutes",
        "note",
        "notifications",
        "password",
        "pin",
        "privacy",
        "profile",
        "public",
        "quotes",
        "read",
        "ready",
        "refresh",
        "register",
        "reply",
        "repost",
        "reposts",
        "requests",
        "reset",
        "rss",
        "schema",
        "search",
        "sessions",
        "settings",
        "sidebar",
        "signup",
        "static",
        "suggestions",
        "t",
        "tags",
        "theme",
        "ticket",
        "trends",
        "tweet",
        "tweets",
        "unread",
        "users",
        "ws",
    }
)


def is_username(text: str) -> bool:
    """Returns whether an account can have this name. A longer run of digits would read as an id."""
    return _USERNAME_REGEX.fullmatch(text) is not None and not (
        text.isdigit() and len(text) > MAX_USERNAME_DIGITS
    )


def is_reserved(username: str) -> bool:
    """Returns whether new accounts are refused this name."""
    return username.lower() in RESERVED_USERNAMES


def placeholder_email(username: str) -> str:
    """Fills the unique column of an account without an e-mail address."""
    return username + PLACEHOLDER_DOMAIN
