"""The rules and limits for the requests of other servers."""

from datetime import timedelta
from email.utils import formatdate

import pytest
from django.db.models import F
from django.utils import timezone

from accounts.models import Follow
from common.fediverse.ids import tweet_uri, user_uri
from deploy.local.conditions import wait_until
from federation.models import (
    Actor,
    Incoming,
    ReceivedActivity,
    Unverified,
)
from federation.services import fetching
from federation.services.inbox import admitting, pool, undoable
from federation.services.pruning import prune_federation
from federation.services.remote import actors
from notifications.models import Notification
from tests.support.channels import outage_of
from tests.support.features.federating import account_of
from tests.support.servers.loopback_sites import hang, respond
from tests.support.servers.peers import Peer, Person, pem_of, rsa_key, serve_json, verify
from tweets.models import Like, Tweet


@pytest.fixture
def follow(fediverse, alice):
    """Posts a `Follow` of alice, and returns the status. The workers do not run."""
    return lambda person, **properties: (
        fediverse.post(
            person, person.activity("Follow", user_uri(alice.id), **properties)
        ).status_code
    )


@pytest.mark.core
@pytest.mark.parametrize(
    ("type", "counter", "kind"),
    [("Like", "num_likes", "like"), ("Announce", "num_reposts", "repost")],
)
def test_a_reaction_counts_once_notifies_and_can_be_undone(
    fediverse, peer, dora, post, type, counter, kind
):
    id = post()
    earlier_activity = fediverse.send(dora, type, tweet_uri(id))
    activity = fediverse.send(dora, type, tweet_uri(id))
    assert (getattr(Tweet.objects.get(id=id), counter), Notification.objects.get().kind) == (
        1,
        kind,
    )

    fediverse.send(dora, "Undo", earlier_activity["id"])
    assert getattr(Tweet.objects.get(id=id), counter) == 1
    fediverse.send(dora, "Undo", activity["id"])

    assert (
        getattr(Tweet.objects.get(id=id), counter),
        Notification.objects.count(),
        peer.take(),
    ) == (0, 0, [])


@pytest.mark.parametrize(
    ("body", "status"),
    [
        (b"[]", 400),
        (b"{", 400),
        (b"[" * 9000, 400),
        (b" " * 1_048_574 + b"{}", 202),
        (b" " * 1_048_575 + b"{}", 413),
    ],
    ids=["list", "cut", "deep", "largest", "too large"],
)
def test_a_body_must_be_an_object_of_1_mib(fediverse, dora, body, status):
    assert fediverse.post(dora, body).status_code == status


@pytest.mark.core
def test_a_repeated_request_is_stored_once_and_the_route_fetches_nothing(
    fediverse, peer, dora, alice
):
    activity, date = dora.activity("Follow", user_uri(alice.id)), {"date": formatdate(usegmt=True)}

    assert [fediverse.post(dora, activity, date).status_code for _ in range(2)] == [202, 202]
    assert (Unverified.objects.count(), peer.num_connections) == (1, 0)


def test_the_pool_is_bounded_and_known_keys_bypass_it(
    fediverse, peer, dora, alice, follow, monkeypatch
):
    fediverse.follow(dora, alice)
    monkeypatch.setattr(pool, "MAX_POOLED_PER_HOST", 2)
    monkeypatch.setattr(pool, "MAX_POOL_SIZE", 3)
    monkeypatch.setattr(admitting, "MAX_INCOMING_PER_HOST", 1)
    emil, fay = Person(peer, "emil"), Person(fediverse.add_peer(), "fay")

    assert [follow(emil) for _ in range(3)] == [202, 202, 429]
    assert [follow(fay) for _ in range(2)] == [202, 429]
    assert [follow(dora) for _ in range(2)] == [202, 429]


def test_a_full_pool_accepts_requests_again_once_it_has_room(
    fediverse, dora, emil, follow, monkeypatch
):
    monkeypatch.setattr(pool, "MAX_POOL_SIZE", 1)
    assert [follow(dora), follow(emil)] == [202, 429]

    fediverse.run()

    wait_until(lambda: follow(emil) == 202)


