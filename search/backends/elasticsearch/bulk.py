"""Bulk writes to Elasticsearch, using external versioning."""

import logging
from collections.abc import Iterable, Sequence
from typing import Any

import orjson
from elasticsearch import Elasticsearch

from common.errors import Unavailable
from search.backends.elasticsearch.client import BUILDING_SUFFIX, INDEX_NOT_FOUND
from search.documents import TweetDocument
from search.index import Entry

# Entries in one request, about 500 kB.
BATCH_SIZE = 500

_VERSION_CONFLICT = "version_conflict_engine_exception"
_PERMANENT_ERRORS = {"document_parsing_exception", "mapper_parsing_exception"}

log = logging.getLogger(__name__)


def write(client: Elasticsearch, targets: Sequence[str], entries: Iterable[Entry]) -> bool:
    """Writes each entry to all targets. Entries with an older version are left out.

    Returns False if a target does not exist any more: some entries may not be written.
    Raises `ValueError` if Elasticsearch can't index an entry.
    """
    operations: list[Any] = []
    for entry in entries:
        line = orjson.dumps(TweetDocument.prepare(entry))
        for target in targets:
            operations += [orjson.dumps({"index": _action_metadata(target, entry)}), line]
    if not operations:
        return True
    response = client.bulk(
        operations=operations,
        filter_path="errors,items.*.error.type,items.*.error.reason",  # omits successful writes
    )
    errors = [item["index"]["error"] for item in response.get("items", ())]
    failures = [error for error in errors if error["type"] != _VERSION_CONFLICT]
    types = {error["type"] for error in failures}
    if not failures or types == {INDEX_NOT_FOUND}:
        return not failures
    reason = f"{failures[0]['type']}: {failures[0].get('reason')}"
    if types <= _PERMANENT_ERRORS:
        raise ValueError(f"refused by the search index: {reason}")
    log.warning("%d writes refused by Elasticsearch, the first: %s", len(failures), reason)
    raise Unavailable.of_backend("the search index takes no writes")


def _action_metadata(target: str, entry: Entry) -> dict[str, Any]:
    return {
        "_index": target,
        "_id": str(entry.id),
        "version": entry.version,
        "version_type": "external",
        "require_alias": target.endswith(BUILDING_SUFFIX),
    }
