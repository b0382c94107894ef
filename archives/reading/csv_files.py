"""Reads Mastodon's CSV files of follows, blocks, mutes and bookmarks, and lists typed by hand."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import chain, islice
from typing import IO

from django.conf import settings
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, gettext_noop

from archives.reading.records import MAX_LINES, Kind, ListEntry, Problem, Unreadable, problem
from common.errors import Invalid
from common.text import tables
from common.text.tables import DELIMITERS, QUOTES, Row, read_truth, split_words

UNKNOWN_FORMAT_MESSAGE = gettext_lazy(
    "must be an archive of X, Mastodon or this site (a ZIP), or a list as CSV"
)

_HEAD_LINES = 30  # the header must be within these first lines

_NAME = r"(?P<name>[a-z0-9_][a-z0-9_.-]{0,63})"
_HOST = r"(?P<host>[\w.-]+|\[[0-9a-f:]+\])(?P<port>:\d+)?"
_ACCOUNT_PATTERNS = (
    re.compile(rf"(?:acct:|mailto:)?@?{_NAME}(?:@{_HOST})?"),
    re.compile(rf"(?:https?://)?{_HOST}/(?:@|users/){_NAME}/?"),
)
_TWEET_URL_PATTERN = re.compile(
    rf"(?:https?://)?(?:{_HOST})?(?:/[^\s/?#]+)+/(?P<name>[0-9]{{1,19}})/?(?:[?#]\S*)?"
)
# The id of a post on another server can have any form, and its case matters.
_POST_URL_PATTERN = re.compile(
    rf"https://{_HOST}/[^\s{DELIMITERS}{QUOTES}]+(?P<name>)", re.IGNORECASE
)

# Titles of columns, in lower case and without spaces.
_ADDRESS_TITLES = ("accountaddress", "#uri")
# These could be usernames, so they are titles only above the first account.
ACCOUNT_TITLES = (
    *("account", "accounts", "acct", "address", "handle", "username", "uri", "url"),
    *("benutzername", "konto", "usuario", "nombredeusuario", "cuenta", "nomdutilisateur", "compte"),
)
_HIDE_NOTIFICATIONS_TITLE = "hidenotifications"
_KIND_BY_TITLE: dict[str, Kind] = {
    "showboosts": "follows",
    "notifyonnewposts": "follows",
    _HIDE_NOTIFICATIONS_TITLE: "mutes",
    "#uri": "bookmarks",
}
_KIND_BY_NAME: dict[str, Kind] = {
    r"(?<![a-z])(?<!not.)follow(s|ing)": "follows",
    r"(?<![a-z])block(s|ed|ing|.?list)": "blocks",
    r"(?<![a-z])mut(es|ed|ing|e(?![a-z]))": "mutes",
    r"(?<![a-z])lists(?![a-z])": "lists",
    r"(?<![a-z])bookmarks": "bookmarks",
}
_DOMAIN_LIST_PATTERN = re.compile("blocked.domains|domain.blocks|#domain", re.IGNORECASE)
# For each title of a column of truth values: its default, and the problem of any other value.
_FLAGS = {
    _HIDE_NOTIFICATIONS_TITLE: (True, gettext_noop("Hide notifications must be true or false")),
    "showboosts": (True, gettext_noop("Show boosts must be true or false")),
    "notifyonnewposts": (False, gettext_noop("Notify on new posts must be true or false")),
}
# The errors for a file that lacks what the user or its name says.
_FORMAT_MESSAGES = {
    **dict.fromkeys(
        ("follows", "blocks", "mutes"),
        gettext_lazy("must have one account in each line, such as @name"),
    ),
    "lists": gettext_lazy("must have a list's name and one account in each line"),
    "bookmarks": gettext_lazy("must have one link to a tweet in each line"),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class _Header:
    number: int = 0  # the line number
    titles: Sequence[str] = ()
    column: int | None = None  # the column with the handles or URLs


def recognise(file: IO[bytes], *, name: str, kind: Kind | None) -> Kind:
    """Returns the list's kind. Never guesses it for a bare list of accounts."""
    head = list(islice(read_rows(file), _HEAD_LINES))
    if not head:
        raise Unreadable(_("is empty"))
    if settings.FEDERATES and _lists_domains(head, name, kind):
        return "domains"
    if kind == "domains":
        raise Unreadable(_("is domains, but this site talks to no other server"), field="kind")
    header = _find_header(head)
    rows = [split_words(line.text) for line in head if line.number > header.number]
    says_bookmarks = kind == "bookmarks" or "bookmarks" in name.lower()
    has_tweets = any(
        _match(cell, "bookmarks") if says_bookmarks else _TWEET_URL_PATTERN.fullmatch(cell)
        for row in rows
        for cell in row
    )
    named_kinds = {
        candidate for word, candidate in _KIND_BY_NAME.items() if re.search(word, name.lower())
    }
    has_members = "lists" in {kind, *named_kinds} and any(map(_has_member, rows))
    if not (header.titles or has_tweets or has_members or _has_accounts(rows)):
        expected_kind = kind or min(named_kinds, default=None)
        raise Unreadable(str(_FORMAT_MESSAGES.get(expected_kind or "", UNKNOWN_FORMAT_MESSAGE)))
    if _DOMAIN_LIST_PATTERN.search(f"{name} {head[0].text}"):
        raise Unreadable(_("lists servers; this site talks to no other server"))

    detected_kinds = {_KIND_BY_TITLE[title] for title in header.titles if title in _KIND_BY_TITLE}
    if detected_kinds or not all(_has_member(row) for row in rows if _find_handles_or_urls(row)):
        named_kinds.discard("lists")  # each line of lists.csv has a list's name and a member
    if has_tweets and not detected_kinds and not _has_accounts(rows):
        detected_kinds = {"bookmarks"}
    else:
        detected_kinds |= named_kinds
    return _choose_kind(kind, detected_kinds)


