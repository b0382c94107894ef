"""Fetches one page of hits from Elasticsearch."""

from dataclasses import replace
from http.client import TOO_MANY_REQUESTS
from typing import Any
from zlib import crc32

from elasticsearch import ApiError, Elasticsearch

from search.backends.elasticsearch.client import INDEX_NAME, KEEP_ALIVE, RESTRICTED_INDEX_NAME
from search.backends.elasticsearch.query import render
from search.index import RESULT_WINDOW, Hit, HitPage, Position, cursor_expired_error
from search.parsing.query import Query

# Only these fields are fetched, because other programs' documents may have more, of any size.
SOURCE_FIELDS = ["id", "user_id", "content", "created_at"]

_SORT_BY_TIME: list[dict[str, Any]] = [
    {"created_at": {"order": "desc", "unmapped_type": "date"}},
    {"id": {"order": "desc", "unmapped_type": "keyword"}},
]
_SORT_BY_SCORE = [{"_score": "desc"}, *_SORT_BY_TIME]


def find_hits(
    client: Elasticsearch, query: Query, position: Position, limit: int, name: str = INDEX_NAME
) -> HitPage:
    names = [name] if query.restricted is None else [name, RESTRICTED_INDEX_NAME]
    source: dict[str, Any]
    if position.seen:
        pit = position.snapshot or _open_snapshot(client, query, names)
        source = {"pit": {"id": pit, "keep_alive": KEEP_ALIVE}}
    else:
        source = {"index": names, "ignore_unavailable": True, "preference": _preference(query)}
    try:
        response = client.search(
            **source,
            query=render(query, position, name),
            sort=_SORT_BY_TIME if query.newest else _SORT_BY_SCORE,
            search_after=position.after or None,
            from_=None if position.after else position.offset,
            size=min(limit + 1, RESULT_WINDOW - position.offset),
            track_total_hits=RESULT_WINDOW,
            source_includes=SOURCE_FIELDS,
            allow_partial_search_results=False,
        )
    except ApiError as error:
        # Elasticsearch responds with 503 if a rebuild has replaced the snapshot's index.
        if not position.snapshot or error.status_code == TOO_MANY_REQUESTS:
            raise
        raise cursor_expired_error() from None
    return _read_page(response.body, query, position, limit)


def _open_snapshot(client: Elasticsearch, query: Query, names: list[str]) -> str:
    pit = client.open_point_in_time(
        index=names, keep_alive=KEEP_ALIVE, ignore_unavailable=True, preference=_preference(query)
    )
    return str(pit["id"])


def _preference(query: Query) -> str:
    """Returns a value that routes a query to the same replica each time, for stable scores."""
    return f"{crc32(repr(query).encode()):08x}"


def _read_page(response: dict[str, Any], query: Query, position: Position, limit: int) -> HitPage:
    rows = response["hits"]["hits"]
    total = min(response["hits"]["total"]["value"] + len(position.seen), RESULT_WINDOW)
    hits = [
        Hit(
            key=row["_id"],
            source=row["_source"],
            score=row["_score"] or 0.0,
            is_restricted=row["_index"].startswith(RESTRICTED_INDEX_NAME),
        )
        for row in rows[:limit]
    ]
    # Normally one extra hit shows whether there is a next page. At the end of `RESULT_WINDOW`, that
    # extra hit cannot be requested.
    fills_window = position.offset + limit == RESULT_WINDOW == total and len(rows) == limit
    if len(rows) <= limit and not fills_window:
        return HitPage(hits=hits, total=total)
    if query.newest:
        next = replace(position, offset=0, after=tuple(rows[limit - 1]["sort"]))
    elif position.seen:
        after = tuple(rows[limit - 1]["sort"])
        next = replace(position, snapshot=response["pit_id"], after=after)
    else:
        next = replace(position, seen=tuple(hit.key for hit in hits))
    return HitPage(hits=hits, total=total, next=next)
