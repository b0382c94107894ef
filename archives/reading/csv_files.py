"""Reads Mastodon's CSV files of follows, blocks, mutes and bookmarks, and lists typed by hand.

Each row is parsed by itself, so a stray quote costs one row at most.
"""

import csv
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import chain, islice
from typing import IO, NamedTuple

from archives.reading.decoding import as_text, as_western
from archives.reading.records import (
    MAX_LINE_LENGTH,
    MAX_LINES,
    Kind,
    Listed,
    Problem,
    Unreadable,
    problem,
)
from common.media_limits import MEGABYTE
from common.text.normalizing import to_normal_form

UNKNOWN = "must be an archive of X, Mastodon or this site (a ZIP), or a list as CSV"

_HEAD = 30  # lines in which the header may stand
_DELIMITERS = "\t;,|"
_AROUND = " \t\"'<>\u2018\u2019\u201c\u201d\u201e"
_INVISIBLE = re.compile("[\0\x1a\xad\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]")
_NO_DATA = re.compile(r"[\W_]*|\"?sep=.\W*|```\w*\s*", re.IGNORECASE)
_CELL_LINES = 10  # that a quoted cell may span
_CELL_END = re.compile(rf'(?:[^"]|"")*+"(?:[{_DELIMITERS}]|$)')
_BULLET = re.compile(r"^(?:[-*•]|\d+[.)]) +")

_NAME = r"(?P<name>[a-z0-9_][a-z0-9_.-]{0,63})"
_HOST = r"(?P<host>[\w.-]+|\[[0-9a-f:]+\])(?::\d+)?"
_ACCOUNTS = (
    re.compile(rf"(?:acct:|mailto:)?@?{_NAME}(?:@{_HOST})?"),
    re.compile(rf"(?:https?://)?{_HOST}/(?:@|users/){_NAME}/?"),
)
_TWEET = re.compile(
    rf"(?:https?://)?(?:{_HOST})?(?:/[^\s/?#]+)+/(?P<name>[0-9]{{1,19}})/?(?:[?#]\S*)?"
)

# Titles of columns, in lower case and without spaces.
_ADDRESS_TITLES = ("accountaddress", "#uri")
# These could be usernames, so they are titles only in the first line.
_TYPED_TITLES = ("account", "accounts", "acct", "address", "handle", "username", "uri", "url")
_HIDING_TITLE = "hidenotifications"
_KIND_BY_TITLE: dict[str, Kind] = {
    "showboosts": "follows",
    "notifyonnewposts": "follows",
    _HIDING_TITLE: "mutes",
    "#uri": "bookmarks",
}
_KIND_BY_NAME: dict[str, Kind] = {
    r"(?<![a-z])(?<!not.)follow(s|ing)": "follows",
    r"(?<![a-z])block(s|ed|ing|.?list)": "blocks",
    r"(?<![a-z])mut(es|ed|ing|e(?![a-z]))": "mutes",
    r"(?<![a-z])lists(?![a-z])": "lists",
    r"(?<![a-z])bookmarks": "bookmarks",
}
# Spreadsheets save truth values in their user's language.
_TRUE = re.compile(
    r"|true|t|yes|y|on|x|1|ja|oui|s[ií]|wahr|vrai|vero|verdade(i?)ro|waar|prawda|sant"
)
_FALSE = re.compile(r"false|f|no|n|off|0|nein|non|falsch|faux|falso|onwaar|fałsz|falskt")


class _Line(NamedTuple):
    number: int
    text: str
    typed: str = ""  # before its characters were normalised


@dataclass(frozen=True, slots=True, kw_only=True)
class _Header:
    number: int = 0  # of its line
    titles: Sequence[str] = ()
    column: int | None = None  # of the addresses


