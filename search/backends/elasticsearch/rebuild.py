"""Builds a new index beside the one in use."""

from collections.abc import Iterable
from itertools import batched
from typing import Any

from django.conf import settings
from django.utils import timezone
from elasticsearch import BadRequestError, Elasticsearch, NotFoundError

from common.times import format_time
from search import documents
from search.backends.elasticsearch import bulk, sources
from search.backends.elasticsearch.client import (
    BUILDING_SUFFIX,
    INDEX_NAME,
    read_meta,
    translate_errors,
)
from search.index import TOMBSTONE_RETENTION, Document, Entry, Superseded

_NAME_IS_TAKEN = "invalid_alias_name_exception"


class ElasticsearchRebuild:
    def __init__(self, client: Elasticsearch, in_use: str = INDEX_NAME) -> None:
        self._client = client
        self._in_use, self._building = in_use, in_use + BUILDING_SUFFIX
        self._name = f"{self._in_use}-{timezone.now():%Y%m%d-%H%M%S-%f}"
        with translate_errors():
            for name in self._client.indices.get_alias(
                index=self._building, ignore_unavailable=True
            ):
                self._delete_unfinished(name)
            self._client.indices.create(
                index=self._name,
                aliases={self._building: {}},
                mappings={"_meta": read_meta(client, in_use)},
                # Set explicitly, because a process with another setting may have overwritten the
                # template.
                settings={"number_of_shards": settings.ELASTICSEARCH_SHARDS},
            )

    def load(self, documents: Iterable[Document]) -> None:
        self._write(documents)

    def finish(self) -> None:
        self._copy_tombstones()
        sources.refresh(self._client, self._name)
        with translate_errors():
            try:
                self._swap()
            except NotFoundError:
                raise Superseded from None

    def find_old(self) -> list[str]:
        """Returns the name of the index in use, which the new one replaces."""
        return list(self._client.indices.get_alias(index=self._in_use, ignore_unavailable=True))

    def abandon(self) -> None:
        with translate_errors():
            self._delete_unfinished(self._name)

    def _write(self, entries: Iterable[Entry]) -> None:
        with translate_errors():
            for batch in batched(entries, bulk.BATCH_SIZE):
                if not bulk.write(self._client, [self._building], batch):
                    raise Superseded

    def _delete_unfinished(self, name: str) -> None:
        """Deletes the new index of a rebuild, unless it is in use.

        The alias is removed first. A swap whose response was lost may still be pending, and
        removing the alias makes that swap fail.
        """
        try:
            self._client.indices.update_aliases(actions=[self._remove_alias_action(name)])
        except NotFoundError:
            return
        self._client.indices.delete(index=name, ignore_unavailable=True)

    def _swap(self) -> None:
        """Activates the new index. Fails if another rebuild has removed its alias."""
        old = self.find_old()
        actions = [
            self._remove_alias_action(self._name),
            *({"remove_index": {"index": name}} for name in old),
            {"add": {"index": self._name, "alias": self._in_use}},
        ]
        try:
            self._client.indices.update_aliases(actions=actions)
        except BadRequestError as error:
            if old or error.error != _NAME_IS_TAKEN:
                raise
            self._swap()  # a writer has created the missing index meanwhile

    def _copy_tombstones(self) -> None:
        oldest = format_time(timezone.now() - TOMBSTONE_RETENTION)
        recent = {"range": {"deleted_at": {"gte": oldest}}}
        entries = map(documents.read, sources.scan(self._client, self._in_use, recent))
        for batch in batched((entry for entry in entries if entry), bulk.BATCH_SIZE):
            loaded = sources.fetch(self._client, self._building, [entry.id for entry in batch])
            self._write(e for e in batch if not documents.is_indexed(loaded.get(e.id, {})))

    def _remove_alias_action(self, name: str) -> dict[str, Any]:
        """Returns the action that removes the rebuild's alias. It fails if the alias is missing."""
        return {"remove": {"index": name, "alias": self._building, "must_exist": True}}
