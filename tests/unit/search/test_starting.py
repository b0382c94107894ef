"""An index whose shard starts only after Elasticsearch has refused a request."""

import logging
from collections.abc import Iterator

import pytest
from elasticsearch import Elasticsearch

from search.indexing.rebuild import rebuild
from tests.support.features.search import INDEX, allow_shards, create_without_shards

pytestmark = [pytest.mark.real, pytest.mark.usefixtures("empty_index")]


@pytest.fixture
def refusals(settings, caplog: pytest.LogCaptureFixture) -> Iterator[list[str]]:
    """The client logs each response, so its log tells when to create and to start the index."""
    seen: list[str] = []
    log = logging.getLogger("elastic_transport.transport")
    caplog.set_level(logging.INFO, log.name)

    def interfere(record: logging.LogRecord) -> bool:
        if f"/{INDEX}/_refresh" in record.getMessage():  # it would wait for the shard
            create_without_shards(client)
        elif "status:503" in record.getMessage():
            seen.append(record.getMessage())
            allow_shards(client)
            client.cluster.health(index=INDEX, wait_for_active_shards=1)
        return True

    with Elasticsearch(settings.ELASTICSEARCH_URL) as client:
        log.addFilter(interfere)
        yield seen
        log.removeFilter(interfere)


@pytest.mark.django_db(transaction=True)
def test_a_rebuild_waits_for_an_index_that_a_writer_has_just_created(refusals: list[str]) -> None:
    assert rebuild() == 0
    assert len(refusals) == 1
