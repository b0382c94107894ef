"""A community wraps each activity of its members in an `Announce`, as Lemmy does."""

from itertools import permutations

import pytest

from accounts import services as accounts
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import Actor, ReceivedActivity
from tests.support.features.federating import account_of, tweet_of
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import EVERYONE, Person, edit_of, serve_json
from tweets.models import Tweet


@pytest.fixture
def group(fediverse, alice):
    """A community that alice follows, on a server of its own."""
    group = Person(fediverse.add_peer(), "gardening", type="Group")
    fediverse.follow_remote(alice, group)
    return group


@pytest.fixture
def wrap(fediverse, group):
    return lambda person, type, object: fediverse.send(
        group, "Announce", person.activity(type, object)
    )


@pytest.fixture
def topic(dora, wrap):
    return wrap(dora, "Create", dora.note("topic"))["object"]["object"]


@pytest.fixture
def comment(emil, topic, wrap):
    return wrap(emil, "Create", emil.note("comment", inReplyTo=topic["id"]))["object"]["object"]


@pytest.fixture
def reply(fediverse, as_alice):
    """Sends alice's reply to a remote post, and returns its id."""

    def reply(note, **fields):
        response = as_alice.post(f"/tweet/{tweet_of(note).id}/reply", {"content": "hi", **fields})
        fediverse.run()
        return response.json()["tweet"]["id"]

    return reply


def serve(person, note, route):
    person.peer.routes[note["id"].removeprefix(person.peer.url)] = route


@pytest.mark.parametrize("is_embedded", [True, False])
def test_a_comment_joins_its_thread_without_a_repost(emil, topic, wrap, feed, is_embedded):
    Actor.objects.update(is_group=False)  # as release 0.5.0 stored it
    note = emil.note("comment", inReplyTo=topic["id"])

    for _ in range(2):
        wrap(emil, "Create", note if is_embedded else note["id"])

    assert feed() == ["topic"]
    assert (tweet_of(note).parent_id, tweet_of(note).num_reposts) == (tweet_of(topic).id, 0)


def test_a_group_that_nobody_follows_causes_no_request(fediverse, dora, emil):
    note = emil.note(inReplyTo=emil.note()["id"])

    for type in ("Create", "Update", "Delete"):
        fediverse.send(dora, "Announce", emil.activity(type, note))

    assert emil.peer.num_connections == 0


def test_an_edit_is_read_at_its_origin(emil, comment, wrap):
    serve(emil, comment, serve_json(edit_of(comment, content="true")))

    wrap(emil, "Update", edit_of(comment, content="forged"))

    assert tweet_of(comment).content == "true"


@pytest.mark.parametrize(("is_gone", "texts"), [(True, ["topic"]), (False, ["topic", "comment"])])
def test_a_deletion_is_checked_at_its_origin(emil, comment, wrap, is_gone, texts):
    if is_gone:
        serve(emil, comment, respond(410))

    wrap(emil, "Delete", comment["id"])

    assert [tweet.content for tweet in Tweet.objects.tweets().order_by("id")] == texts


@pytest.mark.parametrize("order", [*permutations(range(3))], ids=str)
def test_a_moderators_deletion_ends_the_repost_in_any_order(fediverse, group, dora, feed, order):
    spam, moderator = dora.note("spam"), Person(group.peer, "moderator")
    # Lemmy announces a new post a second time, for servers that cannot unwrap activities.
    objects = [dora.activity("Create", spam), spam, moderator.activity("Delete", spam["id"])]

    for position in order:
        fediverse.send(group, "Announce", objects[position])

    assert feed() == []


def test_a_repost_ends_while_the_origin_is_down(fediverse, dora, topic, wrap, feed):
    serve(dora, topic, respond(503))
    wrap(dora, "Delete", topic["id"])
    assert (feed(), tweet_of(topic).num_reposts) == ([], 0)

    serve(dora, topic, respond(404))
    fediverse.end_pauses()
    fediverse.run()

    assert not Tweet.objects.exists()


