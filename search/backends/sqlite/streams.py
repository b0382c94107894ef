"""Reads a query's hits by descending id, so that a search can stop after the newest.

SQLite has no statistics for these tables. This module therefore chooses what to read: the words,
the filter with the fewest tweets, or all entries. The other conditions are checked row by row.
"""

import sqlite3
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from common.ids import EPOCH_MS, MAX_ID, RANDOM_BITS
from search.backends.sqlite.query import (
    Sql,
    join,
    render_any,
    render_in,
    render_operators,
    render_words,
)
from search.index import RESULT_WINDOW
from search.parsing.query import Filter, Query

# The time in an id differs from its tweet's creation time by less than this. Tweets from before the
# epoch of the ids get ids from the epoch's first day.
_DAY_MS = 86_400_000

# If a filter matches fewer tweets than this, their words are copied to an empty table and searched
# there. The words are then ranked by their frequency among these tweets, and no others are read.
MAX_COPIED_TWEETS = 1000
_COPY_SQL = """
REPLACE INTO scratch.words (rowid, content, hashtags, created_ms)
SELECT rowid, content, hashtags, created_ms FROM main.words WHERE rowid IN ({ids})
"""


class _Range(NamedTuple):
    """The rows of an index that pass a filter."""

    table: str
    column: str
    values: Sequence[str | int]

    def select_ids(self) -> Sql:
        sql, values = render_in(self.column, self.values)
        return Sql(f"SELECT id FROM {self.table} WHERE {sql}", values)  # noqa: S608


def select_hits(connection: sqlite3.Connection, query: Query, *conditions: Sql) -> Sql:
    """Returns the SQL from `FROM` on. It includes `entries` unless the query has only words."""
    operators = join(" AND ", [render_operators(query), *conditions])
    size, narrowest = min(_measure_filters(connection, query), default=(RESULT_WINDOW, None))
    candidates = narrowest.select_ids() if narrowest and size < RESULT_WINDOW else None
    if words := render_words(query):
        # Each unary `+` keeps SQLite from running the MATCH once for each id.
        id, source, where = "words.rowid", "main.words", []
        if candidates and size < MAX_COPIED_TWEETS:
            connection.execute(_COPY_SQL.format(ids=candidates.sql), candidates.values)
            source = "scratch.words"
        elif candidates:
            where.append(Sql(f"+words.rowid IN ({candidates.sql})", candidates.values))
        where += _match(query, words, source)
        if query.has_operators or conditions:
            source += " CROSS JOIN entries ON entries.id = +words.rowid"
            where.append(operators)
    elif narrowest and not candidates and len(narrowest.values) == 1:
        id = "found.id"
        source = f"{narrowest.table} AS found CROSS JOIN entries ON entries.id = found.id"
        where = [Sql(f"found.{narrowest.column} = ?", narrowest.values), operators]
    else:
        id, source, where = "entries.id", "entries NOT INDEXED", [operators]
        if candidates := candidates or _select_candidates(query):
            where.append(Sql(f"entries.id IN ({candidates.sql})", candidates.values))
    sql, values = join(" AND ", [*where, *_bounds(id, query)])
    return Sql(f"FROM {source} WHERE {sql} ORDER BY {id} DESC", values)


def _match(query: Query, words: str, table: str) -> Iterator[Sql]:
    unwanted = render_any(query.without)
    if not unwanted:
        yield Sql("words MATCH ?", [words])
    elif query.newest:
        yield Sql("words MATCH ?", [f"({words}) NOT ({unwanted})"])
    # Ranking reads all tweets of every word in its MATCH, so the excluded words go into a separate
    # subquery.
    else:
        subquery = f"SELECT rowid FROM {table} WHERE words MATCH ?"  # noqa: S608
        yield Sql(
            f"words MATCH ? AND +words.rowid NOT IN ({subquery})",
            [words, f"({words}) AND ({unwanted})"],
        )


def _measure_filters(connection: sqlite3.Connection, query: Query) -> Iterator[tuple[int, _Range]]:
    """Yields the number of tweets and the index range of each filter that one index can serve.

    Counting stops at `RESULT_WINDOW`.
    """
    for index_range in filter(None, map(_find_range, query.filters)):
        sql, values = index_range.select_ids()
        count_sql = f"SELECT count(*) FROM ({sql} LIMIT ?)"  # noqa: S608
        yield connection.execute(count_sql, (*values, RESULT_WINDOW)).fetchone()[0], index_range


def _find_range(tweet_filter: Filter) -> _Range | None:
    """Returns the filter's index range, or None unless a single index serves the filter."""
    ranges = [
        _Range("entries", "user_id", tweet_filter.author_ids),
        _Range("entries", "id", tweet_filter.tweet_ids),
        _Range("traits", "trait", tweet_filter.traits),
    ]
    used_ranges = [index_range for index_range in ranges if index_range.values] or ranges[:1]
    return (
        used_ranges[0]
        if len(used_ranges) == 1 and not (tweet_filter.is_negated or tweet_filter.hashtags)
        else None
    )


def _select_candidates(query: Query) -> Sql | None:
    """Returns SQL for a superset of the hits of a query such as `tea OR from:bob`.

    Returns None if no index provides such a superset.
    """
    for condition in query.conditions:
        parts = list(filter(None, map(_select_superset, condition.alternatives)))
        if len(parts) == len(condition.alternatives) and not condition.is_negated:
            return join(" UNION ALL ", parts)
    return None


def _select_superset(query: Query) -> Sql | None:
    if query.has_words:
        return Sql("SELECT rowid FROM main.words WHERE words MATCH ?", [render_words(query)])
    index_range = next(filter(None, map(_find_range, query.filters)), None)
    return index_range.select_ids() if index_range else _select_candidates(query)


def _bounds(id: str, query: Query) -> Iterator[Sql]:
    if query.since_ms is not None:
        yield Sql(f"{id} >= ?", [_id_at(query.since_ms - _DAY_MS)])
    if query.until_ms is not None:
        yield Sql(f"{id} <= ?", [_id_at(max(query.until_ms, EPOCH_MS) + _DAY_MS)])


def _id_at(ms: int) -> int:
    return min(max(ms - EPOCH_MS, 0) << RANDOM_BITS, MAX_ID)
