"""Turns federation on in the test's own process, and runs its workers step by step."""

import json
import runpy
from collections.abc import Callable, Iterator
from datetime import timedelta
from functools import cache
from ipaddress import ip_network
from types import ModuleType
from typing import Any

import pika
import pytest
from django.conf import settings
from django.contrib import admin
from django.db.models import F
from django.test import Client
from django.utils import timezone
from pytest_django import Settings

from accounts import services as accounts
from accounts.models import User
from common.fediverse.ids import user_uri
from common.outgoing import client
from federation.handlers import WORKER
from federation.models import (
    Delivery,
    DomainRule,
    Download,
    FailingInbox,
    Fill,
    Hold,
    Host,
    ImportLookup,
    Incoming,
    Job,
    KeyFetch,
    Lane,
    Lookup,
    Refresh,
    Unverified,
    Wait,
)
from federation.services import lanes, rules
from federation.services.delivery import spacing
from federation.services.delivery.sender import Sender
from federation.services.inbox import receiving, verifying
from federation.services.remote import downloading, filling, import_lookups, looking_up, refreshing
from federation.services.runner import Runner
from messaging.broker import aside_queue, broker, dead_queue
from messaging.worker import workers
from tests.support.draining import drain
from tests.support.servers.certificates import Authority
from tests.support.servers.peers import ACTIVITY_JSON, Peer, Person
from tweets.models import Tweet

HOST = "our.example"
SITE_URL = f"https://{HOST}"
# The stored times that make the site wait. `Network.pass_time` moves them.
_WAITING_COLUMNS = {
    **dict.fromkeys((Incoming, Unverified, Refresh, Download, ImportLookup, Fill), ("due_at",)),
    Lane: ("due_at", "leased_until"),
    Host: ("paused_until", "firm_until"),
    FailingInbox: ("paused_until",),
    Delivery: ("waits_until",),
    Hold: ("until",),
    KeyFetch: ("expires_at",),
}


class Network:
    """The site and its peers. The site's client can connect only to those peers."""

    def __init__(self, authority: Authority) -> None:
        self._authority = authority
        self.peers: list[Peer] = []
        # The peers' clock. It stands still until a test lets time pass.
        self.elapsed = timedelta()
        # The peers' functions that finish their own work.
        self.when_idle: list[Callable[[], None]] = []
        self.client = client.Client(
            may_connect=lambda *address: any(peer.is_at(*address) for peer in self.peers)
        )
        self.restart()

    def restart(self) -> None:
        """Replaces the workers, which forget their leases and requests as after a crash."""
        modules = (verifying, receiving, looking_up, refreshing, downloading, import_lookups)
        self.runners = [Runner(module.WORK, self.client) for module in modules]
        self.downloader = self.runners[modules.index(downloading)]
        self.filler = Runner(filling.WORK, self.client)  # only `fill` runs it
        self.sender = Sender(self.client)

    def add_peer(self) -> Peer:
        self.peers.append(Peer(self._authority, f"127.0.0.{21 + len(self.peers)}").__enter__())
        return self.peers[-1]

    def step(self) -> bool:
        return sum(worker.step() for worker in (*self.runners, self.sender)) > 0

    def run(self) -> None:
        """Runs all workers until nothing is due, and lets the gaps between activities pass."""
        self.run_now()
        spaced_rows = Delivery.objects.filter(waits_for=Wait.SPACING)
        while spaced_rows.filter(waits_until__gt=timezone.now()).exists():
            self.pass_time(seconds=spacing.GAP.total_seconds())
            self.run_now()

    def run_now(self) -> None:
        """Runs all workers until nothing is due, while the clock stands still."""
        drain()
        while self.step():
            while self.step():
                pass
            drain()
        for finish in self.when_idle:
            finish()

    def fill(self) -> None:
        """Runs the waiting fills, and then all other workers."""
        while self.filler.step():
            pass
        self.run()

    def pass_time(self, **duration: float) -> None:
        """Moves the clock of the peers and of the site's waiting work. It takes `minutes=4`."""
        self.elapsed += (passed := timedelta(**duration))
        for model, columns in _WAITING_COLUMNS.items():
            model.objects.update(**{column: F(column) - passed for column in columns})

    def end_pauses(self) -> None:
        """Makes all waiting work due, as if its time had passed."""
        self.elapsed += timedelta(hours=1)
        Hold.objects.update(until=F("until") - timedelta(hours=1))
        for model in (Lane, Incoming, Unverified, Refresh, Download, ImportLookup, Fill):
            model.objects.update(due_at=timezone.now())
        Lane.objects.update(leased_until=None)
        Host.objects.update(paused_until=None, firm_until=None)
        FailingInbox.objects.exclude(paused_until=None).update(paused_until=timezone.now())
        Delivery.objects.exclude(waits_until=None).update(waits_until=timezone.now())
        KeyFetch.objects.update(expires_at=timezone.now())

    def post(self, person: Person, activity: Any, changes: Any = None) -> Any:
        """Signs and posts the activity, without running the workers."""
        body = activity if isinstance(activity, bytes) else json.dumps(activity).encode()
        headers = person.sign(f"{SITE_URL}/ap/inbox", body, changes) | {"host": HOST}
        return Client().post("/ap/inbox", body, ACTIVITY_JSON, headers=headers)

    def send(self, person: Person, type: str, object: Any, **properties: Any) -> dict[str, Any]:
        activity = person.activity(type, object, **properties)
        response = self.post(person, activity)
        assert response.status_code == 202, response.content
        self.run()
        return activity

    def follow(self, person: Person, user: User) -> dict[str, Any]:
        follow = self.send(person, "Follow", user_uri(user.id))
        assert person.peer.take_types() == ["Accept"]
        return follow

    def follow_remote(self, user: User, person: Person) -> dict[str, Any]:
        """Makes the user follow the person, whose server accepts. Returns the `Follow`."""
        accounts.follow(follower_id=user.id, following_id=self.look_up(person.uri).result_id)
        self.run()
        [follow] = [activity for activity in person.peer.take() if activity["type"] == "Follow"]
        self.send(person, "Accept", follow)
        return follow

    def look_up(self, query: str) -> Lookup | None:
        """Forgets the fill that the look-up has queued."""
        row = Lookup(user_id=1, query=query)
        lanes.add(row, lanes.lane_of(Job.LOOK_UP, "any"))
        self.run()
        Fill.objects.all().delete()
        Lane.objects.filter(job=Job.FILL).delete()
        return Lookup.objects.filter(id=row.id).first()

    def publish(self, person: Person, *content: str, **properties: Any) -> dict[str, Any]:
        """Delivers a new post of the person, and returns it."""
        return self.send(person, "Create", person.note(*content, **properties))["object"]

    def get(self, uri: str, person: Person | None = None) -> Any:
        return Client().get(uri.removeprefix(SITE_URL), headers=person.sign(uri) if person else {})

    def set_rule(self, peer: Peer, severity: str = "suspend", **flags: bool) -> None:
        DomainRule.objects.filter(domain=peer.domain).delete()
        rules.save_rule(DomainRule(domain=peer.domain, severity=severity, **flags), moderator="mod")
        self.run()

    def lift_rules(self) -> None:
        rules.lift_rules(DomainRule.objects.all(), moderator="mod")
        self.run()


