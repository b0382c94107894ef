"""Translates a query into FTS5's language and SQL. Its tokens are already analysed."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

import orjson

from search.parsing.query import Filter, Phrase, Query

_MATCHES_SQL = "entries.id IN (SELECT rowid FROM words WHERE words MATCH ?)"


class Sql(NamedTuple):
    """A part of a statement. The SQL consists of constants: all input is in `values`."""

    sql: str
    values: Sequence[str | int] = ()


def render_words(query: Query) -> str:
    """Returns the MATCH expression for the words and hashtags, or "" if the query has none."""
    tags = (_column("hashtags", name) for name in query.hashtags)
    choices = (f"({render_any(group)})" for group in query.either)
    return " AND ".join([*map(_any_form, query.phrases), *tags, *choices])


def render_any(alternatives: Sequence[Query]) -> str:
    """Returns a MATCH expression for any of the queries. AND binds more tightly than OR."""
    return " OR ".join(map(render_words, alternatives))


def render_operators(query: Query) -> Sql:
    """Returns a condition on one row of `entries`.

    It covers the excluded words only if the query has no required words.
    """
    unwanted = [] if query.has_words else _lacks_unwanted(query)
    return join(" AND ", [Sql("NOT entries.hidden"), *unwanted, *_conditions(query)])


def _any_form(phrase: Phrase) -> str:
    forms = (" ".join(phrase.tokens), " ".join(phrase.respelled), *phrase.forms)
    return f"({' OR '.join(_column('content', form) for form in forms if form)})"


def _lacks_unwanted(query: Query) -> list[Sql]:
    return [Sql(f"NOT {_MATCHES_SQL}", [render_any(query.without)])] if query.without else []


def _matches(query: Query, outer_words: str) -> Sql:
    """Returns the whole query as a condition on one row of `entries` that has `outer_words`."""
    words = [_has_words(render_words(query), outer_words)] if query.has_words else []
    return join(" AND ", [*words, *_lacks_unwanted(query), *_conditions(query, outer_words)])


def _has_words(words: str, outer_words: str) -> Sql:
    """Returns the condition that an entry matches `words`.

    SQLite materializes all matches before it checks a row, so `outer_words` are added to keep that
    list short.
    """
    return Sql(f"+{_MATCHES_SQL}", [f"({outer_words}) AND ({words})" if outer_words else words])


def _any(alternatives: Iterable[Sql], *, is_negated: bool) -> Sql:
    sql, values = join(" OR ", list(alternatives) or [Sql("FALSE")])
    return Sql(f"NOT ({sql})" if is_negated else f"({sql})", values)


def _conditions(query: Query, outer_words: str = "") -> Iterator[Sql]:
    """Yields conditions that are valid only for rows with the query's words and `outer_words`."""
    words = render_words(query) or outer_words
    for tweet_filter in query.filters:
        yield _any(_alternatives(tweet_filter, words), is_negated=tweet_filter.is_negated)
    for condition in query.conditions:
        alternatives = (_matches(alternative, words) for alternative in condition.alternatives)
        yield _any(alternatives, is_negated=condition.is_negated)
    if query.since_ms is not None:
        yield Sql("entries.created_ms >= ?", [query.since_ms])
    if query.until_ms is not None:
        yield Sql("entries.created_ms < ?", [query.until_ms])


def _alternatives(tweet_filter: Filter, words: str) -> Iterator[Sql]:
    """Yields one SQL condition for each kind of value in the filter.

    The unary `+` keeps SQLite from using an index, because the module `streams` chooses the index.
    """
    if tweet_filter.author_ids:
        yield render_in("+entries.user_id", tweet_filter.author_ids)
    if tweet_filter.tweet_ids:
        yield render_in("+entries.id", tweet_filter.tweet_ids)
    if tweet_filter.traits:
        placeholders = ", ".join("?" * len(tweet_filter.traits))
        subquery = (
            f"SELECT 1 FROM traits WHERE traits.id = entries.id AND trait IN ({placeholders})"  # noqa: S608
        )
        yield Sql(f"EXISTS ({subquery})", tweet_filter.traits)
    if tweet_filter.hashtags:
        yield _has_words(
            " OR ".join(_column("hashtags", tag) for tag in tweet_filter.hashtags), words
        )


def render_in(column: str, values: Sequence[str | int]) -> Sql:
    sql = f"{column} IN (SELECT value FROM json_each(?))"  # noqa: S608
    return Sql(sql, [orjson.dumps(values).decode()])


def join(separator: str, parts: Sequence[Sql]) -> Sql:
    return Sql(
        separator.join(part.sql for part in parts), [v for part in parts for v in part.values]
    )


def _column(name: str, phrase: str) -> str:
    return '{} : "{}"'.format(name, phrase.replace('"', '""'))
