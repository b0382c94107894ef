"""Members quote remote posts and each other, and other servers learn of the consent."""

import pytest

from common.fediverse.ids import tweet_uri
from federation.models import Stamp
from tests.support.features.federating import share, tweet_of
from tests.support.servers.peers import Person, edit_of
from tests.support.servers.quoting_peers import add_stamp, remove_stamp
from tweets.models import Tweet


@pytest.fixture
def quoted(fediverse, dora, follow):
    return fediverse.publish(dora, "theirs")


@pytest.fixture
def asked(fediverse, dora, quoted, post):
    """The `QuoteRequest` for alice's quote of dora's post."""
    post("Look", quote_of=str(tweet_of(quoted).id))
    fediverse.run()
    create, request = dora.peer.take()
    assert (create["type"], request["type"]) == ("Create", "QuoteRequest")
    return request


@pytest.fixture
def stamp(dora, asked):
    return add_stamp(dora, asked["object"], asked["instrument"]["id"])


def get_quote():
    return Tweet.objects.get(content="Look")


def test_the_author_is_asked_and_the_quote_shows_at_once(quoted, asked):
    note = asked["instrument"]

    assert asked["object"] == note["quote"] == note["_misskey_quote"] == quoted["id"]
    assert f'<p class="quote-inline">RE: <a href="{quoted["id"]}">' in note["content"]
    assert ("quoteAuthorization" in note, get_quote().quote_of) == (False, tweet_of(quoted).id)


@pytest.mark.parametrize(
    "object_of", [dict, lambda asked: asked["id"], lambda asked: asked | {"id": None}]
)
def test_an_accept_adds_the_stamp_by_one_update(fediverse, dora, asked, stamp, object_of):
    for _ in range(2):
        fediverse.send(dora, "Accept", object_of(asked), result=stamp)

    [update] = dora.peer.take()
    assert (update["type"], update["object"]["quoteAuthorization"]) == ("Update", stamp)
    assert "updated" not in update["object"]


def test_only_the_author_responds_with_a_stamp_on_their_host(
    fediverse, peer, dora, emil, asked, stamp, results
):
    neighbour = Person(peer, "fritz")

    fediverse.send(neighbour, "Accept", asked, result=stamp)
    fediverse.send(neighbour, "Reject", asked)
    fediverse.send(dora, "Accept", asked, result=f"{emil.peer.url}/stamp")
    fediverse.send(dora, "Accept", asked)

    assert results() == {"unknown_object": 2, "wrong_origin": 1, "malformed": 1}
    assert (Stamp.objects.count(), get_quote().quote_detached) == (0, False)


@pytest.mark.parametrize("steps", ["Reject", "Accept Reject", "Accept Delete", "Delete Accept"])
def test_a_reject_or_the_stamps_delete_detaches(fediverse, dora, quoted, asked, stamp, steps):
    for type in steps.split():
        fediverse.send(dora, type, stamp if type == "Delete" else asked, result=stamp)

    note = dora.peer.take()[-1]["object"]
    assert (get_quote().quote_detached, tweet_of(quoted).num_quotes) == (True, 0)
    assert ("quote" in note, note["content"], Stamp.objects.count()) == (False, "<p>Look</p>", 0)


@pytest.mark.parametrize("deleted", ["post", "account"])
def test_a_deleted_post_leaves_the_quote_by_one_update(
    fediverse, dora, emil, alice, quoted, post, deleted
):
    fediverse.follow(emil, alice)
    post("Look", quote_of=str(tweet_of(quoted).id))
    post("Psst", quote_of=str(tweet_of(quoted).id), visibility="followers")
    fediverse.run()
    emil.peer.take()

    if deleted == "account":
        fediverse.send(dora, "Delete", dora.uri)
    for _ in range(3 if deleted == "post" else 0):
        fediverse.send(dora, "Delete", quoted["id"])
        fediverse.send(dora, "Create", edit_of(quoted))

    [update] = emil.peer.take()
    note = update["object"]
    assert (update["type"], note["id"]) == ("Update", tweet_uri(get_quote().id))
    assert ("quote" in note, "updated" in note) == (False, True)


def test_a_delete_by_somebody_else_counts_only_if_the_stamp_is_gone(
    fediverse, peer, dora, emil, asked, stamp
):
    fediverse.send(dora, "Accept", asked, result=stamp)
    fediverse.send(Person(peer, "fritz"), "Delete", stamp)
    fediverse.post(emil, dora.activity("Delete", stamp))
    fediverse.run()
    assert not get_quote().quote_detached

    remove_stamp(dora, stamp)
    fediverse.post(emil, dora.activity("Delete", stamp))
    fediverse.run()

    assert get_quote().quote_detached


def test_the_stamp_goes_with_the_quote(fediverse, dora, as_alice, asked, stamp):
    fediverse.send(dora, "Accept", asked, result=stamp)

    as_alice.delete(f"/tweet/{get_quote().id}")
    fediverse.run()

    assert (dora.peer.take_types(), Stamp.objects.count()) == (["Update", "Delete"], 0)


def test_a_restricted_quote_goes_out_as_a_link(fediverse, dora, emil, alice, quoted, post):
    fediverse.follow(emil, alice)

    post(quote_of=str(tweet_of(quoted).id), visibility="followers")
    fediverse.run()

    [note] = [create["object"] for create in emil.peer.take()]
    assert (dora.peer.take(), "quote" in note) == ([], False)
    assert f'<p>RE: <a href="{quoted["id"]}">' in note["content"]


def test_a_member_who_does_not_share_asks_nobody(fediverse, dora, bob, sign_in, quoted, post):
    post(client=sign_in(bob), quote_of=str(tweet_of(quoted).id))
    fediverse.run()

    assert dora.peer.take() == []


def test_a_quote_of_another_member_has_our_stamp(fediverse, dora, bob, as_alice, sign_in, post):
    id = post()
    quote_id = post(client=sign_in(share(bob)), quote_of=id)
    uri = fediverse.get(tweet_uri(quote_id)).json()["quoteAuthorization"]
    assert fediverse.get(uri, dora).json()["interactingObject"] == tweet_uri(quote_id)
    fediverse.run()

    as_alice.delete(f"/tweet/{id}/quotes/{quote_id}")
    fediverse.run()

    assert (dora.peer.take_types(), fediverse.get(uri).status_code) == (["Delete"], 404)


@pytest.mark.parametrize("is_sharing", [True, False])
def test_a_quote_that_stays_here_has_no_stamp(
    fediverse, dora, alice, bob, as_alice, sign_in, post, is_sharing
):
    fediverse.follow(dora, alice)
    id, as_bob = post(), sign_in(share(bob) if is_sharing else bob)
    quote_id = post(client=as_bob, quote_of=id, visibility="followers" if is_sharing else "public")
    assert fediverse.get(f"{tweet_uri(id)}/quotes/{quote_id}").status_code == 404

    as_alice.delete(f"/tweet/{id}/quotes/{quote_id}")
    fediverse.run()

    assert dora.peer.take_types() == ["Create"]


def test_only_a_shared_and_open_tweet_is_named_as_quoted(fediverse, bob, sign_in, post):
    ids = [post(), post(visibility="followers"), post(client=sign_in(bob))]

    notes = [fediverse.get(tweet_uri(post(quote_of=id))).json() for id in ids]

    assert [note.get("quote") for note in notes] == [tweet_uri(ids[0]), None, None]
    assert not any("quoteAuthorization" in note for note in notes)
