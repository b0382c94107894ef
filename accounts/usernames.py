"""The syntax of usernames, and the reserved ones."""

import re

from common.ids import MAX_USERNAME_DIGITS

_USERNAME = re.compile(r"[A-Za-z0-9_](?:[A-Za-z0-9_.-]{0,28}[A-Za-z0-9_])?", re.ASCII)

MAX_LENGTH = 30
# No mail reaches this domain (RFC 2606), and nobody can register with it.
PLACEHOLDER_DOMAIN = "@released.invalid"

# Words in the routes, which nobody can register: `/users/me` must never mean a user. An account
# that is older than the reservation of its name keeps it.
RESERVED = frozenset(
    {
        "about",
        "actions",
        "admin",
        "answer",
        "avatars",
        "block",
        "blocks",
        "bookmark",
        "bookmarks",
        "complete",
        "compose",
        "confirm",
        "contact",
        "conversations",
        "data",
        "delete",
        "design",
        "docs",
        "drafts",
        "edit",
        "email",
        "events",
        "explore",
        "export",
        "feed",
        "files",
        "filters",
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
        "l",
        "import",
        "jobs",
        "lengths",
        "like",
        "likes",
        "lists",
        "live",
        "login",
        "logout",
        "me",
        "media",
        "members",
        "messages",
        "moderate",
        "moderation",
        "mute",
        "mutes",
        "names",
        "new",
        "note",
        "notifications",
        "password",
        "pending",
        "pin",
        "privacy",
        "problems",
        "profile",
        "public",
        "publish",
        "quotes",
        "read",
        "read-each",
        "ready",
        "refresh",
        "register",
        "release",
        "replies",
        "reply",
        "report",
        "reports",
        "repost",
        "reposts",
        "requests",
        "resend",
        "reset",
        "rss",
        "rules",
        "schedule",
        "scheduled",
        "schema",
        "search",
        "sessions",
        "settings",
        "sidebar",
        "signup",
        "site",
        "static",
        "suggestions",
        "suspended",
        "suspension",
        "t",
        "tags",
        "theme",
        "threads",
        "ticket",
        "trends",
        "tweet",
        "tweets",
        "unfollow",
        "unread",
        "users",
        "vote",
        "ws",
    }
)


def is_username(text: str) -> bool:
    """Whether an account can have this name. A longer run of digits would read as an id."""
    return _USERNAME.fullmatch(text) is not None and not (
        text.isdigit() and len(text) > MAX_USERNAME_DIGITS
    )


def is_reserved(username: str) -> bool:
    """Whether new accounts are refused this name."""
    return username.lower() in RESERVED


def placeholder_email(username: str) -> str:
    """Fills the unique column of an account without an e-mail address."""
    return username + PLACEHOLDER_DOMAIN
