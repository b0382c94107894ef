"""Deliveries outlast failing hosts and killed workers."""

from datetime import timedelta

import pytest
from django.db.models import F
from django.utils import timezone

from accounts import services as accounts
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import (
    Delivery,
    Host,
    Lane,
)
from federation.services.pruning import prune_federation
from tests.support.draining import drain
from tests.support.features.federating import account_of
from tests.support.servers.loopback_sites import hang, respond
from tests.support.servers.peers import Person


@pytest.fixture(autouse=True)
def _followed(fediverse, dora, alice):
    fediverse.follow(dora, alice)
    dora.peer.received.clear()


def pause_in_seconds():
    return pytest.approx((Host.objects.get().paused_until - timezone.now()).total_seconds(), abs=7)


def let_days_pass(days):
    Host.objects.update(failing_since=F("failing_since") - timedelta(days))
    Delivery.objects.update(expires_at=F("expires_at") - timedelta(days))
    prune_federation()


@pytest.mark.parametrize("status", [408, 429, 503])
def test_a_failure_pauses_the_host_and_keeps_the_order(fediverse, peer, post, status):
    peer.routes["/inbox"] = respond(status)
    ids = [post("one"), post("two")]
    fediverse.run()
    assert (len(peer.received), pause_in_seconds()) == (1, 15)
    fediverse.end_pauses()
    fediverse.run()
    assert pause_in_seconds() == 30

    let_days_pass(7.25)
    peer.routes["/inbox"] = peer.accept
    fediverse.end_pauses()
    fediverse.run()

    assert [create["object"]["id"] for create in peer.take()] == [*map(tweet_uri, ids)]
    assert (Host.objects.get().failing_since, Lane.objects.count()) == (None, 0)


@pytest.mark.parametrize(
    ("header", "seconds"), [("600", 600), ("Fri, 01 Jan 9999 00:00:00 GMT", 6 * 3600), ("soon", 15)]
)
def test_retry_after_lengthens_the_pause(fediverse, peer, post, header, seconds):
    peer.routes["/inbox"] = respond(429, headers={"Retry-After": header})
    post()
    fediverse.run()

    assert pause_in_seconds() == seconds


@pytest.mark.parametrize(("status", "attempts"), [(401, 3), (403, 1), (307, 1)])
def test_a_refused_delivery_is_dropped(fediverse, peer, post, status, attempts):
    peer.routes["/inbox"] = respond(status, headers={"Location": "/elsewhere"})
    post()
    for _ in range(4):
        fediverse.run()
        fediverse.end_pauses()

    assert (len(peer.received), Delivery.objects.count()) == (attempts, 0)
    assert Host.objects.get().last_error == f"status {status}"


def test_a_401_is_retried_even_after_several_500s(fediverse, peer, post):
    post()
    for route in (*map(respond, (500, 500, 401, 401)), peer.accept):
        peer.routes["/inbox"] = route
        fediverse.run()
        fediverse.end_pauses()

    assert peer.take_types() == ["Create"]


def test_a_dead_host_gets_its_deletions_when_it_returns(fediverse, peer, dora, as_alice, post):
    peer.routes["/inbox"] = respond(502)
    id = post()
    fediverse.run()
    let_days_pass(9)
    post("too late")
    as_alice.delete(f"/tweet/{id}")
    fediverse.run()
    assert [row.kind for row in Delivery.objects.all()] == ["delete"]
    let_days_pass(89)

    peer.routes["/inbox"] = peer.accept
    fediverse.send(dora, "Update", dora.uri)

    assert peer.take_types() == ["Delete"]


def test_a_hanging_host_delays_no_other_and_survives_a_killed_worker(fediverse, peer, alice, post):
    emil = Person(fediverse.add_peer(), "emil")
    fediverse.follow(emil, alice)
    peer.routes["/inbox"] = hang
    post("one")
    post("two")
    drain()
    while len(emil.peer.activities) < 2 or not peer.received:
        assert fediverse.step()
    assert not Host.objects.exclude(failing_since=None).exists()  # nothing has timed out

    peer.routes["/inbox"] = peer.accept
    fediverse.restart()
    fediverse.run()
    assert peer.take() == []  # the dead worker still holds the lease
    fediverse.end_pauses()
    fediverse.run()

    assert peer.take_types() == ["Create", "Create"]


def test_an_activity_that_always_causes_a_500_does_not_block_its_lane(fediverse, peer, post):
    peer.routes["/inbox"] = lambda exchange: (
        respond(500) if b"poison" in exchange.body else peer.accept
    )(exchange)
    post("poison")
    id = post()
    for _ in range(6):
        fediverse.run()
        fediverse.end_pauses()

    assert [create["object"]["id"] for create in peer.take()] == [tweet_uri(id)]
    assert (Delivery.objects.count(), Host.objects.get().failing_since) == (0, None)


def test_a_host_that_responds_to_everything_with_500_loses_nothing(fediverse, peer, dora, alice):
    peer.routes["/inbox"] = respond(500)
    accounts.remove_follower(user_id=alice.id, target_id=account_of(dora).id)
    for _ in range(8):
        fediverse.run()
        fediverse.end_pauses()

    peer.routes["/inbox"] = peer.accept
    fediverse.run()

    assert peer.take_types() == ["Reject", "Block", "Undo"]


@pytest.mark.parametrize(
    ("headers", "types"), [({}, ["Create", "Accept"]), ({"Retry-After": "60"}, [])]
)
def test_a_request_ends_a_pause_unless_the_host_has_asked_for_it(
    fediverse, peer, alice, post, headers, types
):
    peer.routes["/inbox"] = respond(503, headers=headers)
    post()
    fediverse.run()
    peer.routes["/inbox"] = peer.accept

    fediverse.send(Person(peer, "emil"), "Follow", user_uri(alice.id))

    assert peer.take_types() == types


def test_requests_end_a_pause_once_in_five_minutes(fediverse, peer, dora, post):
    peer.routes["/inbox"] = respond(503)
    uri = tweet_uri(post())
    fediverse.run()

    for _ in range(3):
        fediverse.send(dora, "Like", uri)
    assert (len(peer.received), pause_in_seconds()) == (2, 30)

    Host.objects.update(firm_until=F("firm_until") - timedelta(minutes=5))
    fediverse.send(dora, "Like", uri)
    assert (len(peer.received), pause_in_seconds()) == (3, 60)


def test_a_403_of_a_shared_inbox_is_final_even_for_a_deletion(fediverse, peer, as_alice, post):
    id = post()
    fediverse.run()
    peer.routes["/inbox"] = respond(403)

    as_alice.delete(f"/tweet/{id}")
    fediverse.run()

    assert not Delivery.objects.exists()
