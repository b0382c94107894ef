"""The whole system on a Redis Cluster that loses a master, gets a node and loses it, under load."""

import itertools
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from functools import partial
from typing import Any

import httpx
import pytest

from common.http.revocation import KEY as REVOKED
from deploy.local.conditions import wait_until
from deploy.local.processes import Process, Processes
from deploy.local.readiness import grpc_address, wait_for_relay, wait_for_worker, web_url
from deploy.local.redis_cluster import RedisClusterServers
from feed.storage import keys
from tests.chaos.load import Person
from tests.chaos.site import WebServers
from tests.support.clients import Query
from tests.support.factories import RegistrationFactory
from tests.support.servers.redis_cluster import make_cluster, owner
from tests.support.servers.system import RUNSERVER
from upkeep.seeding.rows import PASSWORD

pytestmark = [pytest.mark.integration, pytest.mark.slow, pytest.mark.long]

READERS = 3  # at least, of the master that dies, and of the others
POSTERS = 3
NODE_TIMEOUT_SECONDS = 3.0
# From the death of a master until all readers of its slots have their feeds again.
LONGEST_OUTAGE_SECONDS = 4 * NODE_TIMEOUT_SECONDS


class Client(httpx.Client):
    """A registered user."""

    def __init__(self, web: str) -> None:
        super().__init__(base_url=web, timeout=25)
        self.identity = RegistrationFactory(password=PASSWORD)
        user = self._expect(self.post("/users/register", json=self.identity))
        self.id = int(user["user"]["id"])
        self.headers["Authorization"] = f"Bearer {user['token']}"

    def follow(self, other: Client) -> None:
        self._expect(self.post("/follow", json={"following_id": str(other.id)}))

    def tweet(self, content: str) -> int:
        return int(self._expect(self.post("/tweet", json={"content": content}))["tweet"]["id"])

    def shows(self, tweet_id: int) -> bool:
        """Whether the feed shows the tweet; False if it can't be read."""
        answer = self.get("/feed", params={"limit": 100})
        if answer.status_code != 200:
            return False
        return any(tweet["id"] == str(tweet_id) for tweet in answer.json()["tweets"])

    def _expect(self, answer: httpx.Response) -> Any:
        assert answer.status_code == 200, answer.text
        return answer.json()


@dataclass
class Watch:
    """Asks for the same again and again, in a thread."""

    ask: Callable[[], httpx.Response]
    stop: threading.Event
    answers: list[tuple[float, int]] = field(default_factory=list)  # with the times of the requests

    def __post_init__(self) -> None:
        self.thread = threading.Thread(target=self._run, daemon=True)
        self.thread.start()

    def _run(self) -> None:
        while not self.stop.wait(0.05):
            self.answers.append((time.monotonic(), self.ask().status_code))

    def statuses(self, since: float = 0.0) -> set[int]:
        return {status for at, status in self.answers if at >= since}

    def seconds_without(self, status: int) -> float:
        """From the first to the last answer with another status."""
        times = [at for at, found in self.answers if found != status]
        return times[-1] - times[0] if times else 0.0

    def has_new(self) -> bool:
        count = len(self.answers)
        wait_until(lambda: len(self.answers) > count + 1)
        return True


@pytest.fixture
def cluster() -> Iterator[RedisClusterServers]:
    with make_cluster(3, 1, node_timeout_seconds=NODE_TIMEOUT_SECONDS) as servers:
        yield servers


@pytest.fixture
def environment(cluster: RedisClusterServers, processes: Processes) -> Iterator[dict[str, str]]:
    """Of processes on the cluster: two gRPC servers, a relay and two workers run."""
    redis = {"REDIS_URL": cluster.url}
    servers = [
        processes.start("run_grpc_server", name, "--listen", "127.0.0.1:0", SERVICES=name, **redis)
        for name in ("accounts", "tweets")
    ]
    accounts, tweets = servers
    environment = {
        **redis,
        "USERS_GRPC": grpc_address(accounts, "accounts"),
        "TWEETS_GRPC": grpc_address(tweets, "tweets"),
    }
    others = [
        processes.start("run_outbox_relay", **environment),
        processes.start("run_feed_worker", SERVICES="feed", **environment),
        processes.start("run_tweets_worker", SERVICES="tweets", **environment),
    ]
    wait_for_relay(others[0])
    for worker, service in zip(others[1:], ("feed", "tweets"), strict=True):
        wait_for_worker(worker, service)
    yield environment
    processes.stop(*others, *servers)


@pytest.fixture
def web(environment: dict[str, str], processes: Processes) -> Iterator[str]:
    server: Process = processes.start(*RUNSERVER, **environment)
    yield web_url(server)
    processes.stop(server)


