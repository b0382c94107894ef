import statistics
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from itertools import chain

from benchmarks.datasets import token, write_tweets
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import Connection, bearer, request
from benchmarks.rows.post import THREADS, WORKERS
from benchmarks.samples import CheckFailed, Sample
from benchmarks.testbed import Testbed
from tweets import selectors
from tweets.models import Like, Tweet

LIKES_PER_ROUND = 600  # each by a different user
LIKES_PER_SECOND = 200
_CLIENTS = 16


def prepare(testbed: Testbed) -> Comparison:
    author, *users = testbed.social_graph.readers(LIKES_PER_ROUND + 1)
    headers = [bearer(token(user)) for user in users]
    base_url, process = testbed.web(workers=WORKERS, threads=THREADS)

    def ours() -> Sample:
        [tweet] = write_tweets([author.id])
        path = f"/tweet/{tweet.id}/like"
        latencies = _measure_latencies(
            base_url, [request("POST", path, headers=header) for header in headers]
        )
        _check(tweet)
        return Sample(statistics.quantiles(latencies, n=100)[-1] * 1000)

    return Comparison(ours=ours, pid=process.pid)


def _measure_latencies(base_url: str, likes: Sequence[bytes]) -> list[float]:
    """Sends the likes at a fixed rate, and returns their latencies in seconds.

    A latency is measured from the like's scheduled time, even if the request starts late.
    """
    started_at = time.perf_counter() + 0.1

    def send(first: int) -> list[float]:
        connection = Connection(base_url)
        latencies = []
        for number in range(first, len(likes), _CLIENTS):
            due = started_at + number / LIKES_PER_SECOND
            time.sleep(max(0.0, due - time.perf_counter()))
            connection.fetch_json(likes[number])
            latencies.append(time.perf_counter() - due)
        connection.close()
        return latencies

    with ThreadPoolExecutor(_CLIENTS) as pool:
        return list(chain.from_iterable(pool.map(send, range(_CLIENTS))))


def _check(tweet: Tweet) -> None:
    """Compares the tweet's like counter with its `Like` rows, as `reconcile_counters` does."""
    tweet.refresh_from_db()
    rows = Like.objects.filter(tweet=tweet).count()
    if selectors.counter_drift([tweet]) or rows != LIKES_PER_ROUND:
        raise CheckFailed(f"{LIKES_PER_ROUND} likes left {rows} rows and count {tweet.num_likes}")


ROW = Row(
    name="likes",
    quantity="latency of a like while one tweet gets 200 a second, p99",
    unit="ms",
    criterion=Criterion.MAX_VALUE,
    goal=50,
    prepare=prepare,
    rounds=5,
)
