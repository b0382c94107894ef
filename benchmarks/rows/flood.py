"""The time until a known peer's like counts, while the inbox gets badly signed requests.

The signatures are well-formed, so the site cannot refuse them without their keys. Most name a new
key on a loopback host that hangs, and these fill the pool. The others name the known peer's key, or
a new key on its host, which responds at once.
"""

import time
from collections import Counter
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor, wait
from operator import length_hint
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
_MAX_LAG_SECONDS = 3.0  # a site that responds more slowly has not had the full rate
_LIKE_PAUSE_SECONDS = 1.0
_POLL_SECONDS = 0.1


def prepare(testbed: Testbed) -> Comparison:
    federating.turn_on(testbed)
    federating.drop_events()
    server = testbed.enter(push_server.serving(1 + HANGING_HOST_COUNT))
    peer_url, *hanging_urls = server.urls
    author = federating.write_author("flooded")
    actor_uri = federating.write_people("dora", [peer_url])[0].uri
    [target] = write_tweets([author.id])
    forgeries = _forge_likes(actor_uri, hanging_urls, target.id)
    environment = federating.ENVIRONMENT | server.environment
    base_url, _ = testbed.web(
        testbed.grpc_environment | environment, workers=WORKERS, threads=THREADS
    )
    testbed.relay()
    for service in ("tweets", "notifications"):
        testbed.worker(service, **environment)
    connection = testbed.connect(base_url)
    statuses, pool_sizes = Counter[int](), list[int]()

    def time_like() -> float:
        [tweet] = write_tweets([author.id])
        like, started_at = _sign_like(activities.get_key(), actor_uri, tweet.id), time.monotonic()
        if (status := connection.fetch(like).status) != 202:
            raise CheckFailed(f"the known peer's like got status {status}")
        read = request("GET", f"/tweet/{tweet.id}")
        wait_until(
            lambda: connection.fetch_json(read)["tweet"]["num_likes"],
            problem="the like did not count",
            poll_seconds=_POLL_SECONDS,
        )
        return (time.monotonic() - started_at) * 1000

    def ours() -> Sample:
        time_like()  # warms the processes up
        delays, started_at = [], time.monotonic()
        schedule = [
            (started_at + number / REQUESTS_PER_SECOND, forgery)
            for number, forgery in enumerate(forgeries)
        ]
        remaining_requests = iter(schedule)
        with ThreadPoolExecutor(CLIENT_COUNT) as pool:
            clients = [
                pool.submit(_send_on_time, testbed.connect(base_url), remaining_requests)
                for _ in range(CLIENT_COUNT)
            ]
            while wait(clients, _LIKE_PAUSE_SECONDS).not_done:
                delays.append(time_like())
                pool_sizes.append(Unverified.objects.count())
        for client in clients:
            statuses.update(client.result())
        return Sample(max(delays))

    def check() -> None:
        if max(pool_sizes) != MAX_POOL_SIZE or statuses.keys() - {202, 401, 429}:
            raise CheckFailed(describe())
        if Like.objects.filter(tweet_id=target.id).exists():
            raise CheckFailed("a badly signed like counts")

    def describe() -> str:
        return f"the pool reached {max(pool_sizes)} rows, and the statuses were {dict(statuses)}"

    return Comparison(ours=ours, check=check, describe=describe)


def _forge_likes(known_uri: str, hanging_urls: Sequence[str], tweet_id: int) -> list[bytes]:
    wrong_key = rsa.generate_private_key(65537, 2048)
    count = REQUESTS_PER_SECOND * FLOOD_SECONDS
    actor_uris: list[str] = []
    while len(actor_uris) < count:
        actor_uris += [f"{url}{HANGING_PATH}{uuid4()}" for url in hanging_urls]
        for _ in range(_REQUESTS_TO_PEER):
            actor_uris += [known_uri, f"{known_uri}-{uuid4()}"]
    return [_sign_like(wrong_key, uri, tweet_id) for uri in actor_uris[:count]]


def _sign_like(key: rsa.RSAPrivateKey, actor_uri: str, tweet_id: int) -> bytes:
    like = activities.build_activity(actor_uri, "Like", tweet_uri(tweet_id))
    return activities.sign_request(like, key)


def _send_on_time(connection: Connection, schedule: Iterator[tuple[float, bytes]]) -> list[int]:
    """Sends each request at its time, and returns the statuses."""
    statuses = []
    for due_at, forgery in schedule:
        lag = time.monotonic() - due_at
        if lag > _MAX_LAG_SECONDS:
            raise CheckFailed(f"the inbox fell behind with {length_hint(schedule)} requests left")
        time.sleep(max(0, -lag))
        statuses.append(connection.fetch(forgery).status)
    return statuses


ROW = Row(
    name="flood",
    quantity="a known peer's like → its count, slowest, among 200 badly signed requests a second",
    unit="ms",
    criterion=Criterion.MAX_VALUE,
    gate=3000,
    goal=1000,
    prepare=prepare,
    rounds=1,
    warm_up=False,
)