def recognise(file: IO[bytes], *, name: str, kind: Kind | None) -> Kind:
    """A bare list of accounts may be anything, so its kind is never guessed."""
    head = list(islice(read_rows(file), _HEAD))
    if not head:
        raise Unreadable("is empty")
    header = _find_header(head)
    rows = [_split(line.text) for line in head if line.number > header.number]
    has_tweets = any(_TWEET.fullmatch(cell) for row in rows for cell in row)
    if not (header.titles or has_tweets or _has_accounts(rows)):
        raise Unreadable(UNKNOWN)
    if re.search("blocked.domains|domain.blocks|#domain", f"{name} {head[0].text}".lower()):
        raise Unreadable("lists servers; this site talks to no other server")

    told = {_KIND_BY_TITLE[title] for title in header.titles if title in _KIND_BY_TITLE}
    if has_tweets and not told and not _has_accounts(rows):
        told = {"bookmarks"}
    else:
        told |= {one for word, one in _KIND_BY_NAME.items() if re.search(word, name.lower())}
    if not all(len([*filter(None, row)]) == 2 for row in rows if _find_addresses(row)):
        told.discard("lists")  # a line of that file has a list's name and a member
    return _choose(kind, told)


def _has_accounts(rows: Sequence[Sequence[str]]) -> bool:
    """One word alone may be a username, but most lines of other texts have several."""
    names = [row for row in rows if _match(row[0], "follows") and not any(row[1:])]
    return any(map(_find_addresses, rows)) or 2 * len(names) > len(rows)


def _choose(said: Kind | None, told: set[Kind]) -> Kind:
    if said is None and len(told) == 1:
        return told.pop()
    if said is None or said == "tweets":
        raise Unreadable(
            "is needed for this list: choose follows, blocks, mutes, bookmarks or lists",
            field="kind",
        )
    # Blocking or muting the accounts of any list is harmless enough.
    if told and said not in told and (said in ("follows", "lists") or "bookmarks" in {said, *told}):
        raise Unreadable(
            f"is {said}, but the file's name or columns say {' or '.join(sorted(told))}",
            field="kind",
        )
    return said


def read(file: IO[bytes], kind: Kind, name: str = "") -> Iterator[Listed | Problem]:
    """`name` is the file's in a ZIP."""
    lines = read_rows(file)
    head = list(islice(lines, _HEAD))
    header = _find_header(head)
    first = header.number or _find_first(head)
    doubtful = None if header.titles else _find_doubtful(head)
    for number, text, _ in chain(head, lines):
        cells = _split(text)
        is_title = number < first and not _find_addresses(cells, kind)
        if not (is_title or text.startswith("#") or _titles(cells) == header.titles):
            where = f"{name}, line {number}" if name else f"line {number}"
            if number == doubtful:
                yield problem(where, text, "this may be a title: write an account as @name")
            else:
                yield from _read_row(where, text, cells, header, kind)


def _read_row(
    where: str, text: str, cells: Sequence[str], header: _Header, kind: Kind
) -> Iterator[Listed | Problem]:
    hiding = _find_hiding(cells, header) if kind == "mutes" else ""
    if not (_TRUE.fullmatch(hiding) or _FALSE.fullmatch(hiding)):
        yield problem(where, text, "Hide notifications must be true or false")
        return
    for cell in _choose_cells(cells, header, kind):
        if found := _match(cell, kind):
            yield Listed(
                where=where,
                text=text,
                kind=kind,
                name=found["name"],
                host=(found["host"] or "").rstrip("."),
                hides_notifications=not _FALSE.fullmatch(hiding),
            )
        elif kind == "bookmarks":
            yield problem(where, text, "this is no link to a tweet of this site")
        else:
            yield problem(where, text, "this is no account: write name or name@host, one a line")


def _choose_cells(cells: Sequence[str], header: _Header, kind: Kind) -> Sequence[str]:
    """The cells that should hold an address, one at least."""
    if header.column is not None and len(cells) == len(header.titles):
        return [cells[header.column]]
    if addresses := _find_addresses(cells, kind):
        return addresses
    first, *others = [cell for cell in cells if cell] or [""]
    is_alone = all(_TRUE.fullmatch(cell) or _FALSE.fullmatch(cell) for cell in others[:1])
    return [first if is_alone else ""]


def _find_hiding(cells: Sequence[str], header: _Header) -> str:
    if _HIDING_TITLE in header.titles and len(cells) == len(header.titles):
        return cells[header.titles.index(_HIDING_TITLE)]
    return next(filter(_FALSE.fullmatch, cells[1:2]), "")


