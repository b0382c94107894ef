"""Forwarded and wrapped activities outlast slow origins, and give strangers no power."""

from urllib.parse import urlsplit

import pytest

from common.fediverse.ids import tweet_uri
from tests.support.features.federating import tweet_of
from tests.support.servers.loopback_sites import hang, respond
from tests.support.servers.peers import Person, edit_of, serve_json
from tweets.models import Tweet


def set_route(person, note, route):
    person.peer.routes[urlsplit(note["id"]).path] = route


def list_texts():
    return sorted(Tweet.objects.tweets().values_list("content", flat=True))


@pytest.fixture
def parent(fediverse, dora, follow):
    return fediverse.publish(dora, "parent")


@pytest.fixture
def group(fediverse):
    return Person(fediverse.add_peer(), "gardening", type="Group")


def test_a_forwarded_deletion_outlasts_an_outage_of_its_origin(fediverse, dora, emil, parent):
    reply = emil.note("regret", inReplyTo=parent["id"])
    fediverse.post(dora, emil.activity("Create", reply))
    fediverse.run()
    set_route(emil, reply, respond(503))
    fediverse.post(dora, emil.activity("Delete", reply["id"]))
    for _ in range(8):
        fediverse.run()
        fediverse.end_pauses()
    assert list_texts() == ["parent", "regret"]

    set_route(emil, reply, respond(404))
    fediverse.run()

    assert list_texts() == ["parent"]


def test_a_forwarded_reply_does_not_hold_up_the_forwarder(fediverse, dora, emil, parent):
    reply = emil.note(inReplyTo=parent["id"])
    set_route(emil, reply, hang)
    fediverse.post(dora, emil.activity("Create", reply))
    while not emil.peer.received:
        fediverse.step()

    fediverse.post(dora, dora.activity("Delete", parent["id"]))
    for _ in range(3):
        fediverse.step()

    assert list_texts() == []


def test_a_forwarded_reply_waits_for_a_parent_that_waits(fediverse, dora, emil, follow):
    root = emil.note("root")
    set_route(emil, root, respond(503))
    parent = fediverse.publish(dora, "parent", inReplyTo=root["id"])
    fediverse.post(dora, emil.activity("Create", emil.note("reply", inReplyTo=parent["id"])))
    fediverse.run()

    set_route(emil, root, serve_json(root))
    for _ in range(2):
        fediverse.end_pauses()
        fediverse.run()

    assert list_texts() == ["parent", "reply", "root"]


def test_a_comment_waits_for_a_parent_whose_host_fails_once(fediverse, group, dora, emil, alice):
    fediverse.follow_remote(alice, group)
    topic = dora.note()
    set_route(dora, topic, respond(503))
    comment = emil.note(inReplyTo=topic["id"])
    fediverse.send(group, "Announce", emil.activity("Create", comment))

    set_route(dora, topic, serve_json(topic))
    fediverse.end_pauses()
    fediverse.run()

    assert tweet_of(comment).parent_id == tweet_of(topic).id


def test_a_group_that_nobody_follows_gets_no_replies(fediverse, group, dora, alice, post, as_alice):
    fediverse.follow(dora, alice)
    id = post()
    fediverse.send(group, "Announce", tweet_uri(id))

    as_alice.post(f"/tweet/{id}/reply", {"content": "more"})
    fediverse.run()

    assert group.peer.take() == []


def test_a_reply_does_not_reveal_a_locked_groups_repost(fediverse, group, emil, alice, as_alice):
    group.document["manuallyApprovesFollowers"] = True
    fediverse.follow_remote(alice, group)
    note = emil.note()
    fediverse.send(group, "Announce", note["id"], to=group.followers)

    reply = as_alice.post(f"/tweet/{tweet_of(note).id}/reply", {"content": "hi"}).json()["tweet"]

    assert group.uri not in fediverse.get(tweet_uri(reply["id"])).json()["cc"]


def test_a_strangers_wrapped_deletion_causes_no_request(fediverse, group, dora, parent):
    dora.peer.received.clear()

    fediverse.send(group, "Announce", dora.activity("Delete", parent["id"]))

    assert dora.peer.received == []


def test_an_update_with_an_unknown_type_makes_us_fetch_a_stored_post(fediverse, dora, parent):
    parent |= edit_of(parent, content="edited")

    fediverse.send(dora, "Update", parent | {"type": "Comment", "content": "not read"})

    assert list_texts() == ["edited"]


def test_an_update_of_an_unknown_thing_causes_no_request(fediverse, dora, follow, results):
    dora.peer.received.clear()

    fediverse.send(dora, "Update", dora.note() | {"type": "Edition"})

    assert (dora.peer.received, results()["unsupported"]) == ([], 1)
