"""Documents of the search index, and searches without HTTP."""

from collections.abc import Callable
from datetime import datetime, timedelta
from typing import Any

from django.conf import settings
from django.utils import timezone
from elasticsearch import Elasticsearch

from common.ids import first_id_at
from search.index import Document, HitPage, Position, current_hour, index
from search.parsing.query import parse

INDEX: str = settings.ELASTICSEARCH_INDEX
INDICES = f"{INDEX},{INDEX}-*"  # includes the indexes of rebuilds
_NODE = "index.routing.allocation.require._name"  # the node on which a shard must start

# The type of the fixture `write`, which indexes entries and makes them searchable.
Write = Callable[..., None]
# The type of the fixture `ask`, which searches over HTTP and returns the response body.
Ask = Callable[..., dict[str, Any]]


def document(
    number: int,
    content: str = "hello",
    *,
    user_id: int = 1,
    age: timedelta = timedelta(),
    **fields: Any,
) -> Document:
    """Returns a tweet's document. At the same age, a higher number gives a higher id."""
    at = timezone.now() - age
    return Document(
        id=tweet_id(number, at), user_id=user_id, content=content, created_at=at, **fields
    )


def tweet_id(number: int, at: datetime | None = None) -> int:
    return first_id_at(at or timezone.now()) | number


def find(text: str, *, limit: int = 10, **position: Any) -> HitPage:
    """Returns the page at the position: by default the first page, as of this hour."""
    start = Position(**{"hour": current_hour(), **position})
    return index().search(parse(text), position=start, limit=limit)


def found_ids(text: str, *, limit: int = 100, **position: Any) -> list[int]:
    return [int(hit.key) for hit in find(text, limit=limit, **position).hits]


def create_without_shards(client: Elasticsearch, name: str = INDEX) -> None:
    client.indices.create(index=name, settings={_NODE: "no such node"}, wait_for_active_shards=0)


def allow_shards(client: Elasticsearch) -> None:
    client.indices.put_settings(index=INDEX, settings={_NODE: None})
