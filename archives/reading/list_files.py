"""Reads `lists.csv` of Mastodon and of this site. Each line has a list's name and a member."""

import csv
import re
from collections.abc import Iterator
from itertools import chain, islice
from typing import IO

from django.utils.translation import gettext_noop

from archives.reading import csv_files
from archives.reading.records import ListEntry, Preference, Record, problem
from common.text.normalizing import to_normal_form
from common.text.storable import storable
from grpc_services.domain.constants import MAX_LIST_NAME_LENGTH, MAX_LISTS

# Our export puts an apostrophe before anything that a spreadsheet would evaluate as a formula.
_FORMULA_ESCAPE_PATTERN = re.compile(r"(^|[;\t])'(?=[\s\"]*[-+=@])")
_HEADER_PATTERN = re.compile(
    r"list[ _]?(name)?\W+(account|member)|(account|member)([ _]?address)?\W+list", re.IGNORECASE
)
_SAMPLE_ROWS = 1_000  # these decide the order of the columns


def read(file: IO[bytes]) -> Iterator[Record]:
    rows = (
        (number, text, _split(to_normal_form("NFC", typed or text)))
        for number, text, typed in csv_files.read_rows(file)
    )
    sample = list(islice(rows, _SAMPLE_ROWS))
    is_swapped = _has_members_first([cells for _, _, cells in sample if len(cells) == 2])
    name = ""
    short_names: dict[str, str] = {}
    for number, text, cells in chain(sample, rows):
        where = f"line {number}"
        if is_swapped:
            cells.reverse()
        member = csv_files.find_account(cells[-1]) if cells else None
        if _HEADER_PATTERN.match(text.strip('"')) and "@" not in text:
            continue
        if len(cells) != 2 or member is None:
            yield problem(
                where, text, gettext_noop("write a list's name and one account in each line")
            )
            continue
        full_name = storable(_FORMULA_ESCAPE_PATTERN.sub(r"\1", cells[0]))
        if name != (name := _shorten(full_name, short_names)):
            yield Preference(where=where, kind="lists", text=name)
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


def _has_members_first(rows: list[list[str]]) -> bool:
    """Compares whole columns, because a single list may be named like a handle."""
    return sum(_has_host(first) - _has_host(second) for first, second in rows) > 0


def _has_host(cell: str) -> bool:
    account = csv_files.find_account(cell)
    return bool(account and "." in (account["host"] or ""))


def _split(text: str) -> list[str]:
    """Splits at the delimiter that occurs last, because a list's name may contain the others."""
    delimiters = re.findall("[\t;,|]", text.rstrip("\t;,| "))
    cells = next(csv.reader([text], delimiter=[",", *delimiters][-1], skipinitialspace=True), [])
    cells = [cell.strip() for cell in cells if cell.strip("\t;,| ")]
    # A spreadsheet with another delimiter had the whole line in one cell.
    return _split(cells[0]) if len(cells) == 1 and len(cells[0]) < len(text) else cells
