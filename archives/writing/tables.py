"""The CSV files that Mastodon imports, under the names that it gives them."""

from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple
from urllib.parse import urlsplit

from django.conf import settings

from common.fediverse.ids import tweet_uri
from grpc_services.clients.own_data import Row


class Table(NamedTuple):
    file_name: str
    lines_of: Callable[[Row], Iterable[Sequence[str]]]
    titles: Sequence[str] = ()  # the header row; Mastodon expects some files without it


def site_url() -> str:
    """Returns `SITE_URL`, which is unset only in development."""
    return settings.SITE_URL or "http://localhost"


def site_host() -> str:
    return urlsplit(site_url()).netloc


def _handle(user: Row) -> str:
    name: str = user["username"]
    return name if "@" in name else f"{name}@{site_host()}"


def _link(tweet_id: str) -> str:
    """Returns the tweet's ActivityPub id if it has one, because Mastodon imports no other URL."""
    return tweet_uri(tweet_id) if settings.FEDERATES else f"{site_url()}/t/{tweet_id}"


def _flag(value: bool) -> str:
    return "true" if value else "false"


# Keyed by section name.
TABLES = {
    "following": Table(
        "following_accounts.csv",
        lambda row: [(_handle(row), _flag(row["shows_reposts"]), _flag(row["notifies"]), "")],
        ("Account address", "Show boosts", "Notify on new posts", "Languages"),
    ),
    "blocks": Table("blocked_accounts.csv", lambda row: [(_handle(row),)]),
    "domain_blocks": Table("blocked_domains.csv", lambda row: [(row["domain"],)]),
    "mutes": Table(
        "muted_accounts.csv",
        lambda row: [(_handle(row), _flag(row["hides_notifications"]))],
        ("Account address", "Hide notifications"),
    ),
    "bookmarks": Table("bookmarks.csv", lambda row: [(row.get("uri") or _link(row["tweet_id"]),)]),
    "lists": Table(
        "lists.csv", lambda row: [(row["name"], _handle(member)) for member in row["members"]]
    ),
}