def test_a_cluster_fails_over_grows_and_shrinks_under_load(
    cluster: RedisClusterServers,
    environment: dict[str, str],
    web: str,
    processes: Processes,
    accounts_db: Query,
    tweets_db: Query,
) -> None:
    author = Client(web)
    dead = owner(cluster, REVOKED)  # the master that will die has the ended sessions
    lost, here = list[Client](), list[Client]()  # readers whose timelines are on it, and others
    while min(len(lost), len(here)) < READERS:
        reader = Client(web)
        is_lost = owner(cluster, keys.timeline(reader.id)) is dead
        (lost if is_lost else here).append(reader)
    readers = [*here, *lost]
    posters = [Client(web) for _ in range(POSTERS)]
    for reader in readers:
        reader.follow(author)
    for poster in posters:
        readers[0].follow(poster)
        poster.follow(author)
    first = author.tweet("The first.")
    for reader in readers:
        wait_until(lambda: reader.shows(first))  # noqa: B023 called at once
    left = Client(web)  # ends this session by a change of its password
    change = {"password": PASSWORD, "new_password": f"{PASSWORD}4"}
    assert left.post("/users/me/password", json=change).status_code == 204
    wait_until(lambda: left.get("/hello").status_code == 401)

    stop = threading.Event()
    people = [
        Person(number, client.identity["username"], WebServers([web]), stop, word="Cluster", seed=1)
        for number, client in enumerate(posters)
    ]
    for person in people:
        person.sign_in()
        person.start()
    watches = {reader.id: Watch(partial(reader.get, "/feed"), stop) for reader in readers}
    ended = Watch(lambda: left.get("/hello"), stop)

    dead.kill()
    during = author.tweet("While a master is dead.")
    wait_until(lambda: any(reader.shows(during) for reader in here))
    assert not cluster.is_healthy()  # so it was delivered without the master
    second = Client(web)
    assert second.post("/users/me/password", json=change).status_code == 204
    cluster.wait_healthy()
    wait_until(lambda: second.get("/hello").status_code == 401)
    for reader in readers:
        wait_until(lambda: reader.shows(during))  # noqa: B023
    healed = time.monotonic()
    for reader in here:
        assert watches[reader.id].statuses() == {200}
    for reader in lost:
        assert watches[reader.id].statuses() == {200, 503}
        assert watches[reader.id].seconds_without(200) < LONGEST_OUTAGE_SECONDS

    cluster.restart(dead)
    cluster.wait_healthy()
    assert cluster.replicas_of(owner(cluster, REVOKED)) == [dead]
    added = cluster.add_master()
    for source in cluster.masters():
        if source is not added:
            cluster.move_slots(source, added, 150)
    cluster.remove_node(added)
    assert all(watch.has_new() for watch in [*watches.values(), ended])
    for watch in watches.values():
        assert watch.statuses(since=healed) == {200}
    assert ended.statuses() == {401}

    last = author.tweet("The last.")
    for reader in readers:
        wait_until(lambda: reader.shows(last))  # noqa: B023
    stop.set()
    for thread in [*people, *(watch.thread for watch in [*watches.values(), ended])]:
        thread.join(30)
    assert [answer for person in people for answer in person.ledger.unexpected] == []
    assert all(person.ledger.posted for person in people)

    audit = processes.start(
        "audit", "--wait", "20", "--only", "timelines", "--only", "cache", **environment
    )
    wait_until(lambda: not audit.is_running, 120)  # it may wait for 20 s itself
    assert audit.wait() == 0, audit.describe_exit()
    ids = [author.id, *watches, *(poster.id for poster in posters)]
    wait_until(lambda: not find_wrong_counts(accounts_db, tweets_db, ids), 30)
    for client in itertools.chain([author, left, second], readers, posters):
        client.close()


def find_wrong_counts(accounts_db: Query, tweets_db: Query, user_ids: list[int]) -> list[Any]:
    """Users and tweets whose counters differ from the rows."""
    counted = accounts_db("SELECT id, num_tweets FROM accounts_user WHERE id = ANY(%s)", user_ids)
    found: dict[int, int] = dict(
        tweets_db(
            "SELECT user_id, count(*) FROM tweets_tweet"
            " WHERE user_id = ANY(%s) AND repost_of_id IS NULL GROUP BY user_id",
            user_ids,
        )
    )
    wrong: list[Any] = [(id, count) for id, count in counted if count != found.get(id, 0)]
    return wrong + tweets_db(
        "SELECT id, num_likes FROM tweets_tweet AS tweet WHERE user_id = ANY(%s) AND num_likes <>"
        " (SELECT count(*) FROM tweets_like AS one WHERE one.tweet_id = tweet.id)",
        user_ids,
    )
