"""Builds a page of search results in four steps.

`skeleton` finds the hits, `hydrate` loads their tweets, `rules` drops the hidden tweets, and
`present` returns the JSON. If all tweets are cached, the first two steps need one request to the
index and one to Redis. The last two do not perform I/O.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, tzinfo
from typing import Any

import orjson

from common.errors import Unavailable
from common.ids import parse_id
from common.times import format_time, parse_time
from hydration.assembly import HydratedTweet
from hydration.filters import apply_filters
from hydration.read import load, load_people
from hydration.shapes import Json
from hydration.shapes.tweets import FACTS
from hydration.visibility import People
from search import cursor as cursors
from search.index import Hit, HitPage, Position, current_hour, index
from search.parsing.partial_matches import to_any_word_query
from search.parsing.query import Query
from search.resolving import resolve

_INDEXED_FIELDS = ("id", "user_id", "content", "created_at")
# The fields of a tweet that the index lacks.
NULL_FIELDS: Json = {field.name: None for field in FACTS if field.name not in _INDEXED_FIELDS}
# Hidden hits are replaced by fetching further rounds of hits, within these limits.
_MAX_ROUNDS = 5
_MAX_HITS_PER_ROUND = 100


@dataclass(frozen=True, slots=True, kw_only=True)
class ResultPage:
    results: list[bytes]  # JSON
    total: int
    next: str | None
    is_partial: bool  # no tweet has all words, and the results have some
    has_muted_hits: bool  # the viewer's muted words have removed a hit


@dataclass(frozen=True, slots=True)
class Result:
    """A hit and its JSON."""

    hit: Hit
    json: bytes  # empty for a tweet that is deleted or hidden
    is_muted: bool = False  # the viewer may see it, but one of their muted words hides it


def search(
    text: str,
    *,
    limit: int,
    offset: int,
    cursor: str | None,
    viewer_id: int,
    newest: bool = False,
    partial: bool = False,
    zone: tzinfo = UTC,
) -> ResultPage:
    """Returns a page of results.

    With `partial`, a query without hits is loosened. Its later pages stay loosened.
    """
    query = resolve(text, viewer_id=viewer_id, newest=newest, zone=zone)
    if cursor:
        position = cursors.decode(cursor, text, newest=query.newest, viewer_id=viewer_id)
    else:
        position = Position(hour=current_hour(), offset=offset)

    def read(effective_query: Query) -> ResultPage:
        rounds = 1 if offset and not cursor else _MAX_ROUNDS
        results, hit_page, has_muted_hits = _fill_page(
            effective_query, position, limit, rounds, viewer_id
        )
        is_partial = effective_query is not query and hit_page.total > 0
        next = None
        if hit_page.next:
            next = cursors.encode(
                hit_page.next,
                text,
                newest=query.newest,
                is_partial=is_partial,
                owner_id=viewer_id if query.restricted else None,
            )
        return ResultPage(
            results=results,
            total=hit_page.total,
            next=next,
            is_partial=is_partial,
            has_muted_hits=has_muted_hits,
        )

    if cursor:
        return read((cursors.continues_partial(cursor) and to_any_word_query(query)) or query)
    page = read(query)
    is_empty = not page.total or not (offset or page.results or page.next)
    if partial and is_empty and (loosened := to_any_word_query(query)):
        return read(loosened)
    return page


def _fill_page(
    query: Query, position: Position, limit: int, rounds: int, viewer_id: int
) -> tuple[list[bytes], HitPage, bool]:
    """Returns a page of results, the hits of the last round, and whether a hit was muted.

    Each further round replaces hits that the viewer may not see.
    """
    results: list[bytes] = []
    has_muted_hits = False
    fetch_count = limit
    for _ in range(rounds):
        hit_page = skeleton(query, position, fetch_count)
        all_results = hydrate(hit_page.hits, viewer_id)
        has_muted_hits |= any(result.is_muted for result in all_results)
        visible_results, missing_count = rules(all_results), limit - len(results)
        # There are more results than fit. Repeat the search with a smaller limit, because only the
        # index can compute the position after the page's last hit.
        if len(visible_results) > missing_count:
            hit_page = skeleton(
                query, position, hit_page.hits.index(visible_results[missing_count].hit)
            )
        results += present(visible_results[:missing_count])
        if hit_page.next is None or len(results) == limit:
            break
        position = hit_page.next
        # This is enough if the rules remove the same share as in this round.
        fetch_count = (
            (limit - len(results)) * fetch_count // len(visible_results)
            if visible_results
            else _MAX_HITS_PER_ROUND
        )
        fetch_count = min(fetch_count, _MAX_HITS_PER_ROUND)
    return results, hit_page, has_muted_hits


def skeleton(query: Query, position: Position, limit: int) -> HitPage:
    return index().search(query, position=position, limit=limit)


def hydrate(hits: Sequence[Hit], viewer_id: int) -> list[Result]:
    """Loads the hits' tweets. If the tweets service is down, public tweets come from the index."""
    ids = [find_tweet_id(hit) for hit in hits]
    tweet_ids = [id for id in ids if id is not None]
    try:
        tweets = load(tweet_ids, viewer_id=viewer_id)
    except Unavailable:
        tweet_hits = [hit for hit, id in zip(hits, ids, strict=True) if id is not None]
        tweets = _hydrate_from_index(
            [hit for hit in tweet_hits if not hit.is_restricted], viewer_id
        )
    own_ids = {
        id for hit, id in zip(hits, ids, strict=True) if hit.source.get("user_id") == str(viewer_id)
    }
    withheld_ids = {tweet.entry_id for tweet in tweets if tweet.hides_from_search} - own_ids
    visible_tweets = [
        tweet
        for tweet in tweets
        if tweet.is_visible and tweet.is_listed and tweet.entry_id not in withheld_ids
    ]
    filtered_tweets = apply_filters(visible_tweets, "public", viewer_id=viewer_id)
    json_by_id = {tweet.entry_id: tweet.json for tweet in filtered_tweets}
    muted_ids = {tweet.entry_id for tweet in visible_tweets} - json_by_id.keys()
    return [
        Result(
            hit,
            serialize_foreign(hit) if id is None else json_by_id.get(id, b""),
            is_muted=id in muted_ids,
        )
        for hit, id in zip(hits, ids, strict=True)
    ]


