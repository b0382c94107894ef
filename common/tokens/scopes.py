"""The scopes of third-party apps, by Mastodon's names. `read` includes `read:lists`."""

from collections.abc import Collection

from django.utils.translation import pgettext_lazy

# The subscopes of `read` and `write`, with the words that the website uses for them.
SUBJECTS = {
    "accounts": pgettext_lazy("what an app may access", "profile"),
    "blocks": pgettext_lazy("what an app may access", "blocks"),
    "bookmarks": pgettext_lazy("what an app may access", "bookmarks"),
    "collections": pgettext_lazy("what an app may access", "collections"),
    "conversations": pgettext_lazy("what an app may access", "chats"),
    "favourites": pgettext_lazy("what an app may access", "likes"),
    "filters": pgettext_lazy("what an app may access", "muted words"),
    "follows": pgettext_lazy("what an app may access", "follows"),
    "lists": pgettext_lazy("what an app may access", "lists"),
    "media": pgettext_lazy("what an app may access", "uploads"),
    "mutes": pgettext_lazy("what an app may access", "mutes"),
    "notifications": pgettext_lazy("what an app may access", "notifications"),
    "reports": pgettext_lazy("what an app may access", "reports"),
    "search": pgettext_lazy("what an app may access", "searches"),
    "statuses": pgettext_lazy("what an app may access", "posts and direct messages"),
}
DEFAULT = "read"

_FOLLOW_SUBJECTS = ("follows", "blocks", "mutes")


def is_scope(text: str) -> bool:
    """Returns whether the text is a valid scope.

    Some apps ask every user for `admin:read`. That scope is accepted, although no endpoint needs
    it.
    """
    kind, colon, subject = text.partition(":")
    if not colon:
        return kind in ("read", "write", "follow", "push", "profile")
    return kind == "admin" or (kind in ("read", "write") and subject in SUBJECTS)


def covers(granted_scopes: Collection[str], required_scope: str) -> bool:
    kind, _, subject = required_scope.rpartition(":")
    if required_scope in granted_scopes or kind in granted_scopes:
        return True
    if required_scope == "profile":
        return covers(granted_scopes, "read:accounts")
    return "follow" in granted_scopes and kind in ("read", "write") and subject in _FOLLOW_SUBJECTS
