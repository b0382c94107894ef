"""Finds the operators in a query, such as `from:alice` and `-rain`. All other text stays words."""

import re
from collections.abc import Iterator
from datetime import UTC, datetime
from typing import NamedTuple

from common.text.emoji import PICTOGRAPH
from search.query import QUOTED, QUOTES

_USERNAME = r"[a-z0-9_](?:[a-z0-9_.-]{0,28}[a-z0-9_])?"
_DAY = r"[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}"
# Each group has the name of its operator.
_OPERATOR = re.compile(
    rf"from:@?(?P<from>{_USERNAME})"
    rf"|to:@?(?P<to>{_USERNAME})"
    rf"|[@\uff20](?P<mentions>{_USERNAME})"
    rf"|since:(?P<since>{_DAY})"
    rf"|until:(?P<until>{_DAY})"
    r"|has:(?P<has>media|link|poll)"
    r"|lang:(?P<lang>[a-z]{2,3})"
    r"|in:(?P<in>bookmarks|home)",
    re.IGNORECASE | re.ASCII,
)
# Spaces separate terms, except in quotes.
_TERM = re.compile(rf"(?:{QUOTED.pattern}|\S)+")
# `--help` and `->` exclude nothing.
_MINUS = re.compile(rf'-(?=[\w"#@\uff03\uff20\U0001f1e6-\U0001f1ff]|{PICTOGRAPH})')


class Term(NamedTuple):
    text: str  # as typed, without a minus
    is_negated: bool
    operator: str = ""  # empty for words, phrases and hashtags
    value: str = ""  # in lower case


def find_terms(text: str) -> Iterator[Term]:
    plain = text.translate(QUOTES)
    for found in _TERM.finditer(plain):
        is_negated = _MINUS.match(found[0]) is not None
        typed = text[found.start() + is_negated : found.end()]
        yield Term(typed, is_negated, *_read_operator(typed))


def start_of(day: str) -> datetime:
    """Raises `ValueError` for a day that no calendar has."""
    return datetime.strptime(day, "%Y-%m-%d").replace(tzinfo=UTC)


def _read_operator(text: str) -> tuple[str, str]:
    match = _OPERATOR.fullmatch(text)
    if match is None:
        return "", ""
    operator = str(match.lastgroup)
    if operator in ("since", "until"):
        try:
            start_of(match[operator])
        except ValueError:
            return "", ""
    return operator, match[operator].lower()
