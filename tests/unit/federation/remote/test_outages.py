"""A proxy may respond to everything with 404, so that status alone deletes nothing."""

from urllib.parse import urlsplit

import pytest

from federation.models import Actor
from tests.support.features.federating import tweet_of
from tests.support.features.filling import stored_texts
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import Person, edit_of
from tests.support.servers.quoting_peers import add_stamp, remove_stamp


def go_down(peer):
    """Makes every path a 404. Returns the routes that it had."""
    routes, peer.routes = peer.routes, {}
    return routes


def retry(fediverse, count=1):
    for _ in range(count):
        fediverse.end_pauses()
        fediverse.run()


@pytest.fixture
def quote(fediverse, dora, emil, follow):
    quoted = emil.note("theirs")
    quote = dora.note("Look", quote=quoted["id"])
    quote["quoteAuthorization"] = add_stamp(emil, quoted["id"], quote["id"])
    fediverse.send(dora, "Create", quote)
    return quote


@pytest.mark.parametrize(("status", "texts"), [(404, ["root"]), (410, [])])
def test_opening_a_post_in_an_outage_deletes_it_only_after_a_410(
    fediverse, peer, root, visit, alice, status, texts
):
    go_down(peer)
    peer.otherwise = respond(status)

    visit(alice).get(f"/t/{tweet_of(root).id}", follow=True)
    fediverse.fill()

    assert stored_texts() == texts


@pytest.mark.parametrize(("is_deleted", "texts"), [(False, ["root"]), (True, [])])
def test_a_forwarded_deletion_waits_for_the_end_of_an_outage(
    fediverse, peer, dora, emil, root, is_deleted, texts
):
    routes = go_down(peer)
    fediverse.post(emil, dora.activity("Delete", root["id"]))
    fediverse.run()
    assert stored_texts() == ["root"]

    peer.routes = routes
    if is_deleted:
        del routes[urlsplit(root["id"]).path]
    retry(fediverse)

    assert stored_texts() == texts


def test_a_forged_deletion_is_given_up_in_the_end(fediverse, peer, dora, emil, root, results):
    go_down(peer)
    fediverse.post(emil, dora.activity("Delete", root["id"]))

    retry(fediverse, 15)

    assert (stored_texts(), results()["failed"], len(peer.received)) == (["root"], 1, 28)


def test_an_edit_in_an_outage_of_the_stamps_host_keeps_the_quote(fediverse, dora, emil, quote):
    go_down(emil.peer)

    fediverse.send(dora, "Update", edit_of(quote, content="Look here"))

    assert (tweet_of(quote).content, tweet_of(quote).quote_detached) == ("Look here", False)


def test_a_stamps_forwarded_deletion_waits_for_the_end_of_an_outage(fediverse, dora, emil, quote):
    routes = go_down(emil.peer)
    fediverse.post(dora, emil.activity("Delete", quote["quoteAuthorization"]))
    fediverse.run()
    assert not tweet_of(quote).quote_detached

    emil.peer.routes = routes
    remove_stamp(emil, quote["quoteAuthorization"])
    retry(fediverse)

    assert tweet_of(quote).quote_detached


@pytest.mark.parametrize("has_neighbour", [True, False])
def test_a_forged_deletion_in_an_outage_deletes_no_person(
    fediverse, peer, dora, emil, follow, has_neighbour
):
    if has_neighbour:
        fediverse.look_up(Person(peer, "fritz").uri)
    go_down(peer)

    fediverse.post(emil, dora.activity("Delete", dora.uri))
    retry(fediverse, 2)

    assert Actor.objects.filter(uri=dora.uri).exists()


def test_a_persons_404_counts_if_the_host_serves_somebody_else(fediverse, peer, dora, emil, follow):
    fediverse.look_up(Person(peer, "fritz").uri)
    del peer.routes[dora.path]

    fediverse.post(emil, dora.activity("Delete", dora.uri))
    fediverse.run()

    assert not Actor.objects.filter(uri=dora.uri).exists()
