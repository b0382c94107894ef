"""Reads and writes the active index. During a rebuild, every write goes to both indexes."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from datetime import datetime
from functools import cached_property
from itertools import batched
from typing import Any

from django.conf import settings
from elasticsearch import ApiError, Elasticsearch, NotFoundError
from elasticsearch.dsl import connections

from common.errors import Unavailable
from common.http.pagination import Page
from common.ids import parse_id
from common.times import format_time
from search import documents
from search.backends.elasticsearch import bulk, sources
from search.backends.elasticsearch.client import (
    BREAKER,
    BUILDING_SUFFIX,
    INDEX_NAME,
    RESTRICTED_INDEX_NAME,
    read_meta,
    translate_errors,
)
from search.backends.elasticsearch.hits import find_hits
from search.backends.elasticsearch.rebuild import ElasticsearchRebuild
from search.backends.elasticsearch.starting import retry_until_started
from search.index import Document, Entry, HitPage, Position
from search.parsing.query import Query
from search.text import analysis

_BACKGROUND_TIMEOUT_SECONDS = 30
# A write is retried if the end of a rebuild interrupts it.
_MAX_WRITE_ATTEMPTS = 5


class ElasticsearchIndex:
    def __init__(self, name: str = INDEX_NAME, **options: Any) -> None:
        """If options are given, the index uses its own client, not django-elasticsearch-dsl's."""
        self._options = options
        self._name, self._building = name, name + BUILDING_SUFFIX
        self._is_prepared = False

    @cached_property
    def restricted(self) -> ElasticsearchIndex:
        return ElasticsearchIndex(RESTRICTED_INDEX_NAME, **self._options)

    @cached_property
    def client(self) -> Elasticsearch:
        """The client. It is created on first use, which is after any fork, and then reused."""
        if self._options:
            return Elasticsearch(**settings.ELASTICSEARCH_DSL["default"] | self._options)
        return connections.get_connection()

    @cached_property
    def background_client(self) -> Elasticsearch:
        """A client with a longer timeout, for work that no request waits for."""
        return self.client.options(request_timeout=_BACKGROUND_TIMEOUT_SECONDS)

    def prepare(self) -> None:
        with translate_errors():
            self._prepare(self.background_client)

    def write(self, entries: Iterable[Entry]) -> None:
        with translate_errors():
            for batch in batched(entries, bulk.BATCH_SIZE):
                self._write(batch)

    def search(self, query: Query, *, position: Position, limit: int) -> HitPage:
        if not query:
            return HitPage()
        with translate_errors(), BREAKER.guard():
            if not self._is_prepared:
                self._prepare(self.client)
            return retry_until_started(
                lambda: find_hits(self.client, query, position, limit, self._name)
            )

    def find_by_author(
        self, user_id: int, *, after_id: int | None = None, limit: int
    ) -> Page[Document]:
        """Returns a page of the author's tweets, ordered by their ids as strings."""
        with translate_errors():
            response = self.background_client.search(
                index=[self._name, self._building],
                ignore_unavailable=True,
                allow_partial_search_results=False,
                query={"term": {"user_id": str(user_id)}},
                sort=[{"id": {"order": "asc", "unmapped_type": "keyword"}}],
                size=limit,
                search_after=None if after_id is None else [str(after_id)],
                track_total_hits=False,
            )
        hits = response["hits"]["hits"]
        entries = [documents.read(hit["_source"]) for hit in hits]
        items = [entry for entry in entries if isinstance(entry, Document)]
        return Page(items, items[-1].id if items and len(hits) == limit else None)

    def refresh(self) -> None:
        sources.refresh(self.background_client, self._name, self._building)

    def differences(self, expected: Iterable[Document]) -> dict[int, str]:
        problems: dict[int, str] = {}
        for batch in batched(expected, bulk.BATCH_SIZE):
            indexed = sources.fetch(
                self.background_client, self._name, [entry.id for entry in batch]
            )
            for document in batch:
                if problem := documents.compare(document, indexed.get(document.id)):
                    problems[document.id] = problem
        return problems

    def find_indexed(self, ids: Collection[int]) -> set[int]:
        sources_by_id = sources.fetch(self.background_client, self._name, ids)
        return {id for id, source in sources_by_id.items() if documents.is_indexed(source)}

    def iter_ids(self) -> Iterator[int]:
        return self._iter_ids()

    def iter_outdated_ids(self) -> Iterator[int]:
        with translate_errors():
            indices = self.background_client.indices
            if not indices.exists(index=self._name):
                return iter(())
            fields = documents.template()["template"]["mappings"]["properties"]
            new_fields = {name: fields[name] for name in ("words", "traits", "analysis")}
            indices.put_mapping(index=self._name, properties=new_fields)
        current = [
            {"exists": {"field": "traits"}},
            {"range": {"analysis": {"gte": analysis.VERSION}}},
        ]
        return self._iter_ids({"bool": {"filter": current}})

    def _iter_ids(self, *excluded: dict[str, Any]) -> Iterator[int]:
        """Yields the ids of our documents that match none of these queries, without tombstones."""
        exclusions = [{"exists": {"field": "deleted_at"}}, *excluded]
        matching = {"bool": {"filter": {"exists": {"field": "hidden"}}, "must_not": exclusions}}
        for source in sources.scan(self.background_client, self._name, matching):
            id = parse_id(str(source.get("id")))
            if id is not None:
                yield id

    def delete_tombstones(self, before: datetime) -> None:
        is_old = {"range": {"deleted_at": {"lt": format_time(before)}}}
        matching = {"bool": {"filter": [is_old, {"term": {"hidden": True}}]}}
        tombstones = sources.scan(self.background_client, self._name, matching)
        for batch in batched(tombstones, bulk.BATCH_SIZE):
            operations = [{"delete": {"_id": source["id"]}} for source in batch]
            with translate_errors():  # the next call finds any tombstone that this one leaves
                self.background_client.bulk(index=self._name, operations=operations)

    def rebuild(self) -> ElasticsearchRebuild:
        self.prepare()
        return ElasticsearchRebuild(self.background_client, self._name)

    def read_site_id(self) -> str | None:
        with translate_errors():
            site_id: str | None = read_meta(self.background_client, self._name).get("site_id")
        return site_id

    def write_site_id(self, site_id: str) -> None:
        with translate_errors(), suppress(NotFoundError):
            if self._name == RESTRICTED_INDEX_NAME:  # no other program creates it
                self._create()
            meta = read_meta(self.background_client, self._name) | {"site_id": site_id}
            self.background_client.indices.put_mapping(
                index=[self._name, self._building], meta=meta, ignore_unavailable=True
            )

    def clear(self) -> None:
        with translate_errors():
            indices = self.background_client.indices
            if names := list(
                indices.get(index=f"{self._name},{self._name}-*", ignore_unavailable=True)
            ):
                indices.delete(index=names, ignore_unavailable=True)

    def targets(self) -> list[str]:
        """Returns the names that writes go to. Creates the index if it doesn't exist."""
        indexes = self.client.indices.get_alias(
            index=[self._name, self._building], ignore_unavailable=True
        )
        names = {name for index in indexes for name in (index, *indexes[index]["aliases"])}
        if self._name not in names:
            self._create()
        return [self._name, self._building] if self._building in names else [self._name]

    def _prepare(self, client: Elasticsearch) -> None:
        client.indices.put_index_template(name=INDEX_NAME, **documents.template())
        self._is_prepared = True

    def _write(self, entries: Sequence[Entry]) -> None:
        """Writes a batch, and retries if a rebuild ends after the targets were looked up."""
        for _ in range(_MAX_WRITE_ATTEMPTS):
            if bulk.write(self.background_client, self.targets(), entries):
                return
        raise Unavailable.of_backend("the search index is being replaced")

    def _create(self) -> None:
        self.prepare()
        try:
            self.background_client.indices.create(index=self._name)
        except ApiError:
            # Another writer may have created it meanwhile, or a rebuild made its name an alias.
            if not self.background_client.indices.exists(index=self._name):
                raise
