"""The hits of a query, ranked."""

import sqlite3
from collections.abc import Sequence
from dataclasses import replace

from common.ids import parse_id
from common.times import format_time, from_ms
from search.backends.sqlite.query import render, render_operators, render_words
from search.index import IN_A_ROW, WINDOW, Found, Hit, Position, end_of_hour_ms, freshness
from search.query import Query

# Score, time of creation in ms, id.
Ranked = Sequence[tuple[float, int, int]]

_BM25 = "-bm25(words, 1.0, 0.0)"
_RAISED = f"{_BM25} * (1 + {IN_A_ROW} * (instr(' ' || words.content || ' ', ?) > 0))"


def rank(connection: sqlite3.Connection, query: Query, position: Position) -> Ranked:
    """The hits, best first, without those that the position has seen.

    Ranks the newest `WINDOW` hits only.
    """
    now_ms = end_of_hour_ms(position.hour)
    seen = {parse_id(key) for key in position.seen}
    operators, values = render_operators(query) if query.has_operators else ("", ())
    # The plus keeps SQLite from running the MATCH once for each id that an operator names.
    join = f"CROSS JOIN entries ON id = +words.rowid AND {operators}" if operators else ""
    relevance, row = (_RAISED, [f" {query.in_a_row} "]) if query.in_a_row else (_BM25, [])
    rows = connection.execute(
        f"SELECT {relevance}, words.created_ms, words.rowid FROM words {join}"  # noqa: S608
        " WHERE words MATCH ? ORDER BY words.rowid DESC LIMIT ?",
        (*row, *values, render_words(query), WINDOW),
    )
    return sorted(
        (
            ((relevance + len(query.hashtags)) * freshness(now_ms - created_ms), created_ms, id)
            for relevance, created_ms, id in rows
            if id not in seen
        ),
        reverse=True,
    )


def find_newest(
    connection: sqlite3.Connection, query: Query, position: Position, limit: int
) -> Found:
    condition, values = render(query)
    matching = f"SELECT 0.0, created_ms, id FROM entries WHERE {condition}"  # noqa: S608
    counting = f"SELECT count(*) FROM ({matching} LIMIT ?)"  # noqa: S608
    (total,) = connection.execute(counting, (*values, WINDOW)).fetchone()
    older = "AND (created_ms, id) < (?, ?)" if position.after else ""
    ranked = connection.execute(
        f"{matching} {older} ORDER BY created_ms DESC, id DESC LIMIT ? OFFSET ?",
        (*values, *position.after, limit + 1, position.offset),
    ).fetchall()
    hits = read_hits(connection, ranked[:limit])
    if len(ranked) <= limit:
        return Found(hits=hits, total=total)
    _, created_ms, id = ranked[limit - 1]
    return Found(hits=hits, total=total, next=replace(position, offset=0, after=(created_ms, id)))


def read_hits(connection: sqlite3.Connection, ranked: Ranked) -> list[Hit]:
    """The hits that still exist and are not hidden."""
    ids = [id for _, _, id in ranked]
    placeholders = ", ".join("?" * len(ids))
    columns = "id, user_id, content, created_ms"
    rows = connection.execute(
        f"SELECT {columns} FROM entries WHERE id IN ({placeholders}) AND NOT hidden",  # noqa: S608
        ids,
    )
    sources = {
        id: {
            "id": str(id),
            "user_id": str(user_id),
            "content": content,
            "created_at": format_time(from_ms(created_ms)),
        }
        for id, user_id, content, created_ms in rows
    }
    return [
        Hit(key=str(id), source=sources[id], score=score)
        for score, _, id in ranked
        if id in sources
    ]
