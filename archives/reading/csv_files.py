"""Reads Mastodon's CSV files of follows, blocks, mutes and bookmarks, and lists typed by hand.

Each row is parsed by itself, so a stray quote spoils at most one row.
"""

import csv
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import chain, islice
from typing import IO, NamedTuple

from django.conf import settings
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, gettext_noop

from archives.reading.decoding import as_text, as_windows_1252
from archives.reading.records import (
    MAX_LINE_LENGTH,
    MAX_LINES,
    Kind,
    ListEntry,
    Problem,
    Unreadable,
    problem,
)
from common.languages import format_number
from common.limits.media import MEGABYTE
from common.text.normalizing import to_normal_form

UNKNOWN_FORMAT_MESSAGE = gettext_lazy(
    "must be an archive of X, Mastodon or this site (a ZIP), or a list as CSV"
)

_HEAD_LINES = 30  # the header must be within these first lines
_DELIMITERS = "\t;,|"
_STRIPPED_CHARACTERS = " \t\"'<>\u2018\u2019\u201c\u201d\u201e"
_INVISIBLE_PATTERN = re.compile("[\0\x1a\xad\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]")
_NO_DATA_PATTERN = re.compile(r"[\W_]*|\"?sep=.\W*|```\w*\s*", re.IGNORECASE)
_MAX_CELL_LINES = 10  # a quoted cell may span this many lines
_CELL_END_PATTERN = re.compile(rf'(?:[^"]|"")*+"(?:[{_DELIMITERS}]|$)')
_BULLET_PATTERN = re.compile(r"^(?:[-*•]|\d+[.)]) +")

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
    rf"https://{_HOST}/[^\s{_DELIMITERS}{_STRIPPED_CHARACTERS}]+(?P<name>)", re.IGNORECASE
)

# Titles of columns, in lower case and without spaces.
_ADDRESS_TITLES = ("accountaddress", "#uri")
# These could be usernames, so they are titles only in the first line.
_AMBIGUOUS_TITLES = ("account", "accounts", "acct", "address", "handle", "username", "uri", "url")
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
# Spreadsheets save truth values in their user's language.
_TRUE_PATTERN = re.compile(
    r"|true|t|yes|y|on|x|1|ja|oui|s[ií]|wahr|vrai|vero|verdade(i?)ro|waar|prawda|sant"
)
_FALSE_PATTERN = re.compile(r"false|f|no|n|off|0|nein|non|falsch|faux|falso|onwaar|fałsz|falskt")


class _Line(NamedTuple):
    number: int
    text: str
    typed: str = ""  # the text before its characters were normalised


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
    rows = [split_cells(line.text) for line in head if line.number > header.number]
    says_bookmarks = kind == "bookmarks" or "bookmarks" in name.lower()
    has_tweets = any(
        _match(cell, "bookmarks") if says_bookmarks else _TWEET_URL_PATTERN.fullmatch(cell)
        for row in rows
        for cell in row
    )
    if not (header.titles or has_tweets or _has_accounts(rows)):
        raise Unreadable(str(UNKNOWN_FORMAT_MESSAGE))
    if _DOMAIN_LIST_PATTERN.search(f"{name} {head[0].text}"):
        raise Unreadable(_("lists servers; this site talks to no other server"))

    detected_kinds = {_KIND_BY_TITLE[title] for title in header.titles if title in _KIND_BY_TITLE}
    if has_tweets and not detected_kinds and not _has_accounts(rows):
        detected_kinds = {"bookmarks"}
    else:
        detected_kinds |= {
            candidate for word, candidate in _KIND_BY_NAME.items() if re.search(word, name.lower())
        }
    if not all(len([*filter(None, row)]) == 2 for row in rows if _find_handles_or_urls(row)):
        detected_kinds.discard("lists")  # each line of lists.csv has a list's name and a member
    return _choose_kind(kind, detected_kinds)


def _lists_domains(head: Sequence[_Line], name: str, kind: Kind | None) -> bool:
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
    for number, text, _typed in chain(head, lines):
        cells = split_cells(text)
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
    hide_value = _find_hide_notifications(cells, header) if kind == "mutes" else ""
    if not (_TRUE_PATTERN.fullmatch(hide_value) or _FALSE_PATTERN.fullmatch(hide_value)):
        yield problem(where, text, gettext_noop("Hide notifications must be true or false"))
        return
    by_title = dict(zip(header.titles, cells, strict=False))
    notify_value = by_title.get("notifyonnewposts") or "false"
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
                hides_notifications=not _FALSE_PATTERN.fullmatch(hide_value),
                notifies=bool(_TRUE_PATTERN.fullmatch(notify_value)),
                hides_reposts=bool(_FALSE_PATTERN.fullmatch(by_title.get("showboosts", ""))),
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
    is_alone = all(
        _TRUE_PATTERN.fullmatch(cell) or _FALSE_PATTERN.fullmatch(cell) for cell in others[:1]
    )
    return [first if is_alone else ""]


def _find_hide_notifications(cells: Sequence[str], header: _Header) -> str:
    if _HIDE_NOTIFICATIONS_TITLE in header.titles and len(cells) == len(header.titles):
        return cells[header.titles.index(_HIDE_NOTIFICATIONS_TITLE)]
    return next(filter(_FALSE_PATTERN.fullmatch, cells[1:2]), "")


