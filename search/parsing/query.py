"""Queries for both backends, and the parser of their words.

A tweet must contain every word of the query. "Words in quotes" must be adjacent, and #a_tag must be
a hashtag. AND is an ordinary word, and asterisks and unmatched quotes are ignored.
`search.resolving` adds the operators, `OR` and brackets.

Queries and tweets are tokenized by the same functions. A tweet is therefore found by its own text.
"""

import re
from bisect import bisect
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import groupby

from common.text.tags import Hashtag, find_hashtags
from search.text import analysis, spellings, word_forms

# A quotation mark inside a word is not a delimiter, because it marks a Hebrew abbreviation.
QUOTED_PATTERN = re.compile(r'(?<!\w)"([^"]*)"(?!\w)')
QUOTE_TRANSLATION = str.maketrans(dict.fromkeys("“”„‟«»\uff02", '"'))
_SPACES_PATTERN = re.compile(r"\s+")
_SCHEME_PATTERN = re.compile(r"https?://", re.IGNORECASE)
_WWW_PATTERN = re.compile(r"www\.", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Phrase:
    """Words that must be next to each other."""

    tokens: tuple[str, ...]
    text: str  # as typed, without a URL's scheme
    forms: tuple[str, ...] = ()  # tokens that may replace a single word outside quotes
    # the tokens of its alternative spelling: see `search.text.spellings`
    respelled: tuple[str, ...] = ()
    is_quoted: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Filter:
    """Matches tweets that have any of these values or, if it is negated, none of them."""

    author_ids: tuple[int, ...] = ()
    tweet_ids: tuple[int, ...] = ()
    traits: tuple[str, ...] = ()
    hashtags: tuple[str, ...] = ()
    # other programs' documents lack traits, so they are matched by this text
    foreign_text: str = ""
    is_negated: bool = False


@dataclass(frozen=True, slots=True)
class Condition:
    """Matches if any of the queries does or, if negated, none. It does not affect the score."""

    alternatives: tuple[Query, ...]
    is_negated: bool = False


@dataclass(frozen=True, slots=True)
class Query:
    # Quoted text, or the words between two spaces: "state-of-the-art" is one phrase of four words.
    phrases: tuple[Phrase, ...]
    hashtags: tuple[str, ...]  # folded, without #
    # The queries in `either` and `without` have no operators.
    either: tuple[tuple[Query, ...], ...] = ()  # a tweet must match one query of each group
    without: tuple[Query, ...] = ()  # excludes tweets that match any of these queries
    filters: tuple[Filter, ...] = ()
    conditions: tuple[Condition, ...] = ()
    since_ms: int | None = None  # included
    until_ms: int | None = None  # excluded
    newest: bool = False  # ordered by time alone; required for a query without words
    # Tweets that are not public can match only if they pass this filter. If it is None, they never
    # match.
    restricted: Filter | None = None

    @property
    def word_sequences(self) -> list[str]:
        """The tokens of all phrases in their order, in each spelling. Empty for a single phrase."""
        if len(self.phrases) < 2:
            return []
        typed_text = " ".join(token for phrase in self.phrases for token in phrase.tokens)
        respelled_text = " ".join(
            token for phrase in self.phrases for token in phrase.respelled or phrase.tokens
        )
        return [typed_text] if respelled_text == typed_text else [typed_text, respelled_text]

    @property
    def has_words(self) -> bool:
        return bool(self.phrases or self.hashtags or self.either)

    @property
    def has_operators(self) -> bool:
        has_bounds = (self.since_ms, self.until_ms) != (None, None)
        return bool(self.without or self.filters or self.conditions) or has_bounds

    def __bool__(self) -> bool:
        return self.has_words or self.has_operators


def parse(text: str) -> Query:
    """Parses the words, phrases and hashtags of any text. Without them, the query is empty."""
    text = analysis.normalise(text)
    quoted_spans = [
        match.span(1) for match in QUOTED_PATTERN.finditer(text.translate(QUOTE_TRANSLATION))
    ]
    hashtags = [
        tag for tag in find_hashtags(text) if not _is_within(tag.start, tag.end, quoted_spans)
    ]
    phrases = {phrase.tokens: phrase for phrase in _find_phrases(text, quoted_spans, hashtags)}
    return Query(tuple(phrases.values()), tuple(dict.fromkeys(tag.name for tag in hashtags)))


def _find_phrases(
    text: str, quoted_spans: list[tuple[int, int]], hashtags: list[Hashtag]
) -> Iterator[Phrase]:
    tags = [(tag.start, tag.end) for tag in hashtags]
    spaces = [match.start() for match in _SPACES_PATTERN.finditer(text)]

    def group_of(word: analysis.Word) -> tuple[int, int] | int | None:
        """Returns the span of the quotes around the word, or the number of spaces before it.

        Returns None for a word in a hashtag.
        """
        if _is_within(word.start, word.end, tags):
            return None
        return _find_span(word.start, word.end, quoted_spans) or bisect(spaces, word.start)

    for key, group in groupby(analysis.find_words(text), key=group_of):
        if key is not None:
            words = _without_scheme(list(group), text)
            tokens = tuple(token for word in _without_www(words, text) for token in word.tokens)
            typed_text = text[words[0].start : words[-1].end]
            if isinstance(key, int):
                forms = word_forms.other_tokens(typed_text) if len(tokens) == 1 else ()
                yield Phrase(
                    tokens,
                    typed_text,
                    forms,
                    tuple(analysis.tokens(spellings.find_for_word(typed_text))),
                )
            else:
                yield Phrase(tokens, typed_text, is_quoted=True)


def _without_scheme(words: list[analysis.Word], text: str) -> list[analysis.Word]:
    """Drops a URL's scheme, so that a pasted URL also finds links written without it."""
    if len(words) > 1 and _SCHEME_PATTERN.fullmatch(text[words[0].start : words[1].start]):
        return words[1:]
    return words


def _without_www(words: list[analysis.Word], text: str) -> list[analysis.Word]:
    """Drops `www.`, so that a host also finds links without it.

    `www.com` stays whole, because it would otherwise find every `.com`.
    """
    if len(words) > 2 and _WWW_PATTERN.fullmatch(text, words[0].start, words[1].start):
        return words[1:]
    return words


def _is_within(start: int, end: int, spans: list[tuple[int, int]]) -> bool:
    return _find_span(start, end, spans) is not None


def _find_span(start: int, end: int, spans: list[tuple[int, int]]) -> tuple[int, int] | None:
    """Returns the span that contains the range. The spans must be sorted and must not overlap."""
    index = bisect(spans, start, key=lambda span: span[0])
    return spans[index - 1] if index and end <= spans[index - 1][1] else None
