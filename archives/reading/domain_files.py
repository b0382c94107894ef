"""Reads `blocked_domains.csv` of Mastodon and of this site, and block lists that people share."""

import re
from collections.abc import Iterator, Sequence
from typing import IO

from django.utils.translation import gettext_noop

from archives.reading import csv_files
from archives.reading.records import Preference, Record, problem
from common.fediverse.domain_tables import find_domain_column, find_severity_column, read_severity
from common.fediverse.domains import extract_domain
from common.text.tables import split_words

# A handle or a profile's URL does not match, so a list of people never blocks their whole servers.
_SERVER_PATTERN = re.compile(r"(?:https?://|@)?([^\s@/]+)/?(?:\s+#.*)?")


def read(file: IO[bytes], name: str = "") -> Iterator[Record]:
    """Yields the list's domains and problems. `name` is the file's name inside a ZIP."""
    column = severity_column = None
    for number, text, *_others in csv_files.read_rows(file):
        cells = split_words(text)
        if (title_column := find_domain_column(cells)) is not None:
            column, severity_column = title_column, find_severity_column(cells)
            continue
        if cells[0].startswith("#"):
            continue
        where = f"{name}, line {number}" if name else f"line {number}"
        domains = [
            *filter(None, map(_find_domain, cells if column is None else cells[column:][:1]))
        ]
        if len(domains) != 1:
            yield problem(
                where, text, gettext_noop("write one domain in each line, such as example.org")
            )
        elif not _suspends(cells, severity_column):
            yield problem(where, text, gettext_noop("the list does not suspend this server"))
        else:
            yield Preference(where=where, kind="domains", text=domains[0])


def _suspends(cells: Sequence[str], column: int | None) -> bool:
    if column is None:
        return "suspend" in cells or read_severity("", cells) == "suspend"
    return read_severity(cells[column] if column < len(cells) else "", cells) == "suspend"


def _find_domain(cell: str) -> str | None:
    match = _SERVER_PATTERN.fullmatch(cell)
    return extract_domain(match[1]) if match else None
