"""The time until a known peer's like counts, while the inbox gets badly signed requests.

The signatures are well-formed, so the site cannot refuse them without their keys. Most name a new
key on a loopback host that hangs, and these fill the pool. The others name the known peer's key, or
a new key on its host, which responds at once.
"""

import time
from collections import Counter
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor, wait
from typing import NamedTuple
from uuid import uuid4

from cryptography.hazmat.primitives.asymmetric import rsa

from benchmarks import activities, federating, push_server
from benchmarks.datasets import write_tweets
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import Connection, request
from benchmarks.push_server import HANGING_PATH
from benchmarks.rows.post import CLIENT_COUNT, THREADS, WORKERS
from benchmarks.samples import CheckFailed, Sample, wait_until
from benchmarks.testbed import Testbed
from common.fediverse.ids import tweet_uri
from federation.models import Unverified
from federation.services.inbox.pool import MAX_POOL_SIZE
from tweets.models import Like

REQUESTS_PER_SECOND = 200
FLOOD_SECONDS = 60
HANGING_HOST_COUNT = 120  # their shares of the pool add up to more than its size
_REQUESTS_TO_PEER = 5  # of each of the two kinds, for one request to each hanging host
_LIKE_PAUSE_SECONDS = 1.0
_POLL_SECONDS = 0.1

_Schedule = Iterator[tuple[float, bytes]]  # each request with its time


class _Site(NamedTuple):
    base_url: str
    author_id: int
    actor_uri: str  # the known peer
    hanging_urls: Sequence[str]


class _Flood:
    """Sends the forgeries, and meanwhile times the known peer's likes and measures the pool."""

    def __init__(self, testbed: Testbed, site: _Site, forgeries: Sequence[bytes]) -> None:
        self._testbed, self._site, self._forgeries = testbed, site, forgeries
        self._connection = testbed.connect(self._site.base_url)
        self._statuses = Counter[int]()
        self._max_rows, self._rate = 0, 0.0

    def run(self) -> Sample:
        self._time_like()  # warms the processes up
        delays, started_at = [], time.monotonic()
        schedule = [
            (started_at + number / REQUESTS_PER_SECOND, forgery)
            for number, forgery in enumerate(self._forgeries)
        ]
        remaining_requests = iter(schedule)
        with ThreadPoolExecutor(CLIENT_COUNT) as pool:
            clients = [
                pool.submit(_send, self._testbed.connect(self._site.base_url), remaining_requests)
                for _ in range(CLIENT_COUNT)
            ]
            while wait(clients, _LIKE_PAUSE_SECONDS).not_done:
                delays.append(self._time_like())
                self._max_rows = max(self._max_rows, Unverified.objects.count())
        self._rate = len(schedule) / (time.monotonic() - started_at)
        for client in clients:
            self._statuses.update(client.result())
        return Sample(max(delays))

    def _time_like(self) -> float:
        [tweet] = write_tweets([self._site.author_id])
        like = _sign_like(activities.get_key(), self._site.actor_uri, tweet.id)
        started_at = time.monotonic()
        if (status := self._connection.fetch(like).status) != 202:
            raise CheckFailed(f"the known peer's like got status {status}")
        read = request("GET", f"/tweet/{tweet.id}")
        wait_until(
            lambda: self._connection.fetch_json(read)["tweet"]["num_likes"],
            problem="the like did not count",
            poll_seconds=_POLL_SECONDS,
        )
        return (time.monotonic() - started_at) * 1000

    def check(self) -> None:
        if self._max_rows != MAX_POOL_SIZE or self._statuses.keys() - {202, 401, 429}:
            raise CheckFailed(self.describe())

    def describe(self) -> str:
        return (
            f"the site took {self._rate:.0f} requests a second, "
            f"the pool reached {self._max_rows} rows, and the statuses were {dict(self._statuses)}"
        )


def prepare(testbed: Testbed) -> Comparison:
    site, wrong_key = _start_site(testbed), rsa.generate_private_key(65537, 2048)
    [target] = write_tweets([site.author_id])
    forgeries = [_sign_like(wrong_key, uri, target.id) for uri in _list_signers(site)]
    flood = _Flood(testbed, site, forgeries)

    def check() -> None:
        flood.check()
        if Like.objects.filter(tweet_id=target.id).exists():
            raise CheckFailed("a badly signed like counts")

    return Comparison(ours=flood.run, check=check, describe=flood.describe)


def _start_site(testbed: Testbed) -> _Site:
    federating.turn_on(testbed)
    federating.drop_events()
    server = testbed.enter(push_server.serving(1 + HANGING_HOST_COUNT))
    peer_url, *hanging_urls = server.urls
    author = federating.write_author("flooded")
    actor_uri = federating.write_people("dora", [peer_url])[0].uri
    environment = federating.ENVIRONMENT | server.environment
    base_url, _ = testbed.web(
        testbed.grpc_environment | environment, workers=WORKERS, threads=THREADS
    )
    testbed.relay()
    for service in ("tweets", "notifications"):
        testbed.worker(service, **environment)
    return _Site(base_url, author.id, actor_uri, hanging_urls)


def _list_signers(site: _Site) -> list[str]:
    """Returns the actor whose key each forgery names."""
    count = REQUESTS_PER_SECOND * FLOOD_SECONDS
    actor_uris: list[str] = []
    while len(actor_uris) < count:
        actor_uris += [f"{url}{HANGING_PATH}{uuid4()}" for url in site.hanging_urls]
        for _ in range(_REQUESTS_TO_PEER):
            actor_uris += [site.actor_uri, f"{site.actor_uri}-{uuid4()}"]
    return actor_uris[:count]


def _sign_like(key: rsa.RSAPrivateKey, actor_uri: str, tweet_id: int) -> bytes:
    like = activities.build_activity(actor_uri, "Like", tweet_uri(tweet_id))
    return activities.sign_request(like, key)


def _send(connection: Connection, schedule: _Schedule) -> list[int]:
    """Sends each request at its time, or at once if it is late. Returns the statuses."""
    statuses = []
    for due_at, forgery in schedule:
        time.sleep(max(0, due_at - time.monotonic()))
        statuses.append(connection.fetch(forgery).status)
    return statuses


ROW = Row(
    name="flood",
    quantity="a known peer's like → its count, slowest, among 200 badly signed requests a second",
    unit="ms",
    criterion=Criterion.MAX_VALUE,
    goal=1000,
    prepare=prepare,
    rounds=1,
    warm_up=False,
)