def _lists_domains(head: Sequence[Row], name: str, kind: Kind | None) -> bool:
    """Returns whether the file or the user says so. Refuses a choice that contradicts the file."""
    if not _DOMAIN_LIST_PATTERN.search(f"{name} {head[0].text}"):
        return kind == "domains"
    if kind not in (None, "domains"):
        raise Unreadable(
            _("is %(kind)s, but the file's name or columns say domains") % {"kind": kind},
            field="kind",
        )
    return True


def _has_accounts(rows: Sequence[Sequence[str]]) -> bool:
    """Returns whether the rows list accounts.

    A single word may be a username, whereas most lines of other texts have several words.
    """
    names = [row for row in rows if _match(row[0], "follows") and not any(row[1:])]
    return any(map(_find_handles_or_urls, rows)) or 2 * len(names) > len(rows)


def _has_member(row: Sequence[str]) -> bool:
    return len([*filter(None, row)]) > 1 and any(map(find_account, row))


def _choose_kind(chosen_kind: Kind | None, detected_kinds: set[Kind]) -> Kind:
    if chosen_kind is None and len(detected_kinds) == 1:
        return detected_kinds.pop()
    if chosen_kind is None or chosen_kind == "tweets":
        raise Unreadable(
            _("is needed for this list: choose follows, blocks, domains, mutes, bookmarks or lists")
            if settings.FEDERATES
            else _("is needed for this list: choose follows, blocks, mutes, bookmarks or lists"),
            field="kind",
        )
    # Refuse a choice that contradicts the file. As an exception, the user may block or mute the
    # accounts of any kind of account list, which is harmless.
    if (
        detected_kinds
        and chosen_kind not in detected_kinds
        and (chosen_kind in ("follows", "lists") or "bookmarks" in {chosen_kind, *detected_kinds})
    ):
        conjunction = _("or")
        raise Unreadable(
            # Translators: The values are English words such as "follows" and "blocks".
            _("is %(kind)s, but the file's name or columns say %(detected_kinds)s")
            % {
                "kind": chosen_kind,
                "detected_kinds": f" {conjunction} ".join(sorted(detected_kinds)),
            },
            field="kind",
        )
    return chosen_kind


def read(file: IO[bytes], kind: Kind, name: str = "") -> Iterator[ListEntry | Problem]:
    """Yields the list's entries and problems. `name` is the file's name inside a ZIP."""
    lines = read_rows(file)
    head = list(islice(lines, _HEAD_LINES))
    header = _find_header(head)
    first = header.number or _find_first_data_line(head)
    possible_title = None if header.titles else _find_possible_title(head)
    for number, text, *_others in chain(head, lines):
        cells = split_words(text)
        is_title = number < first and not _find_handles_or_urls(cells, kind)
        if not (is_title or text.startswith("#") or _titles(cells) == header.titles):
            where = f"{name}, line {number}" if name else f"line {number}"
            if number == possible_title:
                yield problem(
                    where, text, gettext_noop("this may be a title: write an account as @name")
                )
            else:
                yield from _read_row(where, text, cells, header, kind)


