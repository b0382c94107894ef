"""The time from posting a tweet until a reader finds it, on an otherwise idle system."""

import random
import statistics
import time
from collections.abc import Callable

from accounts.models import Follow, User
from benchmarks.datasets import token
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import Connection, bearer, post_request, request
from benchmarks.rows.search import fill_index
from benchmarks.samples import Sample, wait_until
from benchmarks.testbed import Testbed
from common.ids import new_id
from hydration.shapes import Json
from search.documents import REFRESH_INTERVAL

# The number of tweets that each round posts.
DELIVERIES_PER_ROUND = 10
SEARCHES_PER_ROUND = 8
_POLL_SECONDS = 0.001


def prepare_delivery(testbed: Testbed) -> Comparison:
    wait = start_delivering(testbed)
    return Comparison(
        ours=lambda: Sample(statistics.median(wait() for _ in range(DELIVERIES_PER_ROUND)))
    )


def start_delivering(
    testbed: Testbed, *, poll_seconds: float = _POLL_SECONDS, **environment: str
) -> Callable[[], float]:
    """Returns a function that posts a tweet and measures the ms until a follower's feed has it."""
    author = testbed.social_graph.readers(1)[0]
    follower = Follow.objects.filter(following=author).earliest("id").follower
    connection, post = start_posting(testbed, author, worker="feed", **environment)
    feed = request("GET", "/feed?limit=1", headers=bearer(token(follower)))
    connection.fetch_json(feed)  # builds the timeline

    def wait() -> float:
        return _time(
            lambda: post("The first snow."),
            lambda: connection.fetch_json(feed)["tweets"],
            poll_seconds,
        )

    return wait


def prepare_searchable(testbed: Testbed) -> Comparison:
    author, reader = testbed.social_graph.readers(2)
    fill_index(testbed)
    connection, post = start_posting(testbed, author, worker="search")
    headers = bearer(token(reader))

    def wait() -> float:
        word = f"w{new_id()}"
        search = request("GET", f"/search?q={word}", headers=headers)
        return _time(
            lambda: post(f"The first snow, {word}."),
            lambda: connection.fetch_json(search)["results"],
        )

    return Comparison(
        # The slowest tweet arrives just after a refresh and waits for a whole interval.
        ours=lambda: Sample(max(wait() for _ in range(SEARCHES_PER_ROUND))),
        baseline=lambda: Sample(float(REFRESH_INTERVAL.removesuffix("ms"))),
    )


def start_posting(
    testbed: Testbed, author: User, *, worker: str, **environment: str
) -> tuple[Connection, Callable[[str], str]]:
    """Starts a web server, the relay and a worker.

    Returns a connection, and a function that posts a text and returns the tweet's id.
    """
    base_url, _ = testbed.web(testbed.grpc_environment | environment)
    testbed.relay()
    testbed.worker(worker, **environment)
    connection, access_token = testbed.connect(base_url), token(author)

    def post(content: str) -> str:
        return str(connection.fetch_json(post_request(access_token, content))["tweet"]["id"])

    return connection, post


def _time(
    post: Callable[[], str], read: Callable[[], list[Json]], poll_seconds: float = _POLL_SECONDS
) -> float:
    """Pauses randomly, then returns the ms from the POST to the first response with the tweet."""
    time.sleep(random.uniform(0.05, 0.25))
    started_at = time.perf_counter()
    tweet_id = post()
    wait_until(
        lambda: [tweet["id"] for tweet in read()] == [tweet_id],
        problem="the tweet was not shown",
        poll_seconds=poll_seconds,
    )
    return (time.perf_counter() - started_at) * 1000


ROWS = [
    Row(
        name="delivery",
        quantity="tweet → in a follower's GET /feed, idle, p50",
        unit="ms",
        criterion=Criterion.MAX_VALUE,
        gate=100,
        goal=20,
        prepare=prepare_delivery,
        rounds=5,
    ),
    Row(
        name="searchable",
        quantity="tweet → searchable, the slowest of 8",
        baseline="the index's refresh interval",
        unit="ms",
        criterion=Criterion.MAX_OVERHEAD,
        goal=30,
        prepare=prepare_searchable,
        rounds=5,
    ),
]
