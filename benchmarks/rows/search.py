import re
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from itertools import batched
from typing import Any
from unittest.mock import patch
from urllib.parse import quote

import orjson
from django.conf import settings
from elasticsearch import Elasticsearch

from benchmarks import events
from benchmarks.datasets import token
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import bearer, expect_ok, request
from benchmarks.samples import CheckFailed
from benchmarks.server_pids import ELASTICSEARCH, REDIS
from benchmarks.testbed import Testbed
from common.errors import Unavailable
from common.resilience.backoff import waits
from search.backends.elasticsearch import ElasticsearchIndex
from search.handlers import BATCH_SIZE, add
from search.index import Position, current_hour, index
from search.parsing.query import parse
from tweets.models import Tweet

PAGE_SIZE = 20
# During Elasticsearch's first thousands of searches, Java's JIT compiler competes with the web
# process for a core.
_WARM_UP_SECONDS = 30
# Frequent words, rare words and phrases.
QUERIES = [
    "the", "love", "happy", "great day", "new", "\"thank you\"", "coffee", "music", "sleep",
    "work tomorrow", "so", "weekend", "friends", "school", "good morning", "phone", "rain", "game",
    "i can't", "birthday",
]  # fmt: skip


def prepare(testbed: Testbed) -> Comparison:
    reader = testbed.social_graph.readers(1)[0]
    fill_index(testbed)
    headers = bearer(token(reader))
    queries = [text for text in QUERIES if _has_hits(text, testbed.social_graph.contents)]
    base_url, process = testbed.web()
    web, elasticsearch = testbed.connect(base_url), testbed.connect(str(settings.ELASTICSEARCH_URL))
    our_requests = [
        request("GET", f"/search?q={quote(q)}&limit={PAGE_SIZE}", headers=headers) for q in queries
    ]
    with record_requests(elasticsearch_index().client) as requests:
        for text in queries:
            index().search(parse(text), position=Position(hour=current_hour()), limit=PAGE_SIZE)
    raw_requests = [
        request(method, target, body=orjson.dumps(body)) for method, target, body in requests
    ]
    if len(raw_requests) != len(queries):
        raise CheckFailed(
            f"{len(queries)} searches send {len(raw_requests)} requests to Elasticsearch"
        )

    for text, our_request, raw_request in zip(queries, our_requests, raw_requests, strict=True):
        tweet_ids = [tweet["id"] for tweet in web.fetch_json(our_request)["results"]]
        hits = elasticsearch.fetch_json(raw_request).get("hits", {}).get("hits", [])
        if not tweet_ids or tweet_ids != [hit["_id"] for hit in hits[:PAGE_SIZE]]:
            raise CheckFailed(f"the results for {text!r} differ from Elasticsearch's")

    warm_at = time.monotonic() + _WARM_UP_SECONDS
    while time.monotonic() < warm_at:  # uses both connections to keep them open
        web.fetch(our_requests[0])
        for raw_request in raw_requests:
            elasticsearch.fetch(raw_request)
    return Comparison(
        ours=lambda: testbed.time_requests(web, our_requests, expect_ok, ELASTICSEARCH, REDIS),
        baseline=lambda: testbed.time_requests(
            elasticsearch, raw_requests, expect_ok, ELASTICSEARCH, REDIS
        ),
        pid=process.pid,
    )


def fill_index(testbed: Testbed) -> None:
    """Indexes all tweets with the worker's handler. The index is cleared when the scope ends."""
    index().clear()
    testbed.defer(index().clear)
    for rows in batched(Tweet.objects.tweets().order_by("id"), BATCH_SIZE):
        for pause in waits():  # a cold Elasticsearch may not respond in time
            try:
                add([events.make_created_event(row.id, row.user_id, row.content) for row in rows])
                break
            except Unavailable:
                time.sleep(pause)
    elasticsearch_index().client.indices.refresh(index=settings.ELASTICSEARCH_INDEX)


def _has_hits(text: str, contents: Sequence[str]) -> bool:
    """Returns whether any tweet has the query's exact words. Generated tweets may lack them."""
    words = text.strip('"').split()
    if '"' in text:
        return any(" ".join(words) in " ".join(_words(content)) for content in contents)
    return any(set(words) <= set(_words(content)) for content in contents)


def _words(content: str) -> list[str]:
    return re.findall(r"[\w']+", content.lower())


def elasticsearch_index() -> ElasticsearchIndex:
    backend = index()
    assert isinstance(backend, ElasticsearchIndex)
    return backend


def count_indexed() -> int:
    client = elasticsearch_index().background_client
    client.indices.refresh(index=settings.ELASTICSEARCH_INDEX)
    return int(client.count(index=settings.ELASTICSEARCH_INDEX)["count"])


@contextmanager
def record_requests(client: Elasticsearch) -> Iterator[list[tuple[str, str, Any]]]:
    """Yields a list that, after the block, holds each request's method, target and body."""
    requests: list[tuple[str, str, Any]] = []
    transport = client.transport
    with patch.object(transport, "perform_request", wraps=transport.perform_request) as perform:
        yield requests
    requests += [
        (call.args[0], call.args[1], call.kwargs["body"]) for call in perform.call_args_list
    ]


ROW = Row(
    name="search",
    quantity="search, p50",
    baseline="the same request to Elasticsearch directly",
    unit="ms",
    criterion=Criterion.MAX_OVERHEAD,
    goal=1.5,
    prepare=prepare,
    rounds=25,
)
