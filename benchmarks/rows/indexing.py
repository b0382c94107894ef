from collections.abc import Callable, Sequence
from functools import partial
from itertools import batched

from django.conf import settings

from benchmarks import events
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import request
from benchmarks.rows.search import count_indexed, elasticsearch_index, record_requests
from benchmarks.samples import CheckFailed, Sample
from benchmarks.server_pids import ELASTICSEARCH, POSTGRES, REDIS
from benchmarks.testbed import Testbed
from messaging.worker import Delivery
from search.handlers import BATCH_SIZE, WORKER
from search.index import index
from tweets.models import Tweet


def prepare(testbed: Testbed) -> Comparison:
    """Measures how fast the search worker's handler indexes tweets into an empty index."""
    users = {user.id for user in testbed.social_graph.users}
    tweets = Tweet.objects.tweets().filter(user_id__in=users).order_by("id")
    deliveries = [
        events.delivery(row.id, events.make_created_event(row.id, row.user_id, row.content))
        for row in tweets
    ]
    batches = list(batched(deliveries, BATCH_SIZE))
    testbed.defer(index().clear)
    requests = _raw_requests(batches)
    elasticsearch = testbed.connect(str(settings.ELASTICSEARCH_URL))

    handle = partial(events.handle, WORKER, batches)

    def send() -> None:
        for bulk_request in requests:
            elasticsearch.fetch_json(bulk_request)

    def rate(work: Callable[[], None]) -> Sample:
        index().clear()
        WORKER.process(deliveries[:1])  # creates the index
        watch = testbed.start_stopwatch(ELASTICSEARCH, POSTGRES, REDIS, include_self=True)
        work()
        sample = watch.stop(len(deliveries))
        if (indexed_count := count_indexed()) != len(deliveries):
            raise CheckFailed(f"{indexed_count} documents of {len(deliveries)} tweets")
        return sample

    return Comparison(ours=lambda: rate(handle), baseline=lambda: rate(send))


def _raw_requests(batches: Sequence[Sequence[Delivery]]) -> list[bytes]:
    """Returns the bulk requests that the handler sends, as bytes."""
    with record_requests(elasticsearch_index().background_client) as recorded:
        events.handle(WORKER, batches)
    bulk_requests = [
        request(method, target, body=b"\n".join([*body, b""]))
        for method, target, body in recorded
        if "_bulk" in target
    ]
    if len(bulk_requests) != len(batches):
        raise CheckFailed(f"{len(bulk_requests)} bulk requests for {len(batches)} batches")
    return bulk_requests


ROW = Row(
    name="indexing",
    quantity="tweets that the search worker's handler indexes",
    baseline="the same bulk requests to Elasticsearch directly",
    unit="tweets/s",
    criterion=Criterion.MIN_RATIO,
    goal=0.70,
    prepare=prepare,
    rounds=15,
)
