"""Reads `lists.csv` of Mastodon and of this site. Each line has a list's name and a member."""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, islice
from typing import IO, NamedTuple

from django.utils.translation import gettext_noop

from archives.reading import csv_files
from archives.reading.records import ListEntry, Preference, Record, problem
from common.text import tables
from common.text.normalizing import to_normal_form
from common.text.storable import storable
from grpc_services.domain.constants import MAX_LIST_NAME_LENGTH, MAX_LISTS

# Our export puts an apostrophe before anything that a spreadsheet would evaluate as a formula.
_FORMULA_ESCAPE_PATTERN = re.compile(r"(^|[;\t])'(?=[\s\"]*[-+=@])")
# Titles of columns, the clearest first.
_LIST_TITLES = ("listname", "list", "liste", "lista", "group", "gruppe", "groupe", "grupo", "name")
_MEMBER_TITLES = (
    *("accountaddress", *csv_files.ACCOUNT_TITLES),
    *("member", "members", "mitglied", "membre", "miembro"),
)
_SAMPLE_ROWS = 1_000  # these decide the order of the columns


class _Columns(NamedTuple):
    name: int
    member: int


def read(file: IO[bytes]) -> Iterator[Record]:
    rows = ((row, _split(to_normal_form("NFC", row.typed))) for row in csv_files.read_rows(file))
    sample = list(islice(rows, _SAMPLE_ROWS))
    header_number = next((row.number for row, cells in sample if _find_columns(cells)), 0)
    is_swapped = _has_members_first(cells for _, cells in sample)
    name, columns = "", None
    short_names: dict[str, str] = {}
    guessed_names: set[str] = set()
    for (number, text, _typed, is_guessed), cells in chain(sample, rows):
        where = f"line {number}"
        if header := _find_columns(cells):
            columns = header
            continue
        if number < header_number and not any(map(csv_files.is_handle, cells)):
            continue  # a title
        pair = _choose_cells(cells, columns, is_swapped=is_swapped)
        if not (member := len(pair) == 2 and csv_files.find_account(pair[1])):
            yield problem(
                where, text, gettext_noop("write a list's name and one account in each line")
            )
            continue
        full_name = storable(_FORMULA_ESCAPE_PATTERN.sub(r"\1", pair[0])).replace("\xa0", " ")
        if name != (name := _shorten(full_name, short_names)):
            needs_check = is_guessed and not full_name.isascii() and name not in guessed_names
            if needs_check:
                guessed_names.add(name)
            yield Preference(where=where, kind="lists", text=name, is_guessed=needs_check)
        host = (member["host"] or "").rstrip(".")
        yield ListEntry(
            where=where,
            text=text,
            kind="members",
            name=member["name"],
            host=host,
            port=member["port"] or "",
            list_name=name,
        )


def _shorten(name: str, short_names: dict[str, str]) -> str:
    """Cuts a long name, and records it in `short_names`. A number keeps two lists apart."""
    is_new = name not in short_names and len(short_names) < MAX_LISTS
    if is_new and len(name) > MAX_LIST_NAME_LENGTH:
        is_taken = f"{name[: MAX_LIST_NAME_LENGTH - 1]}…" in short_names.values()
        end = f"… {len(short_names) + 1}" if is_taken else "…"
        short_names[name] = name[: MAX_LIST_NAME_LENGTH - len(end)] + end
    return short_names.get(name, name)


def _find_columns(cells: Sequence[str]) -> _Columns | None:
    """Returns the columns if the cells are a header."""
    titles = [*map(tables.to_title, cells)]
    names = [titles.index(title) for title in _LIST_TITLES if title in titles]
    members = [titles.index(title) for title in _MEMBER_TITLES if title in titles]
    if names and members and names[0] != members[0]:
        return _Columns(names[0], members[0])
    return None


def _has_members_first(rows: Iterable[Sequence[str]]) -> bool:
    """Compares whole columns, because a single list may be named like a handle.

    If both columns could be usernames, the lists' names have capitals and repeat more.
    """
    pairs = [cells[:2] for row in rows if len(cells := [*filter(None, row)]) > 1]
    if lead := sum(_rate_as_member(first) - _rate_as_member(second) for first, second in pairs):
        return lead > 0
    firsts, seconds = {first for first, _ in pairs}, {second for _, second in pairs}
    has_capitals_last = all(map(str.islower, firsts)) and not any(map(str.islower, seconds))
    return has_capitals_last and len(firsts) > len(seconds)


def _rate_as_member(cell: str) -> int:
    return csv_files.is_handle(cell) + bool(csv_files.find_account(cell))


def _choose_cells(
    cells: Sequence[str], columns: _Columns | None, *, is_swapped: bool
) -> Sequence[str]:
    """Returns the list's name and the member, or fewer cells if the row is unclear."""
    if columns:
        return [cells[column] for column in columns if column < len(cells) and cells[column]]
    filled = [*filter(None, cells)]
    pair = filled[:2][::-1] if is_swapped else filled[:2]
    # A further cell is a note, unless it could just as well be the member.
    if any(_rate_as_member(cell) >= _rate_as_member(pair[1]) for cell in filled[2:]):
        return []
    return pair


def _split(text: str) -> list[str]:
    """Prefers the delimiter that sets a handle apart, and then the one that occurs last.

    A list's name may contain the other delimiters.
    """
    delimiters = re.findall(f"[{tables.DELIMITERS}]", text.rstrip(f"{tables.DELIMITERS} "))
    splits = [tables.split(text, delimiter) for delimiter in dict.fromkeys(reversed(delimiters))]
    with_handle = (cells for cells in splits if any(map(csv_files.is_handle, cells)))
    return next(chain(with_handle, splits), [text])
