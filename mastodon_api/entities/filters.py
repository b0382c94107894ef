"""Muted words. Version 1 of the API has single phrases, and version 2 has groups."""

from collections.abc import Collection, Sequence
from typing import Literal, TypedDict

from hydration.shapes import Json
from mastodon_api.entities.accounts import EmptyList


class FilterV1(TypedDict):
    id: str
    phrase: str
    context: list[str]
    expires_at: str | None
    irreversible: bool
    whole_word: bool


class Keyword(TypedDict):
    id: str
    keyword: str
    whole_word: bool


class Filter(TypedDict):
    id: str
    title: str
    context: list[str]
    expires_at: str | None
    filter_action: Literal["warn", "hide"]
    keywords: list[Keyword]
    statuses: EmptyList


class FilterResult(TypedDict):
    filter: Filter
    keyword_matches: list[str]
    status_matches: EmptyList


def serialize_filter_v1(muted_word: Json) -> FilterV1:
    return {
        "id": muted_word["id"],
        "phrase": muted_word["phrase"],
        "context": _serialize_contexts(muted_word["contexts"]),
        "expires_at": muted_word["until"],
        "irreversible": muted_word["action"] == "hide",
        "whole_word": muted_word["whole_word"],
    }


def serialize_keyword(muted_word: Json) -> Keyword:
    return {
        "id": muted_word["id"],
        "keyword": muted_word["phrase"],
        "whole_word": muted_word["whole_word"],
    }


def serialize_filter(group: Json) -> Filter:
    return {
        "id": group["id"],
        "title": group["title"],
        "context": _serialize_contexts(group["contexts"]),
        "expires_at": group["until"],
        "filter_action": group["action"],
        "keywords": list(map(serialize_keyword, group["filters"])),
        "statuses": [],
    }


def serialize_filter_results(
    phrases: Collection[str], filters: Sequence[Filter]
) -> list[FilterResult]:
    """Returns a result for each filter that has one of the phrases found in a tweet."""
    return [
        {"filter": group, "keyword_matches": matches, "status_matches": []}
        for group in filters
        if (
            matches := [word["keyword"] for word in group["keywords"] if word["keyword"] in phrases]
        )
    ]


def _serialize_contexts(contexts: Sequence[str]) -> list[str]:
    return ["thread" if context == "threads" else context for context in contexts]