def test_a_key_is_fetched_once_an_hour(fediverse, peer, dora, follow, results):
    dora.key = rsa_key("new")
    assert [follow(dora), follow(dora)] == [202, 202]
    fediverse.run()
    assert (follow(dora), len(peer.received), results()) == (401, 1, {"bad_signature": 2})

    dora.document["publicKey"]["publicKeyPem"] = pem_of(dora.key)
    fediverse.end_pauses()
    follow(dora)
    fediverse.run()

    assert Follow.objects.count() == 1
    dora.key = rsa_key()
    assert follow(dora) == 401


@pytest.mark.parametrize("status", [401, 500, 503])
def test_a_request_waits_while_its_key_is_unavailable(fediverse, peer, dora, follow, status):
    peer.routes[dora.path] = respond(status)
    follow(dora)
    fediverse.run()
    assert follow(dora) == 503

    peer.routes[dora.path] = serve_json(dora.document)
    fediverse.end_pauses()
    fediverse.run()

    assert Follow.objects.count() == 1


@pytest.mark.parametrize(
    ("status", "num_waiting", "next_status"), [(401, 2, 202), (500, 2, 202), (503, 4, 429)]
)
def test_unavailable_keys_fill_the_places_of_a_host_only_while_it_is_down(
    fediverse, peer, dora, follow, monkeypatch, status, num_waiting, next_status
):
    monkeypatch.setattr(pool, "MAX_POOLED_PER_HOST", 4)
    for number in range(4):
        forger = Person(peer, f"forger{number}")
        peer.routes[forger.path] = respond(status)
        follow(forger)

    fediverse.run()

    assert (Unverified.objects.count(), follow(dora)) == (num_waiting, next_status)


def test_a_delete_by_an_unknown_actor_causes_no_request(fediverse, peer, dora, results):
    fediverse.send(dora, "Delete", dora.uri)

    assert (peer.num_connections, results()) == (0, {"unknown_actor": 1})


@pytest.mark.core
def test_nobody_acts_for_another_person(fediverse, peer, dora, alice, post, results):
    emil = Person(peer, "emil")
    follow = fediverse.follow(dora, alice)

    fediverse.send(emil, "Like", tweet_uri(post()), actor=dora.uri)
    fediverse.send(emil, "Undo", follow)
    fediverse.send(emil, "Undo", follow["id"])
    fediverse.send(emil, "Delete", dora.uri)
    fediverse.send(emil, "Delete", dora.uri, actor=dora.uri)
    fediverse.send(emil, "Like", tweet_uri(post()), actor=user_uri(alice.id))

    assert (Follow.objects.get().follower, Like.objects.count()) == (account_of(dora), 0)
    assert results() == {
        "applied": 3,
        "wrong_signer": 2,
        "wrong_origin": 1,
        "bad_actor": 1,
    }


@pytest.mark.parametrize(
    ("status", "remains"), [(404, False), (410, False), (403, True), (500, True)]
)
def test_a_forwarded_delete_is_checked_at_the_origin(fediverse, peer, dora, alice, status, remains):
    fediverse.follow(dora, alice)
    fediverse.look_up(Person(peer, "nora").uri)  # her actor shows that the host is up
    peer.routes[dora.path] = respond(status)

    fediverse.post(Person(fediverse.add_peer(), "emil"), dora.activity("Delete", dora.uri))
    fediverse.run()

    assert Follow.objects.exists() is remains


@pytest.mark.parametrize(
    ("is_same_host", "reason"), [(True, "bad_signature"), (False, "wrong_origin")]
)
def test_a_copy_of_an_actor_cannot_add_a_key(
    fediverse, peer, dora, follow, results, is_same_host, reason
):
    host = peer if is_same_host else fediverse.add_peer()
    dora.key, dora.key_uri = rsa_key("new"), f"{host.url}/upload#key"
    key = {"id": dora.key_uri, "owner": dora.uri, "publicKeyPem": pem_of(dora.key)}
    host.routes["/upload"] = serve_json(dora.document | {"publicKey": key})

    follow(dora)
    fediverse.run()

    assert results() == {reason: 1}