def _read_row(
    where: str, text: str, cells: Sequence[str], header: _Header, kind: Kind
) -> Iterator[ListEntry | Problem]:
    flags = _read_flags(cells, header, kind)
    if causes := [_FLAGS[title][1] for title, value in flags.items() if value is None]:
        yield problem(where, text, causes[0])
        return
    for cell in _choose_cells(cells, header, kind):
        if match := _match(cell, kind):
            yield ListEntry(
                where=where,
                text=text,
                kind=kind,
                name=match["name"],
                host=(match["host"] or "").rstrip("."),
                port=match["port"] or "",
                url=_find_url(cell, text) if kind == "bookmarks" and settings.FEDERATES else "",
                hides_notifications=bool(flags[_HIDE_NOTIFICATIONS_TITLE]),
                notifies=bool(flags["notifyonnewposts"]),
                hides_reposts=not flags["showboosts"],
            )
        elif kind == "bookmarks":
            yield problem(where, text, gettext_noop("this is no link to a tweet of this site"))
        else:
            yield problem(
                where, text, gettext_noop("this is no account: write name or name@host, one a line")
            )


def _find_url(cell: str, text: str) -> str:
    """Returns the cell's URL with the capital letters that its path has in the line."""
    urls = (match[0] for match in _POST_URL_PATTERN.finditer(text))
    return next((f"https:{url.partition(':')[2]}" for url in urls if url.lower() == cell), "")


def _choose_cells(cells: Sequence[str], header: _Header, kind: Kind) -> Sequence[str]:
    """Returns the cells that should hold a handle or URL. There is always at least one."""
    if header.column is not None and len(cells) == len(header.titles):
        return [cells[header.column]]
    if targets := _find_handles_or_urls(cells, kind):
        return targets
    first, *others = [cell for cell in cells if cell] or [""]
    is_alone = not others or read_truth(others[0]) is not None
    return [first if is_alone else ""]


def _read_flags(cells: Sequence[str], header: _Header, kind: Kind) -> dict[str, bool | None]:
    """Returns each truth value by its title. An unknown one is None, if it matters for the kind."""
    values = {
        title: cell
        for title, cell in zip(header.titles, cells, strict=False)
        if _KIND_BY_TITLE.get(title) == kind and not is_handle(cell)
    }
    if kind == "mutes" and cells[1:] and read_truth(cells[1], default=True) is False:
        values.setdefault(_HIDE_NOTIFICATIONS_TITLE, cells[1])
    return {
        title: read_truth(values.get(title, ""), default=default)
        for title, (default, _cause) in _FLAGS.items()
    }


def is_handle(cell: str) -> bool:
    """Returns whether the cell is clearly an account, unlike a bare name."""
    return bool(_find_handles_or_urls([tables.to_word(cell)]))


def find_account(cell: str) -> re.Match[str] | None:
    """Parses a cell as a handle or profile URL, with the groups of `_NAME` and `_HOST`."""
    return _match(tables.to_word(cell), "follows")


def _match(cell: str, kind: Kind) -> re.Match[str] | None:
    patterns = [_TWEET_URL_PATTERN] if kind == "bookmarks" else [*_ACCOUNT_PATTERNS]
    if kind == "bookmarks" and settings.FEDERATES:
        patterns.append(_POST_URL_PATTERN)
    return next(filter(None, (pattern.fullmatch(cell) for pattern in patterns)), None)


def _find_handles_or_urls(cells: Sequence[str], kind: Kind = "follows") -> list[str]:
    """Returns the cells that are clearly a handle or a URL, unlike a bare name."""
    return [cell for cell in cells if ("@" in cell or "/" in cell) and _match(cell, kind)]


def _find_header(head: Sequence[Row]) -> _Header:
    first = _find_first_data_line(head)
    top = [line for line in head if not first or line.number <= first]
    for known_titles, lines in ((_ADDRESS_TITLES, head), (ACCOUNT_TITLES, top)):
        for number, text, *_others in lines:
            titles = _titles(split_words(text))
            for title in known_titles:
                if title in titles:
                    return _Header(number=number, titles=titles, column=titles.index(title))
    return _Header()


def _find_first_data_line(head: Sequence[Row]) -> int:
    """Returns the number of the first line that is not a heading, in a list without a header."""
    for number, text, *_others in head:
        first = split_words(text)[0]
        is_heading = " " in first or any(
            re.fullmatch(f"{pattern}:?", first) for pattern in _KIND_BY_NAME
        )
        if "@" in text or "://" in text or not is_heading:
            return number
    return 0


def _find_possible_title(head: Sequence[Row]) -> int | None:
    """Returns the first line's number if it is a bare word and all others are `name@host`."""
    have_hosts = [re.search(r"\w@\w", line.text) for line in head[1:]]
    is_bare = (
        have_hosts and all(have_hosts) and not _find_handles_or_urls(split_words(head[0].text))
    )
    return head[0].number if is_bare else None


def _titles(cells: Sequence[str]) -> list[str]:
    return [*map(tables.to_title, cells)]


def read_rows(file: IO[bytes]) -> Iterator[Row]:
    try:
        yield from tables.read_rows(file, max_lines=MAX_LINES)
    except Invalid as error:
        raise Unreadable(error.message) from None
