"""The documents in Elasticsearch, and the connection of django-elasticsearch-dsl."""

from copy import deepcopy
from typing import Any

from django.conf import settings
from django_elasticsearch_dsl import Document as DslDocument
from django_elasticsearch_dsl import fields
from django_elasticsearch_dsl.registries import registry
from elasticsearch.dsl import MetaField, analyzer, connections

from common.ids import parse_id
from common.text.tags import hashtags
from common.times import format_time, parse_time
from search.index import (
    HIDDEN,
    MISSING,
    STALE,
    TOMBSTONED,
    UNHIDDEN,
    Document,
    Entry,
    Tombstone,
)
from search.text import analysis

connections.configure(**settings.ELASTICSEARCH_DSL)

# Analyses foreign documents, which other programs write. Our own documents are found by the tokens
# in `words`.
folded = analyzer(
    "folded", tokenizer="standard", filter=["lowercase", "asciifolding", "porter_stem"]
)

# The delay until a tweet can be found. Compared with the default of a second, 200 ms lowers the
# write throughput by a fifth, and 100 ms halves it. An explicit interval also keeps Elasticsearch
# from suspending the refresh of an index that is not searched for a while.
REFRESH_INTERVAL = "200ms"

# Elasticsearch does not index longer keywords. These limits fit every id and every hashtag: a
# hashtag has up to 280 letters, each of which folds to three at most.
_MAX_KEYWORD_LENGTH = 256
_MAX_HASHTAG_LENGTH = 1024


@registry.register_document
class TweetDocument(DslDocument):  # type: ignore[misc]  # the package has no types
    id = fields.KeywordField(ignore_above=_MAX_KEYWORD_LENGTH)
    user_id = fields.KeywordField(ignore_above=_MAX_KEYWORD_LENGTH)
    content = fields.TextField(analyzer=folded)
    # the tokens of all texts, made by search/text/analysis.py
    words = fields.TextField(analyzer="whitespace")
    # the version of search/text/analysis.py; missing if the document lacks its `other_texts`
    analysis = fields.IntegerField()
    created_at = fields.DateField()
    hashtags = fields.KeywordField(ignore_above=_MAX_HASHTAG_LENGTH)
    # made by search/traits.py; nothing sorts by them
    traits = fields.KeywordField(ignore_above=_MAX_KEYWORD_LENGTH, doc_values=False)
    # true for tombstones and for tweets of suspended authors; searches skip both
    hidden = fields.BooleanField()
    # in tombstones only
    deleted_at = fields.DateField()

    class Django:
        model = Document  # the tweets' own model belongs to another service

    class Meta:
        # Other fields of a foreign document are stored and not indexed.
        dynamic = MetaField(False)

    class Index:
        name = settings.ELASTICSEARCH_INDEX
        settings = {  # noqa: RUF012 the library expects a plain dict
            "number_of_shards": settings.ELASTICSEARCH_SHARDS,
            "auto_expand_replicas": "0-1",
            "refresh_interval": REFRESH_INTERVAL,
            # accepts a foreign document with a malformed date
            "mapping.ignore_malformed": True,
        }

    @staticmethod
    def prepare(instance: Entry) -> dict[str, Any]:
        """Returns the JSON of a document or tombstone."""
        if isinstance(instance, Tombstone):
            deleted_at = format_time(instance.deleted_at)
            return {"id": str(instance.id), "hidden": True, "deleted_at": deleted_at}
        content = analysis.normalise(instance.content)
        source: dict[str, Any] = {
            "id": str(instance.id),
            "user_id": str(instance.user_id),
            "content": content,
            "words": analysis.indexed_tokens(content, instance.other_texts or ()),
            "created_at": format_time(instance.created_at),
            "hashtags": hashtags(content),
            "traits": list(instance.traits),
            "hidden": instance.hidden,
        }
        if instance.other_texts is not None:
            source["analysis"] = analysis.VERSION
        if instance.other_texts:
            source["other_texts"] = list(instance.other_texts)  # stored, and not indexed
        return source


# This is built at import time, because `to_dict` adds keys to the fields as it reads them, which is
# not thread-safe.
_DEFINITION: dict[str, Any] = TweetDocument._index.to_dict()


def template() -> dict[str, Any]:
    """Returns the index template.

    It applies to every index whose name matches, even if another program creates the index.
    """
    index = TweetDocument._index
    return {
        "index_patterns": [index._name, f"{index._name}-*"],
        "priority": 200,
        "template": deepcopy(_DEFINITION),
    }


def read(source: dict[str, Any]) -> Entry | None:
    """Parses a source into an entry. Returns None for a foreign document."""
    id, user_id = parse_id(str(source.get("id"))), parse_id(str(source.get("user_id")))
    try:
        if id and "deleted_at" in source:
            return Tombstone(id=id, deleted_at=parse_time(source["deleted_at"]))
        created_at = parse_time(source["created_at"])
    except KeyError, TypeError, ValueError:
        return None
    if id is None or user_id is None:
        return None
    traits, texts = source.get("traits"), source.get("other_texts", [])
    has_texts = source.get("analysis") == analysis.VERSION and isinstance(texts, list)
    return Document(
        id=id,
        user_id=user_id,
        content=str(source.get("content")),
        created_at=created_at,
        traits=tuple(map(str, traits)) if isinstance(traits, list) else (),
        other_texts=tuple(map(str, texts)) if has_texts else None,
        hidden=source.get("hidden") is True,
    )


def is_indexed(source: dict[str, Any]) -> bool:
    """Returns whether the source is one of our documents and not a tombstone."""
    return "hidden" in source and "deleted_at" not in source


def compare(document: Document, source: dict[str, Any] | None) -> str | None:
    """Returns how the indexed source differs from the expected document, or None."""
    if source is None:
        return MISSING
    if "deleted_at" in source:
        return TOMBSTONED
    ignored: dict[str, None] = {"hidden": None}
    if source.get("analysis") in range(analysis.VERSION):  # the worker replaces earlier tokens
        ignored |= {"words": None, "analysis": None}
    if source | ignored != TweetDocument.prepare(document) | ignored:
        return STALE
    if source.get("hidden") != document.hidden:
        return HIDDEN if source.get("hidden") else UNHIDDEN
    return None
