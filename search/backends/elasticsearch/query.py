"""A query in Elasticsearch's query language."""

from typing import Any

from search.index import FRESHNESS_DECAY, FRESHNESS_SCALE, IN_A_ROW, OLD, Position, end_of_hour_ms
from search.query import Filter, Phrase, Query


def render(query: Query, position: Position) -> dict[str, Any]:
    """Scores by relevance times freshness, unless the order is by time."""
    matching = _matches(query, position)
    if query.newest:
        return matching
    gauss = {
        "origin": end_of_hour_ms(position.hour),
        "scale": f"{FRESHNESS_SCALE.days}d",
        "decay": FRESHNESS_DECAY,
    }
    return {
        "function_score": {
            "query": matching,
            "functions": [
                {"weight": OLD},
                {"gauss": {"created_at": gauss}, "weight": 1 - OLD},
            ],
            "score_mode": "sum",
            "boost_mode": "multiply",
        }
    }


def _matches(query: Query, position: Position) -> dict[str, Any]:
    excluded: list[dict[str, Any]] = [{"term": {"hidden": True}}]
    if position.seen:
        excluded.append({"ids": {"values": list(position.seen)}})
    clauses = {"must": _has_words(query), "must_not": excluded}
    if words := query.in_a_row:
        clauses["should"] = [{"match_phrase": {"words": {"query": words, "boost": IN_A_ROW}}}]
    if query.has_operators:
        excluded += ({"bool": {"must": _has_words(one)}} for one in query.without)
        excluded += (_has_any(one) for one in query.filters if one.is_negated)
        required = [_has_any(one) for one in query.filters if not one.is_negated]
        clauses["filter"] = [*required, *_is_in_time(query)]
    return {"bool": clauses}


def _has_words(query: Query) -> list[dict[str, Any]]:
    return [*map(_has_phrase, query.phrases), *map(_has_hashtag, query.hashtags)]


def _has_any(one: Filter) -> dict[str, Any]:
    """`terms` without values matches nothing."""
    alternatives: list[dict[str, Any]] = [
        {"terms": {"user_id": list(map(str, one.author_ids))}},
        {"terms": {"id": list(map(str, one.tweet_ids))}},
        {"terms": {"traits": one.traits}},
        {"terms": {"hashtags": one.hashtags}},
    ]
    if one.foreign_text:
        alternatives.append(_is_foreign_with(one.foreign_text))
    return {"bool": {"should": alternatives}}


def _is_in_time(query: Query) -> list[dict[str, Any]]:
    return [
        {"range": {"created_at": {comparison: ms, "format": "epoch_millis"}}}
        for comparison, ms in (("gte", query.since_ms), ("lt", query.until_ms))
        if ms is not None
    ]


def _has_phrase(phrase: Phrase) -> dict[str, Any]:
    """Foreign documents, and ours in an index of an earlier version, have no `words`."""
    ours = {"match_phrase": {"words": " ".join(phrase.tokens)}}
    others = {
        "bool": {
            "must": {"match_phrase": {"content": phrase.text}},
            "must_not": {"exists": {"field": "words"}},
        }
    }
    forms = [{"terms": {"words": phrase.forms}}] if phrase.forms else []
    return {"bool": {"should": [ours, others, *forms]}}


def _has_hashtag(name: str) -> dict[str, Any]:
    """Foreign documents need no `hashtags`; the content is searched."""
    ours = {"term": {"hashtags": name}}
    return {"constant_score": {"filter": {"bool": {"should": [ours, _is_foreign_with(name)]}}}}


def _is_foreign_with(text: str) -> dict[str, Any]:
    """All documents of ours have `hidden`."""
    return {
        "bool": {
            "filter": {"match_phrase": {"content": text}},
            "must_not": {"exists": {"field": "hidden"}},
        }
    }