def share(user: User) -> User:
    return accounts.update_profile(user_id=user.id, federates=True)


def account_of(person: Person) -> User:
    return User.objects.get(handle=person.handle)


def tweet_of(note: dict[str, Any]) -> Tweet:
    return Tweet.objects.get(uri=note["id"])


@cache
def _load_routes() -> tuple[ModuleType, dict[Any, Any]]:
    """Loads the routes a second time. Returns them, and the admin's pages that they add."""
    module = ModuleType("federating_urls")
    vars(module).update(runpy.run_path(str(settings.BASE_DIR / "twitter_project/urls.py")))
    registry = admin.site._registry
    models = [model for model in registry if model._meta.app_label == "federation"]
    return module, {model: registry.pop(model) for model in models}


@pytest.fixture(scope="module")
def _federation_queue() -> Iterator[None]:
    """Deletes the queue afterwards, or it would collect the events of all other tests."""
    broker().declare([WORKER])
    yield
    if settings.RABBITMQ_URL:
        with pika.BlockingConnection(pika.URLParameters(settings.RABBITMQ_URL)) as connection:
            for queue in (WORKER.queue, aside_queue(WORKER.queue), dead_queue(WORKER.queue)):
                connection.channel().queue_delete(queue)
        broker().close()


@pytest.fixture(scope="session")
def peer_authority(tmp_path_factory: pytest.TempPathFactory) -> Authority:
    return Authority(tmp_path_factory.mktemp("peers"))


@pytest.fixture
def fediverse(
    settings: Settings,
    monkeypatch: pytest.MonkeyPatch,
    peer_authority: Authority,
    empty_queues: None,
    _federation_queue: None,
) -> Iterator[Network]:
    """A site with `FEDERATION=open`."""
    __import__(settings.ROOT_URLCONF)  # the usual routes must not be loaded with these settings
    settings.FEDERATION, settings.FEDERATES, settings.SITE_URL = "open", True, SITE_URL
    settings.ALLOWED_HOSTS = [*settings.ALLOWED_HOSTS, HOST]
    settings.OUTGOING_ALLOW = [ip_network("127.0.0.16/28")]
    settings.WORKERS = settings.WORKERS | {"federation": "federation.handlers.WORKER"}
    settings.ROOT_URLCONF, admin_pages = _load_routes()
    for model, page in admin_pages.items():
        monkeypatch.setitem(admin.site._registry, model, page)
    monkeypatch.setenv("SSL_CERT_FILE", peer_authority.file)
    monkeypatch.setattr("federation.services.inbox.pool._full_until", 0.0)
    workers.cache_clear()
    for queue in (WORKER.queue, dead_queue(WORKER.queue)):
        if broker().depth(queue):
            broker().purge(queue)
    network = Network(peer_authority)
    yield network
    network.client.close()
    for peer in network.peers:
        peer.__exit__()
    workers.cache_clear()
    assert broker().depth(dead_queue(WORKER.queue)) == 0


@pytest.fixture
def peer(fediverse: Network) -> Peer:
    return fediverse.add_peer()


@pytest.fixture
def dora(peer: Peer) -> Person:
    """A person on another server."""
    return Person(peer, "dora", name="Dora")
