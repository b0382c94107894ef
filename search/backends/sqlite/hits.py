"""The hits of a query, ranked."""

import sqlite3
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

import orjson

from common.ids import parse_id
from common.times import format_time, from_ms
from search.backends.sqlite.query import Sql
from search.backends.sqlite.streams import select_hits
from search.index import (
    ADJACENCY_BOOST,
    RESTRICTED_RELEVANCE,
    RESULT_WINDOW,
    Hit,
    HitPage,
    Position,
    end_of_hour_ms,
    freshness,
)
from search.parsing.query import Query

# Each hit is a tuple of its score, its creation time in ms, and its id.
RankedHits = Sequence[tuple[float, int, int]]

_BM25_SQL = "-bm25(words, 1.0, 0.0)"
_HAS_SEQUENCE_SQL = "instr(' ' || words.content || ' ', ?)"


class Source(NamedTuple):
    """A connection to one SQLite search index, and the query to run on it."""

    connection: sqlite3.Connection
    query: Query
    is_restricted: bool = False


def rank(sources: Sequence[Source], position: Position) -> RankedHits:
    """Returns the hits, best first, except those in `position.seen`.

    Ranks only the newest `RESULT_WINDOW` hits of each source.
    """
    ranked = [hit for source in sources for hit in _score(source, position)]
    return sorted(ranked, reverse=True)[:RESULT_WINDOW]


def _score(source: Source, position: Position) -> RankedHits:
    connection, query, is_restricted = source
    now_ms = end_of_hour_ms(position.hour)
    seen = {parse_id(key) for key in position.seen}
    relevance = str(RESTRICTED_RELEVANCE) if is_restricted else _BM25_SQL
    sequences = [] if is_restricted else [f" {words} " for words in query.word_sequences]
    bonus = 0 if is_restricted else len(query.hashtags)
    if sequences:
        has_sequence = " OR ".join([_HAS_SEQUENCE_SQL] * len(sequences))
        relevance += f" * (1 + {ADJACENCY_BOOST} * ({has_sequence} > 0))"
    from_sql, values = select_hits(connection, query)
    rows = _fetch_hits(
        connection,
        f"SELECT {relevance}, words.created_ms, words.rowid {from_sql} LIMIT ?",
        (*sequences, *values, RESULT_WINDOW),
    )
    return [
        ((relevance + bonus) * freshness(now_ms - created_ms), created_ms, id)
        for relevance, created_ms, id in rows
        if id not in seen
    ]


def find_newest(sources: Sequence[Source], position: Position, limit: int) -> HitPage:
    """Returns a page of hits, newest first.

    It reads the hits with the highest ids and sorts them by time. The two orders differ only for
    some imported tweets.
    """
    end = position.offset + limit + 1
    if position.after:
        older = Sql("(entries.created_ms, entries.id) < (?, ?)", position.after)
        newest = [
            hit for source in sources for hit in _read_newest(source, end + RESULT_WINDOW, older)
        ]
        total = min(
            sum(_count(source.connection, source.query) for source in sources), RESULT_WINDOW
        )
    else:
        newest = [
            hit for source in sources for hit in _read_newest(source, max(RESULT_WINDOW, end))
        ]
        total = min(len(newest), RESULT_WINDOW)
    ranked = sorted(newest, reverse=True)[position.offset : end]
    hits = read_hits(sources, ranked[:limit])
    if len(ranked) <= limit:
        return HitPage(hits=hits, total=total)
    _, created_ms, id = ranked[limit - 1]
    return HitPage(hits=hits, total=total, next=replace(position, offset=0, after=(created_ms, id)))


def _count(connection: sqlite3.Connection, query: Query) -> int:
    from_sql, values = select_hits(connection, query)
    count_sql = f"SELECT count(*) FROM (SELECT 1 {from_sql} LIMIT ?)"  # noqa: S608
    return int(connection.execute(count_sql, (*values, RESULT_WINDOW)).fetchone()[0])


def _read_newest(source: Source, limit: int, *conditions: Sql) -> RankedHits:
    connection, query, _ = source
    from_sql, values = select_hits(connection, query, *conditions)
    columns = (
        "words.created_ms, words.rowid" if query.has_words else "entries.created_ms, entries.id"
    )
    return _fetch_hits(connection, f"SELECT 0.0, {columns} {from_sql} LIMIT ?", (*values, limit))


def _fetch_hits(connection: sqlite3.Connection, sql: str, values: Sequence[object]) -> RankedHits:
    """Reads all rows as one value, because a thread must wait for the GIL again after each row."""
    [hits] = connection.execute(
        f"WITH hits (score, created_ms, id) AS ({sql})"  # noqa: S608
        " SELECT json_group_array(json_array(score, created_ms, id)) FROM hits",
        values,
    ).fetchone()
    return list(map(tuple, orjson.loads(hits)))


def read_hits(sources: Sequence[Source], ranked: RankedHits) -> list[Hit]:
    """Returns the hits that still exist and are not hidden."""
    hits_by_key = {hit.key: hit for source in sources for hit in _read_hits(source, ranked)}
    return [hits_by_key[str(id)] for _, _, id in ranked if str(id) in hits_by_key]


def _read_hits(source: Source, ranked: RankedHits) -> list[Hit]:
    ids = [id for _, _, id in ranked]
    placeholders = ", ".join("?" * len(ids))
    columns = "id, user_id, content, created_ms"
    rows = source.connection.execute(
        f"SELECT {columns} FROM entries WHERE id IN ({placeholders}) AND NOT hidden",  # noqa: S608
        ids,
    )
    documents = {
        id: {
            "id": str(id),
            "user_id": str(user_id),
            "content": content,
            "created_at": format_time(from_ms(created_ms)),
        }
        for id, user_id, content, created_ms in rows
    }
    return [
        Hit(key=str(id), source=documents[id], score=score, is_restricted=source.is_restricted)
        for score, _, id in ranked
        if id in documents
    ]
