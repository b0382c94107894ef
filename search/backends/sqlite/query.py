"""A query in FTS5's language and in SQL. Its tokens are analysed already."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

import orjson

from search.query import Filter, Phrase, Query

_MATCHES = "entries.id IN (SELECT rowid FROM words WHERE words MATCH ?)"


class Sql(NamedTuple):
    """A part of a statement. The SQL consists of constants: all input is in `values`."""

    sql: str
    values: Sequence[str | int] = ()


def render_words(query: Query) -> str:
    """The words and hashtags, for MATCH. Empty if the query has none."""
    words = map(_any_form, query.phrases)
    return " AND ".join([*words, *(_column("hashtags", name) for name in query.hashtags)])


def render_operators(query: Query) -> Sql:
    """A condition on one row of `entries`. It has no words if the query wants some."""
    return join(" AND ", [Sql("NOT entries.hidden"), *_conditions(query)])


def _any_form(phrase: Phrase) -> str:
    forms = (_column("content", form) for form in (" ".join(phrase.tokens), *phrase.forms))
    return f"({' OR '.join(forms)})"


def _conditions(query: Query) -> Iterator[Sql]:
    if query.without and not render_words(query):
        unwanted = " OR ".join(map(render_words, query.without))
        yield Sql(f"NOT {_MATCHES}", [unwanted])
    for one in query.filters:
        sql, values = join(" OR ", list(_alternatives(one)) or [Sql("FALSE")])
        yield Sql(f"NOT ({sql})" if one.is_negated else f"({sql})", values)
    if query.since_ms is not None:
        yield Sql("entries.created_ms >= ?", [query.since_ms])
    if query.until_ms is not None:
        yield Sql("entries.created_ms < ?", [query.until_ms])


def _alternatives(one: Filter) -> Iterator[Sql]:
    """Each plus keeps SQLite from using an index for the condition: `streams` chooses the index."""
    if one.author_ids:
        yield among("+entries.user_id", one.author_ids)
    if one.tweet_ids:
        yield among("+entries.id", one.tweet_ids)
    if one.traits:
        marks = ", ".join("?" * len(one.traits))
        own = f"SELECT 1 FROM traits WHERE traits.id = entries.id AND trait IN ({marks})"  # noqa: S608
        yield Sql(f"EXISTS ({own})", one.traits)
    if one.hashtags:
        yield Sql(f"+{_MATCHES}", [" OR ".join(_column("hashtags", tag) for tag in one.hashtags)])


def among(column: str, values: Sequence[str | int]) -> Sql:
    sql = f"{column} IN (SELECT value FROM json_each(?))"  # noqa: S608
    return Sql(sql, [orjson.dumps(values).decode()])


def join(word: str, parts: Sequence[Sql]) -> Sql:
    return Sql(word.join(one.sql for one in parts), [v for one in parts for v in one.values])


def _column(name: str, phrase: str) -> str:
    return '{} : "{}"'.format(name, phrase.replace('"', '""'))