def find_account(cell: str) -> re.Match[str] | None:
    """Parses a cell as a handle or profile URL, with the groups of `_NAME` and `_HOST`."""
    return _match(split_cells(_normalised(cell))[0], "follows")


def _normalised(text: str) -> str:
    return _INVISIBLE_PATTERN.sub("", to_normal_form("NFKC", text))


def _match(cell: str, kind: Kind) -> re.Match[str] | None:
    patterns = [_TWEET_URL_PATTERN] if kind == "bookmarks" else [*_ACCOUNT_PATTERNS]
    if kind == "bookmarks" and settings.FEDERATES:
        patterns.append(_POST_URL_PATTERN)
    return next(filter(None, (pattern.fullmatch(cell) for pattern in patterns)), None)


def _find_handles_or_urls(cells: Sequence[str], kind: Kind = "follows") -> list[str]:
    """Returns the cells that are clearly a handle or a URL, unlike a bare name."""
    return [cell for cell in cells if ("@" in cell or "/" in cell) and _match(cell, kind)]


def _find_header(head: Sequence[_Line]) -> _Header:
    for known_titles, lines in ((_ADDRESS_TITLES, head), (_AMBIGUOUS_TITLES, head[:1])):
        for number, text, _typed in lines:
            titles = _titles(split_cells(text))
            for title in known_titles:
                if title in titles:
                    return _Header(number=number, titles=titles, column=titles.index(title))
    return _Header()


def _find_first_data_line(head: Sequence[_Line]) -> int:
    """Returns the number of the first line that is not a heading, in a list without a header."""
    for number, text, _typed in head:
        first = split_cells(text)[0]
        is_heading = " " in first or any(
            re.fullmatch(f"{pattern}:?", first) for pattern in _KIND_BY_NAME
        )
        if "@" in text or "://" in text or not is_heading:
            return number
    return 0


def _find_possible_title(head: Sequence[_Line]) -> int | None:
    """Returns the first line's number if it is a bare word and all others are `name@host`."""
    have_hosts = [re.search(r"\w@\w", line.text) for line in head[1:]]
    is_bare = (
        have_hosts and all(have_hosts) and not _find_handles_or_urls(split_cells(head[0].text))
    )
    return head[0].number if is_bare else None


def _titles(cells: Sequence[str]) -> list[str]:
    return [re.sub(r"[\s_:*.-]", "", cell) for cell in cells]


def split_cells(text: str) -> list[str]:
    """Returns the line's cells in lower case. There is always at least one."""
    cells = _split_once(_BULLET_PATTERN.sub("", text.lower()))
    if not any(cells[1:]) and len(inner := _split_once(cells[0])) > 1:
        cells = inner  # a spreadsheet with another delimiter had the whole line in one cell
    return [cell.removeprefix("=").strip(_STRIPPED_CHARACTERS) for cell in cells]


def _split_once(text: str) -> list[str]:
    delimiter = max(_DELIMITERS, key=re.sub('"[^"]*"', "", text).count)
    return next(csv.reader([text], delimiter=delimiter, skipinitialspace=True)) or [""]


def read_rows(file: IO[bytes]) -> Iterator[_Line]:
    """Yields the file's rows.

    The lines of a quoted multi-line cell are joined. Otherwise a word in a note could be taken for
    a username.
    """
    pending_lines: list[_Line] = []
    for line in _read_lines(file):
        has_odd_quote = line.text.count('"') % 2
        if pending_lines and has_odd_quote and _CELL_END_PATTERN.match(line.text):
            yield _Line(
                pending_lines[0].number,
                " ".join(pending_line.text for pending_line in (*pending_lines, line)),
            )
            pending_lines = []
            continue
        if has_odd_quote or len(pending_lines) == _MAX_CELL_LINES:
            yield from pending_lines
            pending_lines = []
        if pending_lines or has_odd_quote:
            pending_lines.append(line)
        else:
            yield line
    yield from pending_lines


def _read_lines(file: IO[bytes]) -> Iterator[_Line]:
    """Yields the non-empty lines. Handles are ASCII, so the exact code page does not matter."""
    with as_text(file) as source:
        skipped = 0
        for number in range(1, MAX_LINES + 2):
            text = source.readline(MAX_LINE_LENGTH + 1)
            if not text:
                return
            if len(text) > MAX_LINE_LENGTH:
                raise Unreadable(
                    _(
                        "must be an archive of X, Mastodon or this site (a ZIP), "
                        "or a list as CSV; line %(line)s is too long"
                    )
                    % {"line": number}
                )
            typed = as_windows_1252(text)
            text = _normalised(typed)
            if not _NO_DATA_PATTERN.fullmatch(text):
                yield _Line(number, text.strip(" \n"), typed.strip(" \n\ufeff"))
            elif (skipped := skipped + len(text)) > MEGABYTE:
                raise Unreadable(
                    _("has too many empty lines before line %(line)s; remove them")
                    % {"line": number}
                )
    raise Unreadable(
        _("must have at most %(limit)s lines; split it") % {"limit": format_number(MAX_LINES)}
    )