def find_tweet_id(hit: Hit) -> int | None:
    """Returns the hit's tweet id, or None for a foreign document."""
    source = hit.source
    id, user_id = _read_id(source.get("id")), _read_id(source.get("user_id"))
    if id is None or user_id is None or not isinstance(source.get("content"), str):
        return None
    try:
        parse_time(source.get("created_at"))  # type: ignore[arg-type]
    except TypeError, ValueError:
        return None
    return id


def rules(results: Sequence[Result]) -> list[Result]:
    """Drops tweets that are deleted or whose authors are hidden. Keeps foreign documents."""
    return [result for result in results if result.json]


def present(results: Sequence[Result]) -> list[bytes]:
    return [
        b'%b,"score":%b}' % (result.json[:-1], orjson.dumps(result.hit.score)) for result in results
    ]


def serialize_foreign(hit: Hit) -> bytes:
    """Returns the document in the shape of a tweet, with null for values that we can't render."""
    source = {"id": hit.key, **hit.source}
    fields = {
        name: _serializable_or_none(source.get(name)) for name in ("id", "user_id", "content")
    }
    created_at = _serializable_or_none(source.get("created_at"))
    return orjson.dumps({**fields, **NULL_FIELDS, "author": None, "created_at": created_at})


def _hydrate_from_index(hits: Sequence[Hit], viewer_id: int) -> list[HydratedTweet]:
    """Builds tweets from our own documents, which must all be public."""
    people = load_people({int(hit.source["user_id"]) for hit in hits}, viewer_id=viewer_id)
    return [_as_tweet(hit, people) for hit in hits]


def _as_tweet(hit: Hit, people: People) -> HydratedTweet:
    facts = {name: hit.source[name] for name in _INDEXED_FIELDS} | NULL_FIELDS
    facts["created_at"] = format_time(parse_time(facts["created_at"]))
    id, user_id = int(facts["id"]), int(facts["user_id"])
    return HydratedTweet(
        entry_id=id,
        tweet_id=id,
        is_visible=people.may_see(None, author_id=user_id),
        left_out_until=people.left_out_until([user_id]),
        json=b'%b,"author":%b}' % (orjson.dumps(facts)[:-1], people.json_of(user_id)),
        follows_author=people.follows(user_id),
        is_listed=people.is_listed(user_id),
        may_be_filtered=people.filters_words_of(user_id),
        hides_from_search=people.hides_from_search(user_id),
    )


def _read_id(value: Any) -> int | None:
    return parse_id(value) if isinstance(value, str) else None


def _serializable_or_none(value: Any) -> Any:
    """Returns the value, or None if orjson refuses it, such as a huge int or lone surrogate."""
    try:
        orjson.dumps(value)
    except TypeError:
        return None
    return value
