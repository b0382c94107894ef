"""Federation's processes survive a peer's outage and a kill, and keep the pool bounded.

The benchmarks `federate_delay` and `flood` measure their delays.
"""

import json
import threading
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing

import httpx
import pika
import pytest
from django.apps import apps
from django.conf import settings

from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.local.processes import Process, Processes
from deploy.local.readiness import connect, web_url
from federation.handlers import WORKER
from federation.services.inbox.pool import MAX_POOL_SIZE, MAX_POOLED_PER_HOST
from messaging.broker import aside_queue, broker, dead_queue
from tests.support.factories import RegistrationFactory
from tests.support.features.people import expect
from tests.support.servers.certificates import Authority
from tests.support.servers.loopback_sites import Exchange, hang, respond
from tests.support.servers.peers import ACTIVITY_JSON, Peer, Person, rsa_key
from tests.support.servers.system import System

pytestmark = [pytest.mark.integration, pytest.mark.long]

DEADLINE_SECONDS = 180
CLIENTS = 16
FILL_POOL_SQL = """
INSERT INTO federation_unverified
    (id, lane_id, due_at, num_failures, fingerprint, key_uri, signed_text, signature)
SELECT n, n / 100, now(), 0, n, '', '', '' FROM generate_series(1, {count}) n
"""


class Site:
    """Two web processes with federation, and a client that is signed in as a user who shares."""

    def __init__(self, processes: Processes, stack: ExitStack, **environment: str) -> None:
        port = ports.find_free()
        self._url = f"https://127.0.0.1:{port}"
        self._processes, self._stack = processes, stack
        self._environment = environment | {"FEDERATION": "open", "SITE_URL": self._url}
        web = web_url(self.start("serve", f"--port={port}", "--workers=2", "--threads=4"))
        self.http = stack.enter_context(httpx.Client(base_url=web, timeout=30))
        session = expect(200, self.http.post("/users/register", json=RegistrationFactory()))
        self.http.headers["Authorization"] = f"Bearer {session['token']}"
        self._user_uri = f"{self._url}/ap/users/{session['user']['id']}"

    def start(self, *arguments: str) -> Process:
        process = self._processes.start(*arguments, **self._environment)
        self._stack.callback(self._processes.stop, process)
        return process

    def post(self, text: str) -> str:
        return expect(200, self.http.post("/tweet", json={"content": text}))["tweet"]["id"]

    def send_follow(self, person: Person) -> int:
        body = json.dumps(person.activity("Follow", self._user_uri)).encode()
        headers = person.sign(f"{self._url}/ap/inbox", body) | {"content-type": ACTIVITY_JSON}
        inbox = self.http.base_url.join("/ap/inbox")
        return httpx.post(inbox, content=body, headers=headers, timeout=30).status_code

    def send_follows_at_once(self, people: list[Person]) -> Counter[int]:
        with ThreadPoolExecutor(CLIENTS) as pool:
            return Counter(pool.map(self.send_follow, people))


@pytest.fixture
def add_peer(peer_authority: Authority) -> Iterator[Callable[[], Peer]]:
    with ExitStack() as stack:
        yield lambda: stack.enter_context(Peer(peer_authority, "127.0.0.21"))


@pytest.fixture
def site(
    system: System, processes: Processes, peer_authority: Authority, add_peer: object
) -> Iterator[Site]:
    """Depends on `add_peer`, so that the workers stop before the peers."""
    with ExitStack() as stack:
        stack.callback(forget_federation)
        broker().declare([WORKER])
        trust = {"OUTGOING_ALLOW": "127.0.0.21", "SSL_CERT_FILE": peer_authority.file}
        yield Site(processes, stack, **system.environment, **trust)


def forget_federation() -> None:
    """Lets the other tests start processes with federation off."""
    tables = [model._meta.db_table for model in apps.get_app_config("federation").get_models()]
    execute(f"TRUNCATE {', '.join(tables)}")
    with pika.BlockingConnection(pika.URLParameters(settings.RABBITMQ_URL)) as connection:
        for queue in (WORKER.queue, aside_queue(WORKER.queue), dead_queue(WORKER.queue)):
            connection.channel().queue_delete(queue)


def execute(sql: str) -> int:
    """Returns the number of rows."""
    with closing(connect("federation")) as connection, connection.cursor() as cursor:
        cursor.execute(sql)
        return cursor.rowcount


def wait_for_rows(count: int, sql: str) -> None:
    wait_until(lambda: execute(sql) == count, DEADLINE_SECONDS, poll_seconds=0.2)


def forger_at(peer: Peer) -> Person:
    person = Person(peer, "mallory")
    person.key = rsa_key("wrong")
    return person


def test_a_peer_gets_the_surviving_tweets_in_order_after_its_outage_and_two_kills(site, add_peer):
    peer, worker = add_peer(), site.start("run_notifications_worker")
    assert site.send_follow(Person(peer, "dora")) == 202
    wait_until(lambda: peer.activities, DEADLINE_SECONDS)
    assert peer.take_types() == ["Accept"]
    texts = [f"{'Regretted' if n % 10 == 5 else 'Kept'} {n}" for n in range(1000)]

    # The first kill comes while the worker queues the tweets.
    peer.routes["/inbox"] = respond(503)
    ids = {text: site.post(text) for text in texts[:500]}
    worker.kill_all()
    worker = site.start("run_notifications_worker")
    ids |= {text: site.post(text) for text in texts[500:]}
    wait_for_rows(1000, "SELECT FROM federation_delivery WHERE kind = 'create'")
    for text in texts[5::10]:
        expect(200, site.http.delete(f"/tweet/{ids.pop(text)}"))
    wait_for_rows(100, "SELECT FROM federation_delivery WHERE kind = 'delete'")

    # The second kill comes while the worker waits for a response.
    is_halfway = threading.Event()

    def accept_half(exchange: Exchange) -> None:
        if len(peer.activities) < 450:
            peer.accept(exchange)
        else:
            is_halfway.set()
            hang(exchange)

    peer.routes["/inbox"] = accept_half
    assert is_halfway.wait(DEADLINE_SECONDS)
    worker.kill_all()
    peer.routes["/inbox"] = peer.accept
    site.start("run_notifications_worker")
    wait_for_rows(0, "SELECT FROM federation_delivery")

    notes = [activity["object"] for activity in peer.activities if activity["type"] == "Create"]
    assert len(notes) == 900
    assert [note["content"] for note in notes] == [f"<p>{text}</p>" for text in ids]
    assert [request for request in peer.received if b"Regretted" in request.body] == []


def test_concurrent_requests_fill_only_their_hosts_share_of_the_pool(site, add_peer):
    statuses = site.send_follows_at_once([forger_at(add_peer())] * (MAX_POOLED_PER_HOST + 200))

    assert statuses == {202: MAX_POOLED_PER_HOST, 429: 200}
    assert execute("SELECT FROM federation_unverified") == MAX_POOLED_PER_HOST
    assert site.send_follow(Person(add_peer(), "dora")) == 202


def test_concurrent_requests_of_many_hosts_do_not_overfill_the_pool(site, add_peer):
    execute(FILL_POOL_SQL.format(count=MAX_POOL_SIZE - 100))
    forgers = [forger_at(add_peer()) for _ in range(10)]

    statuses = site.send_follows_at_once(forgers * 30)

    assert statuses == {202: 100, 429: 200}
    assert execute("SELECT FROM federation_unverified") == MAX_POOL_SIZE