def test_only_the_group_ends_its_repost(fediverse, group, dora, emil, topic, feed):
    deletion = dora.activity("Delete", topic["id"])

    fediverse.send(emil, "Announce", deletion)
    fediverse.post(emil, group.activity("Announce", deletion))
    fediverse.run()

    assert feed() == ["topic"]


def test_the_group_undoes_its_announcement(fediverse, group, dora, wrap, feed):
    fediverse.send(group, "Undo", wrap(dora, "Create", dora.note()))

    assert feed() == []


def test_a_moderator_ends_the_repost_of_a_members_tweet(fediverse, group, dora, alice, post, wrap):
    uri = tweet_uri(post())
    create = {"type": "Create", "actor": user_uri(alice.id), "object": uri}
    fediverse.send(group, "Announce", create)
    assert Tweet.objects.tweets().get().num_reposts == 1

    wrap(dora, "Delete", uri)

    assert Tweet.objects.get().num_reposts == 0


@pytest.mark.parametrize("visibility", ["public", "unlisted"])
def test_a_reply_its_edit_and_its_deletion_reach_the_group(
    fediverse, group, emil, comment, reply, as_alice, visibility
):
    id = reply(comment, visibility=visibility)
    as_alice.patch(f"/tweet/{id}", {"content": "edited"})
    fediverse.run()
    assert group.uri in fediverse.get(tweet_uri(id)).json()["cc"]
    as_alice.delete(f"/tweet/{id}")
    fediverse.run()

    create, update, delete = group.peer.take()
    assert (create["type"], update["type"], delete["type"]) == ("Create", "Update", "Delete")
    assert all(group.uri in part["cc"] for part in (create, create["object"], update["object"]))
    assert [tag["href"] for tag in create["object"]["tag"]] == [emil.uri]
    assert emil.peer.take_types() == ["Create", "Update", "Delete"]


def test_a_reply_to_a_members_comment_reaches_the_group(fediverse, group, topic, reply, as_alice):
    id = reply(topic)
    group.peer.take()

    as_alice.post(f"/tweet/{id}/reply", {"content": "and also"})
    fediverse.run()

    [create] = group.peer.take()
    assert group.uri in create["cc"]


def test_a_reply_that_the_group_passes_back_is_no_repost(fediverse, group, topic, reply):
    id = reply(topic)

    fediverse.send(group, "Announce", *group.peer.take())

    assert Tweet.objects.get(id=id).num_reposts == 0


def test_a_reply_reaches_the_group_in_a_thread_from_before_the_follow(
    fediverse, group, dora, emil, wrap, reply
):
    Actor.objects.update(is_group=False)
    old_topic = dora.note()
    for _ in range(2):
        wrap(emil, "Create", comment := emil.note(inReplyTo=old_topic["id"]))

    reply(old_topic)
    assert (group.peer.take_types(), ReceivedActivity.objects.count()) == (["Create"], 1)

    fediverse.send(dora, "Delete", old_topic["id"])
    wrap(emil, "Create", emil.note(inReplyTo=comment["id"]))
    assert not ReceivedActivity.objects.exists()


@pytest.mark.parametrize(("type", "types"), [("Group", ["Create"]), ("Person", [])])
def test_a_plain_repost_counts_only_if_it_is_a_groups(
    fediverse, dora, emil, alice, reply, type, types
):
    emil.document["type"] = type
    fediverse.follow_remote(alice, emil)
    fediverse.send(emil, "Announce", note := dora.note())

    reply(note)

    assert emil.peer.take_types() == types


@pytest.mark.parametrize("visibility", ["followers", "mentioned"])
def test_a_restricted_reply_does_not_reach_the_group(group, dora, topic, reply, visibility):
    reply(topic, visibility=visibility)

    [create] = dora.peer.take()
    assert {group.uri, EVERYONE}.isdisjoint([*create["to"], *create["cc"]])
    assert group.peer.take() == []


def test_a_reply_does_not_reach_a_blocked_group(group, alice, topic, reply):
    accounts.block(user_id=alice.id, target_id=account_of(group).id)

    reply(topic)

    assert "Create" not in group.peer.take_types()
