"""Measures how fast one web process serves feed pages when the caches are warm."""

import json
from collections.abc import Iterator, Sequence

from accounts.models import Block, Mute, User
from benchmarks import baseline_urls
from benchmarks.datasets import HeavyReader, newest_entries, token
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import bearer, expect_bodies, request
from benchmarks.samples import CheckFailed, Measure, Sample
from benchmarks.testbed import BASELINE_SETTINGS, Testbed
from common.ids import new_ids
from tweets.models import Tweet

PAGE_SIZE = 20
READER_COUNT = 100
HIDDEN_USER_COUNT = 500  # a reader blocks this many users, and mutes as many
_ROUND_SECONDS = 0.3
_LONG_TEXT = ("#rowing #river " + 40 * "We rowed up to the old bridge, and turned in the fog. ")[
    :2000
]


def prepare_feed(testbed: Testbed) -> Comparison:
    """Compares our feed with a bare view that reads the same response bytes from Redis."""
    readers = testbed.social_graph.readers(READER_COUNT)
    bare_url, _ = testbed.web(module=BASELINE_SETTINGS, threads=4)
    base_url, process = testbed.web(threads=4)
    requests, bodies = read_feeds(testbed, base_url, readers)
    for user, body in zip(readers, bodies, strict=True):
        baseline_urls.store_page(user.id, body)
    return Comparison(
        ours=prepare_load(testbed, base_url, requests, bodies),
        baseline=prepare_load(testbed, bare_url, requests, bodies),
        pid=process.pid,
    )


def prepare_feed_grpc(testbed: Testbed) -> Comparison:
    readers = testbed.social_graph.readers(READER_COUNT)
    base_url, _ = testbed.web(testbed.grpc_environment, threads=4)
    bare_url, _ = testbed.web(testbed.grpc_environment, module=BASELINE_SETTINGS, threads=4)
    return Comparison(
        ours=prepare_load(testbed, base_url, *read_feeds(testbed, base_url, readers)),
        baseline=prepare_load(testbed, bare_url, [request("GET", "/one-call")], [b"{}"]),
    )


def prepare_hiding(testbed: Testbed) -> Comparison:
    """Compares readers who block and mute many users with readers who don't.

    The blocked and muted users never post, so all pages are still full.
    """
    readers = testbed.social_graph.readers(READER_COUNT)
    blocking_readers, other_readers = readers[::2], readers[1::2]
    strangers = testbed.popular_author.follower_ids[: 2 * HIDDEN_USER_COUNT]
    testbed.defer(Block.objects.all().delete)
    testbed.defer(Mute.objects.all().delete)
    Block.objects.bulk_create(
        Block(**row) for row in _relation_fields(blocking_readers, strangers[:HIDDEN_USER_COUNT])
    )
    Mute.objects.bulk_create(
        Mute(**row) for row in _relation_fields(blocking_readers, strangers[HIDDEN_USER_COUNT:])
    )
    base_url, _ = testbed.web(threads=4)
    return Comparison(
        ours=prepare_load(testbed, base_url, *read_feeds(testbed, base_url, blocking_readers)),
        baseline=prepare_load(testbed, base_url, *read_feeds(testbed, base_url, other_readers)),
    )


def prepare_long_tweets(testbed: Testbed) -> Comparison:
    """Compares a feed whose tweets all have the greatest `TWEET_LENGTH` with a usual feed."""
    usual_reader, long_reader = (
        User.objects.get(
            id=HeavyReader.make(name, followed=PAGE_SIZE, tweets=3 * PAGE_SIZE).user_id
        )
        for name in ("brief", "wordy")
    )
    Tweet.objects.filter(id__in=newest_entries(long_reader.id, PAGE_SIZE)).update(
        content=_LONG_TEXT
    )
    base_url, _ = testbed.web(threads=4)
    requests, bodies = read_feeds(testbed, base_url, [long_reader])
    if bodies[0].count(_LONG_TEXT.encode()) != PAGE_SIZE:
        raise CheckFailed("the feed lacks long tweets")
    return Comparison(
        ours=prepare_load(testbed, base_url, requests, bodies),
        baseline=prepare_load(testbed, base_url, *read_feeds(testbed, base_url, [usual_reader])),
    )


def read_feeds(
    testbed: Testbed, base_url: str, readers: Sequence[User]
) -> tuple[list[bytes], list[bytes]]:
    """Returns each reader's request and response body, after checking it against the database."""
    connection = testbed.connect(base_url)
    requests = [
        request("GET", f"/feed?limit={PAGE_SIZE}", headers=bearer(token(user))) for user in readers
    ]
    bodies = []
    for user, feed_request in zip(readers, requests, strict=True):
        connection.fetch_json(feed_request)  # builds the timeline if it is missing
        response = connection.fetch(feed_request)
        tweet_ids = [int(tweet["id"]) for tweet in json.loads(response.body).get("tweets", [])]
        if tweet_ids != newest_entries(user.id, PAGE_SIZE):
            raise CheckFailed(f"the feed of {user} differs from the database")
        bodies.append(response.body)
    return requests, bodies


def prepare_load(
    testbed: Testbed,
    base_url: str,
    requests: Sequence[bytes],
    bodies: Sequence[bytes],
    *servers: str,
) -> Measure:
    """Returns a function that measures one round of requests.

    The CPU time includes `servers`. It excludes Redis, which runs on another core.
    """
    load = testbed.load(base_url)

    def measure() -> Sample:
        watch = testbed.start_stopwatch(*servers)
        return watch.stop(load.run(requests, _ROUND_SECONDS, expect_bodies(bodies)))

    return measure


def _relation_fields(users: Sequence[User], target_ids: Sequence[int]) -> Iterator[dict[str, int]]:
    for user in users:
        for id, target_id in zip(new_ids(len(target_ids)), target_ids, strict=True):
            yield {"id": id, "user_id": user.id, "target_id": target_id}


ROWS = [
    Row(
        name="feed",
        quantity="feed page of 20, signed in, one process",
        baseline="a bare view that joins the same page from fragments in Redis",
        unit="pages/s",
        criterion=Criterion.MIN_RATIO,
        gate=0.39,
        goal=0.88,
        prepare=prepare_feed,
        rounds=31,
    ),
    Row(
        name="feed_grpc",
        quantity="feed page of 20 through gRPC services",
        baseline="a plain view with one empty gRPC call",
        unit="pages/s",
        criterion=Criterion.MIN_RATIO,
        gate=0.63,
        goal=1.0,
        prepare=prepare_feed_grpc,
        rounds=31,
    ),
    Row(
        name="hiding",
        quantity=f"feed page of 20 for readers who block {HIDDEN_USER_COUNT} people "
        f"and mute {HIDDEN_USER_COUNT}",
        baseline="the same for others",
        unit="pages/s",
        criterion=Criterion.MIN_RATIO,
        goal=1.0,
        prepare=prepare_hiding,
        rounds=31,
    ),
    Row(
        name="long_tweets",
        quantity="feed page of 20 tweets with 2,000 characters each",
        baseline="the same with usual tweets",
        unit="pages/s",
        criterion=Criterion.MIN_RATIO,
        goal=1.0,
        prepare=prepare_long_tweets,
        rounds=31,
    ),
]
