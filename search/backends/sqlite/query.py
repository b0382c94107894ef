"""A query in FTS5's language and in SQL. Its tokens are analysed already."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

import orjson

from search.query import Filter, Phrase, Query

_MATCHES = "id IN (SELECT rowid FROM words WHERE words MATCH ?)"


class Condition(NamedTuple):
    """On a row of `entries`. The SQL consists of constants: all input is in `values`."""

    sql: str
    values: Sequence[str | int] = ()


def render_words(query: Query) -> str:
    """The words and hashtags, for MATCH. Empty if the query has none."""
    words = map(_any_form, query.phrases)
    return " AND ".join([*words, *(_column("hashtags", name) for name in query.hashtags)])


def render_operators(query: Query) -> Condition:
    return _join("AND", [Condition("NOT hidden"), *_conditions(query)])


def render(query: Query) -> Condition:
    operators, words = render_operators(query), render_words(query)
    return _join("AND", [Condition(_MATCHES, [words]), operators]) if words else operators


def _any_form(phrase: Phrase) -> str:
    forms = (_column("content", form) for form in (" ".join(phrase.tokens), *phrase.forms))
    return f"({' OR '.join(forms)})"


def _conditions(query: Query) -> Iterator[Condition]:
    if query.without:
        unwanted = " OR ".join(f"({render_words(one)})" for one in query.without)
        yield Condition(f"NOT {_MATCHES}", [unwanted])
    for one in query.filters:
        sql, values = _join("OR", list(_alternatives(one)) or [Condition("FALSE")])
        yield Condition(f"NOT {sql}" if one.is_negated else sql, values)
    if query.since_ms is not None:
        yield Condition("entries.created_ms >= ?", [query.since_ms])
    if query.until_ms is not None:
        yield Condition("entries.created_ms < ?", [query.until_ms])


def _alternatives(one: Filter) -> Iterator[Condition]:
    if one.author_ids:
        yield _among("user_id", one.author_ids)
    if one.tweet_ids:
        yield _among("id", one.tweet_ids)
    if one.traits:
        sql, values = _among("trait", one.traits)
        yield Condition(f"id IN (SELECT id FROM traits WHERE {sql})", values)  # noqa: S608
    if one.hashtags:
        yield Condition(_MATCHES, [" OR ".join(_column("hashtags", tag) for tag in one.hashtags)])


def _among(column: str, values: Sequence[str | int]) -> Condition:
    sql = f"{column} IN (SELECT value FROM json_each(?))"  # noqa: S608
    return Condition(sql, [orjson.dumps(values).decode()])


def _join(word: str, conditions: Sequence[Condition]) -> Condition:
    sql = f" {word} ".join(condition.sql for condition in conditions)
    return Condition(f"({sql})", [value for one in conditions for value in one.values])


def _column(name: str, phrase: str) -> str:
    return '{} : "{}"'.format(name, phrase.replace('"', '""'))
