"""Finds the operators in a query, such as `from:alice` and `-rain`. The rest is plain words."""

import re
from collections.abc import Iterator
from datetime import date, datetime, timedelta
from typing import NamedTuple

from common.fediverse.handles import normalize_handle
from common.text.emoji import PICTOGRAPH
from common.text.mentions import USERNAME
from common.text.tweet_urls import parse_tweet_url
from search.parsing.query import QUOTE_TRANSLATION, QUOTED_PATTERN

DAY_PATTERN = r"[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}"
# Each regex group is named after its operator. Synonyms such as `before:` and `filter:` come from X
# and Mastodon.
_OPERATOR_PATTERN = re.compile(
    rf"from:@?(?P<from>{USERNAME})"
    rf"|to:@?(?P<to>{USERNAME})"
    rf"|[@\uff20](?P<mentions>{USERNAME})"
    rf"|since:(?P<since>{DAY_PATTERN})"
    rf"|after:(?P<after>{DAY_PATTERN})"
    rf"|(?:until|before):(?P<until>{DAY_PATTERN})"
    r"|(?:has|filter):(?P<has>media|image|video|audio|file|link|embed|poll|quote)s?"
    r"|is:(?P<is>reply|sensitive)"
    r"|lang(?:uage)?:(?P<lang>[a-z]{2,3})"
    r"|group:!?(?P<group>[a-z0-9-]+)"
    r"|in:(?P<in>bookmarks|home)",
    re.IGNORECASE | re.ASCII,
)
_QUOTED_VALUE_PATTERN = re.compile(r'(\w+:)"([^"]*)"')
_HANDLE_OPERATOR_PATTERN = re.compile(r"(from|to):@?(.+)", re.IGNORECASE | re.ASCII)
# Matches any `name:value`, but not URLs, times or smileys.
_OPERATOR_LIKE_PATTERN = re.compile(r'[A-Za-z_]{2,}:["@#]?\w')
# Spaces separate terms, except in quotes.
_TERM_PATTERN = re.compile(rf"(?:{QUOTED_PATTERN.pattern}|\S)+")
# Matches a minus that negates a term. The minus in `--help` or `->` does not.
_MINUS_PATTERN = re.compile(rf'-(?=[\w"#@\uff03\uff20\U0001f1e6-\U0001f1ff]|{PICTOGRAPH})')


class Term(NamedTuple):
    text: str  # as typed, without a minus
    is_negated: bool
    operator: str = ""  # empty for words, phrases and hashtags; `url` for a tweet's URL
    value: str = ""  # in lower case; a day in ISO format

    @property
    def is_unknown_operator(self) -> bool:
        """Whether it is searched for as words, although it looks like an operator."""
        return (
            not self.operator
            and _OPERATOR_LIKE_PATTERN.match(self.text.translate(QUOTE_TRANSLATION)) is not None
        )


def split_terms(text: str) -> Iterator[str]:
    return (
        text[match.start() : match.end()]
        for match in _TERM_PATTERN.finditer(text.translate(QUOTE_TRANSLATION))
    )


def read_term(text: str) -> Term:
    plain = text.translate(QUOTE_TRANSLATION)
    is_negated = _MINUS_PATTERN.match(plain) is not None
    return Term(text[is_negated:], is_negated, *_read_operator(plain[is_negated:]))


def _read_operator(text: str) -> tuple[str, str]:
    if url := parse_tweet_url(text):
        return "url", str(url.tweet_id)
    if quoted := _QUOTED_VALUE_PATTERN.fullmatch(text):
        text = quoted[1] + quoted[2]
    if (match := _HANDLE_OPERATOR_PATTERN.fullmatch(text)) and (
        handle := normalize_handle(match[2])
    ):
        return match[1].lower(), handle
    match = _OPERATOR_PATTERN.fullmatch(text)
    if match is None:
        return "", ""
    operator = str(match.lastgroup)
    try:
        if operator == "after":
            return "since", str(read_day(match[operator]) + timedelta(days=1))
        if operator in ("since", "until"):
            return operator, str(read_day(match[operator]))
    except ValueError, OverflowError:  # not a valid date
        return "", ""
    value = match[operator].lower()
    return operator, "link" if (operator, value) == ("has", "embed") else value


def read_day(text: str) -> date:
    return datetime.strptime(text, "%Y-%m-%d").date()  # noqa: DTZ007 only the date is used
