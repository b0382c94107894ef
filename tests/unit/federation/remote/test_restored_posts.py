"""A post that its author has deleted returns if its origin serves it again."""

from urllib.parse import urlsplit

import pytest

from federation.models import Incoming
from grpc_services.clients import enforcement
from tests.support.features.federating import tweet_of
from tests.support.features.filling import stored_texts
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import edit_of, serve_json


@pytest.fixture
def note(fediverse, dora, follow):
    return fediverse.publish(dora, "first")


@pytest.fixture
def delete(fediverse, dora, note):
    def delete():
        dora.peer.routes[urlsplit(note["id"]).path] = respond(404)
        fediverse.send(dora, "Delete", note["id"])
        dora.peer.received.clear()

    return delete


@pytest.fixture
def restore(dora, note):
    """Makes the origin serve a later version, and returns that."""

    def restore(**changes):
        restored = edit_of(note, content="restored", **changes)
        dora.peer.routes[urlsplit(note["id"]).path] = serve_json(restored)
        return restored

    return restore


def test_a_later_create_restores_the_post(fediverse, dora, note, delete, restore, feed):
    delete()

    fediverse.send(dora, "Create", restore())
    fediverse.send(dora, "Create", note)

    assert feed() == ["restored"]


@pytest.mark.parametrize("by_page", [False, True])
def test_a_search_restores_the_post(fediverse, peer, note, delete, restore, by_page):
    delete()
    peer.routes["/page"] = serve_json(restore())

    lookup = fediverse.look_up(f"{peer.url}/page" if by_page else note["id"])

    assert (lookup.tweet_id, stored_texts()) == (tweet_of(note).id, ["restored"])


def test_a_repost_restores_the_post(fediverse, alice, emil, note, delete, restore):
    fediverse.follow_remote(alice, emil)
    delete()
    restore()

    fediverse.send(emil, "Announce", note["id"])
    fediverse.end_pauses()
    fediverse.run()

    assert tweet_of(note).num_reposts == 1


def test_late_copies_bring_nothing_back(fediverse, dora, note, delete):
    delete()

    fediverse.send(dora, "Create", note)
    assert dora.peer.received == []
    fediverse.send(dora, "Update", edit_of(note))
    fediverse.end_pauses()
    fediverse.run()

    assert (stored_texts(), len(dora.peer.received), Incoming.objects.count()) == ([], 1, 0)


def test_a_restricted_post_does_not_return(fediverse, dora, note, delete, restore):
    delete()
    restore(to=dora.followers)

    fediverse.send(dora, "Create", edit_of(note))
    fediverse.look_up(note["id"])

    assert stored_texts() == []


@pytest.mark.parametrize("is_moderator_first", [True, False])
def test_a_moderators_deletion_stays_final(
    fediverse, dora, note, delete, restore, is_moderator_first
):
    tweet = tweet_of(note)
    steps = [lambda: enforcement.remove_tweets([tweet.id], user_id=tweet.user_id), delete]
    for step in steps if is_moderator_first else reversed(steps):
        step()

    fediverse.send(dora, "Create", restore())
    fediverse.look_up(note["id"])

    assert stored_texts() == []
