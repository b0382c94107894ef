"""The CSV files that Mastodon imports, under the names that it gives them."""

import csv
import io
import re
from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple
from urllib.parse import urlsplit

from django.conf import settings

from common.fediverse.ids import tweet_uri
from grpc_services.clients.own_data import Row

# A spreadsheet evaluates a cell as a formula if it begins with one of these signs. Depending on its
# locale, it also begins a cell after a semicolon or a tab.
_FORMULA_PATTERN = re.compile(r"""(?<![\s"])[\s"]*+[-+=@\uff0d\uff0b\uff1d\uff20]""")
_SEPARATOR_PATTERN = re.compile(r"[\t\r\n]")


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


def format_lines(lines: Iterable[Sequence[str]]) -> bytes:
    """Formats the lines as CSV, and escapes formulas with an apostrophe."""
    text = io.StringIO()
    cells = ([_FORMULA_PATTERN.sub(_escape_formula, cell) for cell in line] for line in lines)
    csv.writer(text, lineterminator="\n").writerows(cells)
    return text.getvalue().encode()


def _escape_formula(formula: re.Match[str]) -> str:
    """Puts an apostrophe at each place before the sign where a cell may begin."""
    start = formula.start()
    begins_cell = start == 0 or formula.string[start - 1] == ";"
    return ("'" if begins_cell else "") + _SEPARATOR_PATTERN.sub(r"\g<0>'", formula[0])
