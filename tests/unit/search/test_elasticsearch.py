"""Foreign documents, foreign indexes, and failures of Elasticsearch."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Any

import pytest
from elasticsearch import Elasticsearch
from elasticsearch.dsl import connections

from accounts.models import User
from common.errors import Unavailable
from common.times import format_time
from search import documents
from search.backends.elasticsearch import ElasticsearchIndex
from search.backends.elasticsearch.client import BUILDING_SUFFIX
from search.backends.elasticsearch.hits import SOURCE_FIELDS, find_hits
from search.backends.elasticsearch.rebuild import ElasticsearchRebuild
from search.backends.elasticsearch.starting import retry_until_started
from search.index import HitPage, Position, current_hour, index
from search.indexing.outdated import rewrite_outdated
from search.parsing.query import parse
from tests.support.channels import CLOSED_PORT
from tests.support.factories import TweetFactory
from tests.support.features.search import (
    INDEX,
    Write,
    allow_shards,
    create_without_shards,
    document,
    find,
    found_ids,
)
from tweets.models import Tweet
from upkeep import probes

BUILDING = INDEX + BUILDING_SUFFIX
pytestmark = pytest.mark.real

# A document's id chooses its shard. Ids that are made from the time may all fall on one.
ON_BOTH_SHARDS = range(1, 11)


@pytest.fixture
def elasticsearch(empty_index: None) -> Elasticsearch:
    client: Elasticsearch = connections.get_connection()
    return client


@pytest.fixture
def put(elasticsearch: Elasticsearch) -> Callable[..., None]:
    """Writes a foreign document."""

    def put(key: str, body: Any) -> None:
        elasticsearch.index(index=INDEX, id=key, document=body, refresh=True)

    return put


def test_an_index_that_another_program_creates_has_our_mappings(
    elasticsearch: Elasticsearch,
) -> None:
    elasticsearch.indices.create(index=INDEX)

    mapping = elasticsearch.indices.get_mapping(index=INDEX)[INDEX]["mappings"]

    assert mapping["dynamic"] == "false"
    assert {name: field["type"] for name, field in mapping["properties"].items()} == {
        "id": "keyword",
        "user_id": "keyword",
        "content": "text",
        "words": "text",
        "analysis": "integer",
        "created_at": "date",
        "hashtags": "keyword",
        "traits": "keyword",
        "hidden": "boolean",
        "deleted_at": "date",
    }


def test_a_write_creates_an_index_that_was_deleted(
    elasticsearch: Elasticsearch, write: Write
) -> None:
    write(document(1))
    elasticsearch.indices.delete(index=INDEX)
    assert found_ids("hello") == []

    entry = document(2)
    write(entry)

    assert found_ids("hello") == [entry.id]
    assert list(elasticsearch.indices.get(index=INDEX)) == [INDEX]


def test_a_search_waits_until_a_new_index_has_a_started_shard(
    elasticsearch: Elasticsearch,
) -> None:
    searches = 0

    def search() -> HitPage:
        nonlocal searches
        searches += 1
        if searches == 2:
            allow_shards(elasticsearch)
            elasticsearch.cluster.health(index=INDEX, wait_for_status="yellow")
        return find_hits(elasticsearch, parse("hello"), Position(hour=current_hour()), 1)

    create_without_shards(elasticsearch)

    found = retry_until_started(search)

    assert (searches, found.hits) == (2, [])


def test_an_index_without_a_started_shard_is_an_outage(elasticsearch: Elasticsearch) -> None:
    create_without_shards(elasticsearch)

    with pytest.raises(Unavailable):
        found_ids("hello")


@pytest.fixture
def half_an_index(elasticsearch: Elasticsearch) -> None:
    """One of its two shards does not start."""
    settings = {"number_of_shards": 2, "index.routing.allocation.total_shards_per_node": 1}
    elasticsearch.indices.create(index=INDEX, settings=settings, wait_for_active_shards=0)
    elasticsearch.cluster.health(index=INDEX, wait_for_no_initializing_shards=True)


@pytest.mark.usefixtures("half_an_index")
@pytest.mark.parametrize(
    "ask",
    [
        lambda: found_ids("hello"),
        lambda: index().find_by_author(1, limit=10),
        lambda: index().find_indexed(ON_BOTH_SHARDS),
        lambda: index().differences([replace(document(1), id=id) for id in ON_BOTH_SHARDS]),
    ],
    ids=["search", "find_by_author", "find_indexed", "differences"],
)
def test_an_answer_that_lacks_a_shard_is_an_outage(ask: Callable[[], object]) -> None:
    """Elasticsearch answers 200. A tweet on that shard is not missing."""
    with pytest.raises(Unavailable):
        ask()


def test_only_our_own_red_index_fails_the_probe(elasticsearch: Elasticsearch) -> None:
    other = f"{INDEX}_of_another_program"
    probe = probes.other_backends()["search"]
    create_without_shards(elasticsearch, other)
    try:
        assert elasticsearch.cluster.health()["status"] == "red"
        probe()
    finally:
        elasticsearch.indices.delete(index=other)

    create_without_shards(elasticsearch)

    with pytest.raises(RuntimeError, match="the index is red"):
        probe()


def test_an_index_with_other_mappings_is_searched(
    elasticsearch: Elasticsearch, write: Write
) -> None:
    fields = {"content": {"type": "text"}, "likes": {"type": "integer"}}
    elasticsearch.indices.create(index=INDEX, mappings={"properties": fields})
    entry = document(1)
    write(entry)

    assert found_ids("hello") == [entry.id]


def test_documents_of_an_earlier_version_are_written_again(
    elasticsearch: Elasticsearch, refresh: Callable[[], None], alice: User, empty_redis: None
) -> None:
    assert list(index().iter_outdated_ids()) == []  # no index
    contents = ("see https://example.com", "\u2026")
    tweets = TweetFactory.create_batch(2, user_id=alice.id)
    elasticsearch.indices.delete_index_template(name=INDEX)
    fields = {"content": "text", "hidden": "boolean", "created_at": "date"}
    elasticsearch.indices.create(
        index=INDEX,
        mappings={"dynamic": False, "properties": {k: {"type": v} for k, v in fields.items()}},
    )
    for tweet, content in zip(tweets, contents, strict=True):
        Tweet.objects.filter(id=tweet.id).update(content=content)
        body = {"id": str(tweet.id), "user_id": str(alice.id), "content": content, "hidden": False}
        body["created_at"] = format_time(tweet.created_at)
        elasticsearch.index(
            index=INDEX, id=str(tweet.id), document=body, version=1, version_type="external"
        )
    index().prepare()
    refresh()
    assert found_ids("example") == []

    rewrite_outdated()

    refresh()
    assert found_ids("example") == [tweets[0].id]
    assert list(index().iter_outdated_ids()) == []


@pytest.mark.parametrize(
    "body",
    [
        {"content": "hello"},
        {"id": 5, "user_id": 6, "content": "hello", "created_at": 7},
        {"id": "tweet-3", "content": ["hello", "there"], "created_at": "yesterday"},
        {"content": "hello", "created_at": None, "hashtags": None, "likes": {"a": [1, 2]}},
        {"content": "hello", "id": "9" * 400, "user_id": True},
    ],
)
def test_foreign_documents_of_any_shape_are_found(put: Callable[..., None], body: Any) -> None:
    put("a-key", body)

    found = find("hello")

    shown = {name: value for name, value in body.items() if name in SOURCE_FIELDS}
    assert [(hit.key, hit.source) for hit in found.hits] == [("a-key", shown)]


def test_a_foreign_document_is_found_by_its_hashtag(put: Callable[..., None]) -> None:
    put("1", {"content": "a #Café of another program"})

    found = find("#cafe")

    assert [hit.key for hit in found.hits] == ["1"]


def test_a_hashtag_does_not_find_a_tweet_that_has_it_as_a_word(write: Write) -> None:
    write(document(1, "no tag, just a cafe"))

    assert found_ids("#cafe") == []


def test_pages_by_cursor_include_documents_of_any_shape(put: Callable[..., None]) -> None:
    for number in range(7):
        put(f"key-{number}", {"content": "hello"} | ({"id": str(number)} if number % 2 else {}))

    seen: list[str] = []
    position: Position | None = Position(hour=current_hour())
    while position:
        found = index().search(parse("hello"), position=position, limit=2)
        seen += [hit.key for hit in found.hits]
        position = found.next

    assert sorted(seen) == [f"key-{number}" for number in range(7)]


@pytest.fixture
def earlier_index(elasticsearch: Elasticsearch) -> Iterator[None]:
    """An index that was made before documents had `words`."""
    template = documents.template()
    del template["template"]["mappings"]["properties"]["words"]
    elasticsearch.indices.put_index_template(name=INDEX, **template)
    elasticsearch.indices.create(index=INDEX)
    yield
    index().prepare()


@pytest.mark.usefixtures("earlier_index")
def test_an_index_of_an_earlier_version_is_searched_until_it_is_rebuilt(
    elasticsearch: Elasticsearch, write: Write
) -> None:
    old, new = document(1, "Trains to #Paris, sun's out"), document(2, "Trains to #Paris, my sun")
    source = documents.TweetDocument.prepare(old)
    del source["words"]
    elasticsearch.index(
        index=INDEX, id=str(old.id), document=source, version=1, version_type="external"
    )
    write(new)
    expected = {"train": {old.id, new.id}, "#paris": {old.id, new.id}, "sun": {new.id}}

    assert {query: set(found_ids(query)) for query in expected} == expected

    building = index().rebuild()
    building.load([old, new])
    building.finish()

    assert set(found_ids("sun")) == {old.id, new.id}


def test_a_document_that_the_index_refuses_is_no_outage(elasticsearch: Elasticsearch) -> None:
    elasticsearch.indices.create(
        index=INDEX, mappings={"properties": {"content": {"type": "date"}}},
        settings={"index.mapping.ignore_malformed": False},
    )  # fmt: skip

    with pytest.raises(ValueError, match="document_parsing_exception"):
        index().write([document(1)])


def test_an_index_that_takes_no_writes_is_an_outage(
    elasticsearch: Elasticsearch, write: Write
) -> None:
    write(document(1))
    elasticsearch.indices.put_settings(index=INDEX, settings={"index.blocks.write": True})

    with pytest.raises(Unavailable):
        index().write([document(2)])


def test_a_write_is_repeated_if_a_rebuild_ends_meanwhile(
    elasticsearch: Elasticsearch, write: Write
) -> None:
    """The alias `BUILDING` is gone between the look-up of the targets and the write."""
    write(document(1))
    entry = document(2)

    class Interrupted(ElasticsearchIndex):
        """Sees at first the targets of a rebuild that has ended."""

        lookups = 0

        def targets(self) -> list[str]:
            self.lookups += 1
            return [INDEX, BUILDING] if self.lookups == 1 else super().targets()

    interrupted = Interrupted()
    interrupted.write([entry])
    write()

    assert interrupted.lookups == 2
    assert entry.id in found_ids("hello")
    assert not elasticsearch.indices.exists(index=BUILDING)


def test_a_rebuild_ends_though_a_writer_creates_the_missing_index_meanwhile(
    elasticsearch: Elasticsearch, refresh: Callable[[], None]
) -> None:
    """The index appears between the look-up of the old indexes and their replacement."""
    loaded, written = document(1), document(2)

    class Interrupted(ElasticsearchRebuild):
        lookups = 0

        def find_old(self) -> list[str]:
            self.lookups += 1
            found = super().find_old()
            if self.lookups == 1:
                index().write([written])
            return found

    index().prepare()
    building = Interrupted(elasticsearch)
    building.load([loaded])
    building.finish()
    refresh()

    assert building.lookups == 2
    assert set(found_ids("hello")) == {loaded.id, written.id}


def test_a_writer_accepts_that_a_rebuild_brought_the_missing_index(
    elasticsearch: Elasticsearch, refresh: Callable[[], None]
) -> None:
    building, written = index().rebuild(), document(1)

    class Interrupted(ElasticsearchIndex):
        def prepare(self) -> None:
            """Runs between the look-up of the index and its creation."""
            building.finish()

    Interrupted().write([written])
    refresh()

    assert elasticsearch.indices.exists_alias(name=INDEX)
    assert found_ids("hello") == [written.id]


def test_a_server_that_is_down_is_an_outage() -> None:
    down = ElasticsearchIndex(hosts=f"http://127.0.0.1:{CLOSED_PORT}")

    for ask in (
        lambda: down.search(parse("hello"), position=Position(hour=current_hour()), limit=1),
        lambda: down.write([document(1)]),
        lambda: down.find_by_author(1, limit=1),
        down.prepare,
        down.rebuild,
        down.clear,
    ):
        with pytest.raises(Unavailable):
            ask()
