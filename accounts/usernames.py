"""The syntax of usernames, and the reserved ones."""

import re

from common.ids import MAX_USERNAME_DIGITS
from common.text.mentions import USERNAME

_USERNAME_REGEX = re.compile(USERNAME, re.IGNORECASE | re.ASCII)

MAX_LENGTH = 30
MAX_FORMER_NAMES = 5
# This domain cannot receive mail (RFC 2606), and nobody can register with it.
PLACEHOLDER_DOMAIN = "@released.invalid"

# Words in the routes, which nobody can register: `/users/me` must never mean a user. Existing
# accounts keep their names when a word is added. Adding a word rejects registrations that were
# valid before, so add it only if a route would otherwise shadow the user's URL.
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
    """Returns whether an account can have this name.

    A name that consists only of digits must be short, so that it cannot be mistaken for an id.
    """
    return _USERNAME_REGEX.fullmatch(text) is not None and not (
        text.isdigit() and len(text) > MAX_USERNAME_DIGITS
    )


def is_reserved(username: str) -> bool:
    """Returns whether new accounts are refused this name."""
    return username.lower() in RESERVED_USERNAMES


def placeholder_email(username: str) -> str:
    """Returns a unique dummy value for the `email` column of an account without an address."""
    return username + PLACEHOLDER_DOMAIN