@pytest.mark.parametrize(
    "reason",
    ["wrong_media_type", "too_large", "malformed", "too_many_redirects", "bad_url", "bad_actor"],
)
def test_a_bad_actor_document_is_dropped_with_its_reason(
    fediverse, peer, dora, follow, results, reason
):
    peer.routes[dora.path] = {
        "wrong_media_type": serve_json(dora.document, "application/json"),
        "too_large": serve_json(dora.document | {"summary": "a" * 1_048_576}),
        "malformed": serve_json([]),
        "too_many_redirects": respond(302, headers={"Location": dora.uri}),
        "bad_url": respond(302, headers={"Location": dora.uri.replace("https", "http")}),
        "bad_actor": serve_json(
            dora.document | {"endpoints": {}, "inbox": "http://plain.example/inbox"}
        ),
    }[reason]

    follow(dora)
    fediverse.run()

    assert (results(), Actor.objects.count()) == ({reason: 1}, 0)
    assert len(peer.received) == (4 if reason == "too_many_redirects" else 1)


@pytest.mark.parametrize("ip", ["127.0.0.1", "127.0.0.30"], ids=["by its URL", "at connecting"])
def test_a_redirect_to_a_forbidden_address_is_refused(
    fediverse, peer, dora, follow, results, peer_authority, ip
):
    with Peer(peer_authority, ip) as private_server:
        peer.routes[dora.path] = respond(302, headers={"Location": private_server.url})
        follow(dora)
        fediverse.run()

    assert (results(), private_server.num_connections) == ({"bad_url": 1}, 0)


def test_each_redirect_is_signed_and_counts_as_a_request(
    fediverse, peer, dora, follow, results, monkeypatch
):
    monkeypatch.setattr(fetching, "MAX_REQUESTS", 2)
    peer.otherwise = peer.routes[dora.path] = respond(302, headers={"Location": "/moved?a=b"})
    follow(dora)
    fediverse.run()

    assert results() == {"too_many_requests": 1}
    assert peer.received[1].path == "/moved?a=b"
    verify(peer.received[1], fediverse.get("/ap/site").json()["publicKey"]["publicKeyPem"])


def test_an_early_undo_is_remembered_for_a_week(fediverse, dora, post):
    like = dora.activity("Like", tweet_uri(post()))
    fediverse.send(dora, "Undo", like["id"])

    counts = []
    for days in (6, 8):
        ReceivedActivity.objects.update(undone_at=timezone.now() - timedelta(days))
        prune_federation()
        fediverse.send(dora, "Like", like["object"], id=like["id"])
        counts.append(Like.objects.count())

    assert counts == [0, 1]


def test_a_domain_creates_a_limited_number_of_people_an_hour(
    fediverse, peer, dora, follow, monkeypatch
):
    monkeypatch.setattr(actors, "MAX_NEW_ACCOUNTS_PER_HOUR", 1)
    for person in (dora, Person(peer, "emil"), Person(fediverse.add_peer(), "fay")):
        follow(person)
    fediverse.run()
    assert Follow.objects.count() == 2

    Actor.objects.update(admitted_at=F("admitted_at") - timedelta(hours=1))
    fediverse.end_pauses()
    fediverse.run()

    assert Follow.objects.count() == 3


def test_an_actor_who_waits_keeps_its_order_and_delays_nobody(fediverse, peer, dora, alice):
    peer.routes[f"/.well-known/webfinger?resource=acct:{dora.handle}"] = respond(503)
    activity = fediverse.send(dora, "Follow", user_uri(alice.id))
    fediverse.send(dora, "Undo", activity | {"id": None})
    fediverse.follow(emil := Person(peer, "emil"), alice)
    assert Incoming.objects.count() == 2

    peer.add_webfinger("dora", dora.uri)
    fediverse.end_pauses()
    fediverse.run()

    assert (Follow.objects.get().follower, Incoming.objects.count()) == (account_of(emil), 0)


def test_a_host_that_hangs_holds_up_no_other(fediverse, peer, dora, follow, results):
    peer.routes[dora.path] = hang
    follow(dora)
    follow(Person(fediverse.add_peer(), "emil"))

    while not results():
        assert fediverse.step()

    assert results() == {"applied": 1}


def test_an_activity_outlasts_an_outage_of_another_service(fediverse, dora, follow, settings):
    with outage_of("accounts", settings):
        assert follow(dora) == 202
        while fediverse.step():
            pass
    fediverse.end_pauses()
    fediverse.run()

    assert Follow.objects.count() == 1


def test_the_early_undos_of_a_host_are_limited(fediverse, peer, dora, monkeypatch):
    monkeypatch.setattr(undoable, "MAX_UNDONE_PER_HOST", 2)
    for number in range(3):
        fediverse.send(dora, "Undo", f"{peer.url}/{number}")

    assert ReceivedActivity.objects.count() == 2
