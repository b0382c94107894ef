"""Reads documents by id, and all documents that match a filter."""

from collections.abc import Collection, Iterator
from itertools import chain, islice
from typing import Any

from elasticsearch import Elasticsearch
from elasticsearch.helpers import scan as scan_hits

from search.backends.elasticsearch.client import require_complete, translate_errors
from search.backends.elasticsearch.starting import retry_until_started


def refresh(client: Elasticsearch, *names: str) -> None:
    """Makes all earlier writes visible to searches."""
    with translate_errors():
        require_complete(client.indices.refresh(index=names, ignore_unavailable=True))


def fetch(client: Elasticsearch, name: str, ids: Collection[int]) -> dict[int, dict[str, Any]]:
    """Returns the `_source` of each existing document, by id. This does not need a refresh."""
    if not ids:
        return {}
    with translate_errors():
        response = require_complete(client.mget(index=name, ids=list(map(str, ids))))
        return {int(doc["_id"]): doc["_source"] for doc in response["docs"] if doc.get("found")}


def scan(client: Elasticsearch, name: str, condition: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """Yields the sources of all documents that match."""

    def begin() -> Iterator[dict[str, Any]]:
        hits = scan_hits(
            client,
            query={"query": {"bool": {"filter": condition}}},
            index=name,
            ignore_unavailable=True,
            allow_partial_search_results=False,
        )
        rest = iter(hits)
        return chain(list(islice(rest, 1)), rest)  # reading one hit sends the request

    with translate_errors():
        refresh(client, name)
        for hit in retry_until_started(begin):
            yield hit["_source"]
