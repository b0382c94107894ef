"""The site fetches reposted posts, ancestors, mentioned people, and what members look up."""

from datetime import timedelta

import pytest
from django.utils import timezone

from common.fediverse.ids import user_uri
from common.ids import first_id_at
from federation.models import Lookup
from tests.support.features.federating import HOST, account_of, share, tweet_of
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import serve_json
from tweets.models import Tweet


def path_of(note):
    return "/" + note["id"].split("/", 3)[3]


@pytest.mark.core
def test_a_repost_shows_the_post_as_its_origin_serves_it(fediverse, dora, emil, follow, feed):
    announce = fediverse.send(dora, "Announce", emil.note("true") | {"content": "forged"})
    assert feed() == ["true"]

    fediverse.send(dora, "Undo", announce)

    assert (feed(), Tweet.objects.get().num_reposts) == ([], 0)


def test_a_strangers_repost_causes_no_request(fediverse, dora, emil):
    fediverse.send(dora, "Announce", emil.note()["id"])

    assert emil.peer.num_connections == 0


def test_a_repost_does_not_reveal_a_restricted_post(fediverse, dora, emil, bob, follow, feed):
    fediverse.follow_remote(share(bob), emil)

    fediverse.send(dora, "Announce", fediverse.publish(emil, to=emil.followers)["id"])

    assert (feed(), Tweet.objects.get().num_reposts) == ([], 0)


def test_a_repost_that_waits_holds_up_nothing(fediverse, dora, emil, follow, feed):
    note = emil.note("slow")
    emil.peer.routes[path_of(note)] = respond(503)
    fediverse.send(dora, "Announce", note["id"])
    fediverse.publish(dora, "next")
    assert feed() == ["next"]

    emil.peer.routes[path_of(note)] = serve_json(note)
    fediverse.end_pauses()
    fediverse.run()

    assert feed() == ["slow", "next"]


def test_twenty_ancestors_are_fetched(fediverse, dora, emil, follow):
    thread = [emil.note()]
    for _ in range(22):
        thread.append(emil.note(inReplyTo=thread[-1]["id"]))

    reply = fediverse.publish(dora, inReplyTo=thread[-1]["id"])

    assert (Tweet.objects.count(), tweet_of(reply).root_id) == (21, tweet_of(thread[-20]).id)
    assert tweet_of(thread[-20]).parent_url == thread[-21]["id"]


def test_a_circle_of_replies_ends(fediverse, dora, follow):
    first = dora.note()
    second = dora.note(inReplyTo=first["id"])
    first["inReplyTo"] = second["id"]

    fediverse.send(dora, "Create", second)

    assert (tweet_of(first).parent_id, tweet_of(second).parent_id) == (None, tweet_of(first).id)


def test_a_post_is_stored_without_what_cannot_be_fetched(fediverse, dora, emil, follow, feed):
    emil.peer.otherwise = respond(503)
    unknown_people = [f"{emil.peer.url}/{number}" for number in range(80)]

    note = fediverse.publish(dora, inReplyTo=f"{emil.peer.url}/post", mentions=unknown_people)
    emil.peer.received.clear()
    fediverse.end_pauses()
    fediverse.run()

    assert (tweet_of(note).parent_url, feed()) == (f"{emil.peer.url}/post", [])
    assert len(emil.peer.received) == 50


def test_a_parent_that_fails_once_is_fetched_again(fediverse, peer, dora, follow, feed):
    root = dora.note("one")
    peer.routes[path_of(root)] = respond(503)
    fediverse.publish(dora, "two", inReplyTo=root["id"])
    peer.routes[path_of(root)] = serve_json(root)

    fediverse.end_pauses()
    fediverse.run()

    assert feed() == ["two", "one"]


def test_a_restricted_reply_waits_only_a_while_for_its_parent(fediverse, peer, dora, follow):
    note = fediverse.publish(dora, inReplyTo=f"{peer.url}/never", to=dora.followers)
    assert not Tweet.objects.exists()

    fediverse.end_pauses()
    fediverse.run()

    assert tweet_of(note).parent_url == f"{peer.url}/never"


@pytest.mark.parametrize("way", ["repost", "ancestor", "hint", "look-up"])
@pytest.mark.parametrize(
    "fault",
    ["suspended host", "suspended person", "upload", "other id", "other author", "our author"],
)
def test_every_way_in_has_the_same_checks(fediverse, dora, emil, alice, follow, way, fault):
    note = emil.note("unwelcome", mentions=[user_uri(alice.id)])
    changes = {
        "other id": {"id": f"{dora.peer.url}/1", "attributedTo": dora.uri},
        "other author": {"attributedTo": dora.uri},
        "our author": {"attributedTo": user_uri(alice.id)},
    }
    media_type = "application/json" if fault == "upload" else "application/activity+json"
    emil.peer.routes[path_of(note)] = serve_json(note | changes.get(fault, {}), media_type)
    emil.document["suspended"] = fault == "suspended person"
    if fault == "suspended host":
        fediverse.set_rule(emil.peer)
    activities = {
        "repost": dora.activity("Announce", note),
        "ancestor": dora.activity("Create", dora.note(inReplyTo=note, mentions=[emil.uri])),
        "hint": emil.activity("Create", note),
    }

    if way == "look-up":
        fediverse.look_up(note["id"])
    else:
        fediverse.post(dora, activities[way])
        fediverse.run()

    assert not Tweet.objects.filter(content__contains="unwelcome").exists()
    assert bool(emil.peer.num_connections) == (fault != "suspended host")


def test_a_member_looks_a_post_up_by_its_page(fediverse, peer, dora, as_alice):
    peer.routes["/@dora/1"] = serve_json(note := dora.note())
    lookup = as_alice.post("/lookups", {"query": f"{peer.url}/@dora/1"}).json()
    assert as_alice.get(f"/lookups/{lookup['lookup_id']}").json()["user_id"] is None

    fediverse.run()

    ids = {"user_id": str(account_of(dora).id), "tweet_id": str(tweet_of(note).id)}
    assert as_alice.get(f"/lookups/{lookup['lookup_id']}").json() == lookup | ids


@pytest.mark.parametrize(("minutes", "status"), [(9, 200), (11, 404)])
def test_a_look_up_expires_before_it_is_pruned(minutes, status, fediverse, peer, as_alice):
    as_alice.post("/lookups", {"query": f"{peer.url}/@dora/1"})
    id = first_id_at(timezone.now() - timedelta(minutes=minutes))
    assert Lookup.objects.update(id=id) == 1

    assert as_alice.get(f"/lookups/{id}").status_code == status


def test_a_look_up_does_not_reveal_a_message(fediverse, dora, bob, as_alice):
    note = fediverse.publish(dora, to=user_uri(share(bob).id))
    lookup = as_alice.post("/lookups", {"query": note["id"]}).json()

    fediverse.run()

    assert as_alice.get(f"/lookups/{lookup['lookup_id']}").status_code == 404


def test_a_look_up_needs_a_log_in_and_another_server(as_alice, client):
    assert client.post("/lookups", {"query": "dora@far.example"}).status_code == 401
    assert client.get("/lookups/1").status_code == 401
    assert as_alice.post("/lookups", {"query": f"bob@{HOST}"}).status_code == 422
