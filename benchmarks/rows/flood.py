"""The time until a known peer's like counts, while the inbox gets badly signed requests.

The signatures are well-formed, so the site cannot refuse them without their keys. Most name a new
key on a loopback host that hangs, and these fill the pool. The others name the known peer's key, or
a new key on its host, which responds at once.

In `flood.large`, each body has 1 MiB and stores as much as an activity can. Two cores cannot read
200 of them a second, so its clients may fall behind. They then send without a pause.
"""

import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor, wait
from operator import length_hint
from typing import NamedTuple
from uuid import uuid4

import orjson
from cryptography.hazmat.primitives.asymmetric import rsa
from django.conf import settings

from benchmarks import activities, federating, push_server
from benchmarks.datasets import write_tweets
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import Connection, request
from benchmarks.push_server import HANGING_PATH
from benchmarks.rows.post import CLIENT_COUNT, THREADS, WORKERS
from benchmarks.samples import CheckFailed, Sample, wait_until
from benchmarks.testbed import Testbed
from common.database.transactions import execute
from common.fediverse.ids import tweet_uri
from federation.models import Unverified
from federation.services.inbox.pool import MAX_POOL_SIZE
from tweets.models import Like

REQUESTS_PER_SECOND = 200
FLOOD_SECONDS = 60
HANGING_HOST_COUNT = 120  # their shares of the pool add up to more than its size
MAX_POOL_BYTES = 256_000_000
_REQUESTS_TO_PEER = 5  # of each of the two kinds, for one request to each hanging host
_MAX_LAG_SECONDS = 3.0  # a site that responds more slowly has not had the full rate
_LIKE_PAUSE_SECONDS = 1.0
_POLL_SECONDS = 0.1
# The bytes are those that PostgreSQL stores, and not those that the site has counted.
_POOL_SQL = """
SELECT count(*), COALESCE(sum(num_places), 0), COALESCE(sum(pg_column_size(activity)), 0)
FROM federation_unverified
"""

# The time of a request, and its parts. Large requests share their body, or they would take 12 GB.
_Schedule = Iterator[tuple[float, Sequence[bytes]]]


class _Site(NamedTuple):
    base_url: str
    author_id: int
    actor_uri: str  # the known peer
    hanging_urls: Sequence[str]


class _Flood:
    """Sends the forgeries, and meanwhile times the known peer's likes and measures the pool."""

    def __init__(
        self,
        testbed: Testbed,
        forgeries: Sequence[Sequence[bytes]],
        send: Callable[[Connection, _Schedule], list[int]],
    ) -> None:
        self._testbed, self._site = testbed, testbed.share(_start_site)
        self._forgeries, self._send = forgeries, send
        self._connection = testbed.connect(self._site.base_url)
        self._statuses = Counter[int]()
        self.max_rows = self.max_places = self.max_bytes = 0

    def run(self) -> Sample:
        Unverified.objects.all().delete()  # an earlier flood has filled the pool
        self._time_like()  # warms the processes up
        delays, started_at = [], time.monotonic()
        schedule = [
            (started_at + number / REQUESTS_PER_SECOND, forgery)
            for number, forgery in enumerate(self._forgeries)
        ]
        remaining_requests = iter(schedule)
        with ThreadPoolExecutor(CLIENT_COUNT) as pool:
            clients = [
                pool.submit(
                    self._send, self._testbed.connect(self._site.base_url), remaining_requests
                )
                for _ in range(CLIENT_COUNT)
            ]
            while wait(clients, _LIKE_PAUSE_SECONDS).not_done:
                delays.append(self._time_like())
                self._measure_pool()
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

    def _measure_pool(self) -> None:
        [(num_rows, num_places, num_bytes)] = execute("federation", _POOL_SQL, [])
        self.max_rows = max(self.max_rows, num_rows)
        self.max_places = max(self.max_places, num_places)
        self.max_bytes = max(self.max_bytes, num_bytes)

    def require(self, condition: bool) -> None:
        if not condition or self._statuses.keys() - {202, 401, 429}:
            raise CheckFailed(self.describe())

    def describe(self) -> str:
        return (
            f"the pool reached {self.max_rows} rows with {self.max_bytes / 1e6:.0f} MB, "
            f"and the statuses were {dict(self._statuses)}"
        )


def prepare(testbed: Testbed) -> Comparison:
    site, wrong_key = testbed.share(_start_site), rsa.generate_private_key(65537, 2048)
    [target] = write_tweets([site.author_id])
    forgeries = [[_sign_like(wrong_key, uri, target.id)] for uri in _list_signers(site)]
    flood = _Flood(testbed, forgeries, _send_on_time)

    def check() -> None:
        flood.require(flood.max_rows == MAX_POOL_SIZE)
        if Like.objects.filter(tweet_id=target.id).exists():
            raise CheckFailed("a badly signed like counts")

    return Comparison(ours=flood.run, check=check, describe=flood.describe)


def prepare_large(testbed: Testbed) -> Comparison:
    flood = _Flood(testbed, _forge_large(testbed.share(_start_site)), _send_until_the_end)

    def check() -> None:
        flood.require(flood.max_places >= MAX_POOL_SIZE and flood.max_bytes <= MAX_POOL_BYTES)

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


def _forge_large(site: _Site) -> list[tuple[bytes, bytes]]:
    """Signs once, because the requests differ only in their key's id, which is not signed."""
    note = activities.build_largest_note(site.actor_uri)
    activity = activities.build_activity(site.actor_uri, "Create", note)
    body = orjson.dumps(activity).ljust(settings.MAX_ACTIVITY_BYTES)
    head = activities.sign_head(body, site.actor_uri, rsa.generate_private_key(65537, 2048))
    return [
        (head.replace(site.actor_uri.encode(), uri.encode()), body) for uri in _list_signers(site)
    ]


def _send_on_time(connection: Connection, schedule: _Schedule) -> list[int]:
    """Sends each request at its time, and returns the statuses."""
    statuses = []
    for due_at, parts in schedule:
        if time.monotonic() - due_at > _MAX_LAG_SECONDS:
            raise CheckFailed(f"the inbox fell behind with {length_hint(schedule)} requests left")
        statuses.append(_send_at(due_at, connection, parts))
    return statuses


def _send_until_the_end(connection: Connection, schedule: _Schedule) -> list[int]:
    """Leaves out the requests that are not sent when the flood's time is over."""
    statuses, end = [], time.monotonic() + FLOOD_SECONDS
    for due_at, parts in schedule:
        if time.monotonic() > end:
            break
        statuses.append(_send_at(due_at, connection, parts))
    return statuses


def _send_at(due_at: float, connection: Connection, parts: Sequence[bytes]) -> int:
    time.sleep(max(0, due_at - time.monotonic()))
    return connection.fetch(b"".join(parts)).status


ROWS = [
    Row(
        name="flood",
        quantity=(
            "a known peer's like → its count, slowest, among 200 badly signed requests a second"
        ),
        unit="ms",
        criterion=Criterion.MAX_VALUE,
        gate=3000,
        goal=1000,
        prepare=prepare,
        rounds=1,
        warm_up=False,
    ),
    Row(
        name="flood.large",
        quantity="the same among up to 200 such requests a second with bodies of 1 MiB",
        unit="ms",
        criterion=Criterion.MAX_VALUE,
        gate=3000,
        goal=1000,
        prepare=prepare_large,
        rounds=1,
        warm_up=False,
    ),
]