def find_account(cell: str) -> re.Match[str] | None:
    """The match has the groups `name` and `host`."""
    return _match(_split(_normalised(cell))[0], "follows")


def _normalised(text: str) -> str:
    return _INVISIBLE.sub("", to_normal_form("NFKC", text))


def _match(cell: str, kind: Kind) -> re.Match[str] | None:
    patterns = (_TWEET,) if kind == "bookmarks" else _ACCOUNTS
    return next(filter(None, (pattern.fullmatch(cell) for pattern in patterns)), None)


def _find_addresses(cells: Sequence[str], kind: Kind = "follows") -> list[str]:
    """The cells that can be nothing but an address, unlike a bare name."""
    return [cell for cell in cells if ("@" in cell or "/" in cell) and _match(cell, kind)]


def _find_header(head: Sequence[_Line]) -> _Header:
    for known, lines in ((_ADDRESS_TITLES, head), (_TYPED_TITLES, head[:1])):
        for number, text, _ in lines:
            titles = _titles(_split(text))
            for title in known:
                if title in titles:
                    return _Header(number=number, titles=titles, column=titles.index(title))
    return _Header()


def _find_first(head: Sequence[_Line]) -> int:
    """The number of the first line below the titles of a list without a header."""
    for number, text, _ in head:
        first = _split(text)[0]
        is_heading = " " in first or any(re.fullmatch(f"{one}:?", first) for one in _KIND_BY_NAME)
        if "@" in text or "://" in text or not is_heading:
            return number
    return 0


def _find_doubtful(head: Sequence[_Line]) -> int | None:
    """The number of a first line that has a bare word above nothing but `name@host`."""
    have_hosts = [re.search(r"\w@\w", line.text) for line in head[1:]]
    is_bare = have_hosts and all(have_hosts) and not _find_addresses(_split(head[0].text))
    return head[0].number if is_bare else None


def _titles(cells: Sequence[str]) -> list[str]:
    return [re.sub(r"[\s_:*.-]", "", cell) for cell in cells]


def _split(text: str) -> list[str]:
    """The cells in lower case, one at least."""
    cells = _split_once(_BULLET.sub("", text.lower()))
    if not any(cells[1:]) and len(inner := _split_once(cells[0])) > 1:
        cells = inner  # a spreadsheet with another delimiter had the whole line in one cell
    return [cell.removeprefix("=").strip(_AROUND) for cell in cells]


def _split_once(text: str) -> list[str]:
    delimiter = max(_DELIMITERS, key=re.sub('"[^"]*"', "", text).count)
    return next(csv.reader([text], delimiter=delimiter, skipinitialspace=True)) or [""]


def read_rows(file: IO[bytes]) -> Iterator[_Line]:
    """Joins the lines of a quoted cell, so that no word of a note counts as a username."""
    held: list[_Line] = []
    for line in _read_lines(file):
        has_odd_quote = line.text.count('"') % 2
        if held and has_odd_quote and _CELL_END.match(line.text):
            yield _Line(held[0].number, " ".join(one.text for one in (*held, line)))
            held = []
            continue
        if has_odd_quote or len(held) == _CELL_LINES:
            yield from held
            held = []
        if held or has_odd_quote:
            held.append(line)
        else:
            yield line
    yield from held


def _read_lines(file: IO[bytes]) -> Iterator[_Line]:
    """Without the empty ones. Addresses are ASCII, so the exact code page does not matter."""
    with as_text(file) as source:
        skipped = 0
        for number in range(1, MAX_LINES + 2):
            text = source.readline(MAX_LINE_LENGTH + 1)
            if not text:
                return
            if len(text) > MAX_LINE_LENGTH:
                raise Unreadable(f"{UNKNOWN}; line {number} is too long")
            typed = as_western(text)
            text = _normalised(typed)
            if not _NO_DATA.fullmatch(text):
                yield _Line(number, text.strip(" \n"), typed.strip(" \n\ufeff"))
            elif (skipped := skipped + len(text)) > MEGABYTE:
                raise Unreadable(f"has too many empty lines before line {number}; remove them")
    raise Unreadable(f"must have at most {MAX_LINES:,} lines; split it")
