"""Strangers reply to dora, whom alice follows. Dora's server forwards what they do."""

import pytest
from django.utils import timezone

from accounts import services as accounts
from accounts.models import User
from tests.support.features.federating import account_of, tweet_of
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import EVERYONE, edit_of, serve_json
from tweets.models import RemoteTweet, Tweet
from tweets.services.remote_pruning import prune_remote_posts


@pytest.fixture
def parent(fediverse, dora, follow):
    return fediverse.publish(dora, "parent")


@pytest.fixture(params=["forwarded", "signed"])
def deliver(request, fediverse, dora, emil):
    """Delivers an activity of emil."""

    def deliver(type, object):
        signer = dora if request.param == "forwarded" else emil
        assert fediverse.post(signer, emil.activity(type, object)).status_code == 202
        fediverse.run()

    return deliver


def serve(person, note, route):
    person.peer.routes[note["id"].removeprefix(person.peer.url)] = route


def list_texts():
    return [tweet.content for tweet in Tweet.objects.order_by("id")]


@pytest.mark.parametrize("is_unlisted", [False, True])
def test_a_reply_is_stored_edited_and_deleted(emil, parent, deliver, feed, is_unlisted):
    audience = {"to": emil.followers, "cc": EVERYONE} if is_unlisted else {}
    reply = emil.note("reply", inReplyTo=parent["id"], **audience)
    deliver("Create", reply)
    assert (tweet_of(reply).parent_id, feed()) == (tweet_of(parent).id, ["parent"])

    serve(emil, reply, serve_json(edit := edit_of(reply, content="edited")))
    deliver("Update", edit)
    assert list_texts() == ["parent", "edited"]

    serve(emil, reply, respond(404))
    deliver("Delete", reply["id"])
    deliver("Create", reply)
    assert (list_texts(), tweet_of(parent).num_replies) == (["parent"], 0)


def test_a_stored_reply_is_still_edited_after_the_unfollow(dora, emil, alice, parent, deliver):
    deliver("Create", reply := emil.note("reply", inReplyTo=parent["id"]))
    accounts.unfollow(follower_id=alice.id, following_id=account_of(dora).id)
    deliver("Like", parent["id"])  # any delivery lets the workers handle the unfollow

    serve(emil, reply, serve_json(edit := edit_of(reply, content="edited")))
    deliver("Update", edit)
    deliver("Create", emil.note("too late", inReplyTo=parent["id"]))

    assert list_texts() == ["parent", "edited"]


def test_a_forwarded_copy_cannot_claim_a_parent(fediverse, dora, emil, parent):
    note = emil.note("no reply")

    fediverse.post(dora, emil.activity("Create", note | {"inReplyTo": parent["id"]}))
    fediverse.run()

    assert list_texts() == ["parent"]


@pytest.mark.parametrize(
    "obstacle", ["restricted", "unknown parent", "deleted parent", "restricted parent"]
)
def test_other_replies_cause_no_request(fediverse, dora, emil, follow, results, obstacle):
    parent = dora.note(to=dora.followers if obstacle == "restricted parent" else EVERYONE)
    if obstacle != "unknown parent":
        fediverse.send(dora, "Create", parent)
    if obstacle == "deleted parent":
        fediverse.send(dora, "Delete", parent["id"])
    to = emil.followers if obstacle == "restricted" else EVERYONE
    reply = emil.note(inReplyTo=parent["id"], mentions=[dora.uri], to=to)

    fediverse.post(dora, emil.activity("Create", reply))
    fediverse.run()

    assert (emil.peer.num_connections, results()["unwanted"]) == (0, 1)


def test_a_reply_to_a_strangers_reply_is_not_wanted(emil, parent, deliver):
    deliver("Create", reply := emil.note("reply", inReplyTo=parent["id"]))

    deliver("Create", emil.note("deeper", inReplyTo=reply["id"]))

    assert list_texts() == ["parent", "reply"]


def test_an_edit_cannot_make_the_site_fetch_another_thread(emil, parent, deliver):
    deliver("Create", reply := emil.note("reply", inReplyTo=parent["id"]))
    edit = edit_of(reply, content="edited", inReplyTo=emil.note("bait")["id"])
    serve(emil, reply, serve_json(edit))

    deliver("Update", edit)

    assert (list_texts(), tweet_of(reply).parent_id) == (["parent", "edited"], tweet_of(parent).id)


def test_a_suspended_host_cannot_reply(fediverse, dora, emil, parent):
    fediverse.set_rule(emil.peer)

    fediverse.post(dora, emil.activity("Create", emil.note(inReplyTo=parent["id"])))
    fediverse.run()

    assert (list_texts(), User.objects.filter(handle=emil.handle).count()) == (["parent"], 0)


def test_a_pruned_thread_does_not_return_with_an_edit(emil, parent, deliver):
    deliver("Create", reply := emil.note("reply", inReplyTo=parent["id"]))
    RemoteTweet.objects.update(check_at=timezone.now())
    prune_remote_posts()
    assert list_texts() == ["parent"]
    prune_remote_posts()

    deliver("Update", edit_of(reply))

    assert list_texts() == []
