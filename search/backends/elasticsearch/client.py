"""The names of the indexes, and the translation of Elasticsearch's errors."""

import logging
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from django.conf import settings
from elasticsearch import ApiError, ConnectionTimeout, Elasticsearch, TransportError
from elasticsearch.helpers import ScanError

from common.errors import Unavailable
from common.resilience.breakers import Breaker

# This is the name of a concrete index until the first rebuild, then an alias.
INDEX_NAME: str = settings.ELASTICSEARCH_INDEX
# The name of `Index.restricted`. The template of `INDEX_NAME` applies to it.
RESTRICTED_INDEX_NAME = f"{INDEX_NAME}-restricted"
# The suffix of the new index's alias during a rebuild.
BUILDING_SUFFIX = "-building"

# How long Elasticsearch keeps a snapshot for the next page.
KEEP_ALIVE = "2m"

# Only searches use the breaker, because workers have their own backoff.
BREAKER = Breaker("the search index", lambda kind, _: issubclass(kind, ConnectionTimeout))

INDEX_NOT_FOUND = "index_not_found_exception"

log = logging.getLogger(__name__)


def read_meta(client: Elasticsearch, name: str) -> dict[str, Any]:
    """Returns the `_meta` of the mappings of the index in use. It holds the site id."""
    indexes = client.indices.get_mapping(index=name, ignore_unavailable=True)
    return next((indexes[index]["mappings"].get("_meta", {}) for index in indexes), {})


def require_complete(response: Any) -> Any:
    """Returns the response, or raises `Unavailable` if shards failed or documents can't be read.

    Elasticsearch responds with 200 in these cases. Searches do not need this check, because they
    set `allow_partial_search_results=False`.
    """
    errors = [
        document["error"]["type"] for document in response.get("docs", ()) if "error" in document
    ]
    if response.get("_shards", {}).get("failed") or set(errors) - {INDEX_NOT_FOUND}:
        log.warning("Elasticsearch: shards failed, or documents with %s", sorted(set(errors)))
        raise Unavailable.of_backend("the search index can't be used now")
    return response


@contextmanager
def translate_errors() -> Iterator[None]:
    """Raises `Unavailable` for errors of the connection and for refused requests."""
    try:
        yield
    except TransportError as error:
        raise Unavailable.of_backend("the search index is down") from error
    except (ApiError, ScanError) as error:
        log.warning("Elasticsearch refuses: %s", error)
        raise Unavailable.of_backend("the search index can't be used now") from error
