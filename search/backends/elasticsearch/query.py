"""Translates a query into Elasticsearch's query language."""

from collections.abc import Sequence
from typing import Any

from search.index import (
    ADJACENCY_BOOST,
    FRESHNESS_DECAY,
    FRESHNESS_SCALE,
    MIN_FRESHNESS,
    RESTRICTED_RELEVANCE,
    Position,
    end_of_hour_ms,
)
from search.parsing.query import Condition, Filter, Phrase, Query


def render(query: Query, position: Position, name: str) -> dict[str, Any]:
    """Returns the query's JSON. It scores by relevance times freshness, unless sorted by time."""
    matching = _matches(query, position, name)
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
                {"weight": MIN_FRESHNESS},
                {"gauss": {"created_at": gauss}, "weight": 1 - MIN_FRESHNESS},
            ],
            "score_mode": "sum",
            "boost_mode": "multiply",
        }
    }


def _matches(query: Query, position: Position, name: str) -> dict[str, Any]:
    clauses = _clauses(query)
    clauses["must_not"].append({"term": {"hidden": True}})
    if position.seen:
        clauses["must_not"].append({"ids": {"values": list(position.seen)}})
    if sequences := query.word_sequences:
        clauses["should"] = [
            {"match_phrase": {"words": {"query": words, "boost": ADJACENCY_BOOST}}}
            for words in sequences
        ]
    # A snapshot may include the restricted index although this viewer's query does not.
    if not (query.restricted or position.snapshot):
        return {"bool": clauses}
    is_public = {"term": {"_index": name}}
    allowed = [{"bool": clauses}, _has_any(query.restricted or Filter())]
    restricted = {"bool": {"filter": allowed, "must_not": is_public}}
    alternatives = [
        {"bool": {"must": {"bool": clauses}, "filter": is_public}},
        {"constant_score": {"filter": restricted, "boost": RESTRICTED_RELEVANCE}},
    ]
    return {"bool": {"should": alternatives}}


def _clauses(query: Query) -> dict[str, list[dict[str, Any]]]:
    words = [*map(_has_phrase, query.phrases), *map(_has_hashtag, query.hashtags)]
    clauses = {"must": [*words, *map(_matches_any, query.either)], "must_not": []}
    if query.has_operators:
        clauses["must_not"] += ({"bool": _clauses(exclusion)} for exclusion in query.without)
        clauses["filter"] = _time_range_clauses(query)
        tests: list[Filter | Condition] = [*query.filters, *query.conditions]
        for test in tests:
            clause = _has_any(test) if isinstance(test, Filter) else _matches_any(test.alternatives)
            clauses["must_not" if test.is_negated else "filter"].append(clause)
    return clauses


def _matches_any(alternatives: Sequence[Query]) -> dict[str, Any]:
    return {"bool": {"should": [{"bool": _clauses(alternative)} for alternative in alternatives]}}


def _has_any(tweet_filter: Filter) -> dict[str, Any]:
    """Matches any of the filter's values. A `terms` clause without values matches nothing."""
    alternatives: list[dict[str, Any]] = [
        {"terms": {"user_id": list(map(str, tweet_filter.author_ids))}},
        {"terms": {"id": list(map(str, tweet_filter.tweet_ids))}},
        {"terms": {"traits": tweet_filter.traits}},
        {"terms": {"hashtags": tweet_filter.hashtags}},
    ]
    if tweet_filter.foreign_text:
        alternatives.append(_is_foreign_with(tweet_filter.foreign_text))
    return {"bool": {"should": alternatives}}


def _time_range_clauses(query: Query) -> list[dict[str, Any]]:
    return [
        {"range": {"created_at": {comparison: ms, "format": "epoch_millis"}}}
        for comparison, ms in (("gte", query.since_ms), ("lt", query.until_ms))
        if ms is not None
    ]


def _has_phrase(phrase: Phrase) -> dict[str, Any]:
    """Matches the phrase in the field `words`, or in `content` if a document lacks `words`.

    That is the case for foreign documents, which other programs wrote, and in an older index.
    """
    in_words = {"match_phrase": {"words": " ".join(phrase.tokens)}}
    in_content = {
        "bool": {
            "must": {"match_phrase": {"content": phrase.text}},
            "must_not": {"exists": {"field": "words"}},
        }
    }
    forms: list[dict[str, Any]] = [{"terms": {"words": phrase.forms}}] if phrase.forms else []
    if phrase.respelled:
        forms.append({"match_phrase": {"words": " ".join(phrase.respelled)}})
    return {"bool": {"should": [in_words, in_content, *forms]}}


def _has_hashtag(name: str) -> dict[str, Any]:
    """Matches the hashtag. Foreign documents may lack `hashtags`, so their content is searched."""
    in_hashtags = {"term": {"hashtags": name}}
    return {
        "constant_score": {"filter": {"bool": {"should": [in_hashtags, _is_foreign_with(name)]}}}
    }


def _is_foreign_with(text: str) -> dict[str, Any]:
    """Matches foreign documents that contain the text. Our own documents all have `hidden`."""
    return {
        "bool": {
            "filter": {"match_phrase": {"content": text}},
            "must_not": {"exists": {"field": "hidden"}},
        }
    }
