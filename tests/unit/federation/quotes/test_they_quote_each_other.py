"""A remote post embeds another only with the consent of its author."""

from itertools import permutations
from urllib.parse import urlsplit

import pytest

from common.fediverse.ids import tweet_uri
from federation.models import Stamp
from tests.support.features.federating import tweet_of
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import Person, edit_of, serve_json
from tests.support.servers.quoting_peers import add_stamp, remove_stamp
from tests.unit.federation.remote.test_pruning import wait  # noqa: F401 fixture
from tweets.models import Tweet

pytestmark = pytest.mark.usefixtures("follow")


@pytest.fixture
def quoted(emil):
    return emil.note("theirs")


@pytest.fixture
def note(dora, emil, quoted):
    """dora's quote of emil's post, with his stamp. The site does not have it yet."""
    note = dora.note("Look", quote=quoted["id"])
    note["quoteAuthorization"] = add_stamp(emil, quoted["id"], note["id"])
    return note


@pytest.fixture
def fetch_again(fediverse, dora, emil):
    def fetch_again(note):
        fediverse.post(emil, dora.activity("Update", note["id"]))  # a hint
        fediverse.run()

    return fetch_again


def without_stamp(note):
    return note | {"quoteAuthorization": None}


def state_of(note):
    tweet = tweet_of(note)
    has_link = "RE: " in tweet.content
    assert has_link == (not tweet.quote_of and not tweet.quote_detached)
    return "link" if has_link else "detached" if tweet.quote_detached else "embedded"


@pytest.mark.parametrize("age", [{}, {"published": "2020-01-01T00:00:00Z"}], ids=["new", "old"])
def test_a_quote_with_a_stamp_is_embedded(fediverse, dora, note, shown, age):
    fediverse.send(dora, "Create", note | age)

    quote = shown(note)
    assert (quote["content"], quote["quoted"]["content"]) == ("Look", "theirs")
    assert quote["quoted"]["num_quotes"] == 1


def test_ones_own_post_needs_no_stamp_and_its_quote_is_not_fetched(fediverse, peer, dora):
    first = dora.note("first")
    second = dora.note("second", quote=first["id"])

    third = fediverse.publish(dora, quote=second["id"])
    neighbours = fediverse.publish(dora, quote=Person(peer, "fritz").note()["id"])

    assert [*map(state_of, (third, second, neighbours))] == ["embedded", "link", "link"]
    assert not Tweet.objects.filter(uri=first["id"]).exists()


def test_a_strangers_updates_bring_no_posts(fediverse, emil, quoted):
    fediverse.look_up(quoted["id"])

    for _ in range(2):
        fediverse.send(emil, "Update", quoted | {"quote": emil.note()["id"]})

    assert Tweet.objects.count() == 1


def test_a_post_does_not_quote_itself(fediverse, dora):
    note = dora.note()
    note["quote"] = note["id"]

    for type in ("Create", "Update"):
        fediverse.send(dora, type, note)

    assert state_of(note) == "link"


@pytest.mark.parametrize(
    "name", ["id", "type", "attributedTo", "interactingObject", "interactionTarget"]
)
def test_a_stamp_with_a_wrong_property_does_not_count(fediverse, dora, emil, quoted, note, name):
    stamp = add_stamp(emil, quoted["id"], note["id"], **{name: f"{emil.peer.url}/other"})

    fediverse.send(dora, "Create", note | {"quoteAuthorization": stamp})

    assert state_of(note) == "link"


def test_a_stamp_on_the_quoters_host_does_not_count(fediverse, dora, emil, quoted, note):
    stamp = add_stamp(dora, quoted["id"], note["id"], attributedTo=emil.uri)

    fediverse.send(dora, "Create", note | {"quoteAuthorization": stamp})

    assert state_of(note) == "link"


@pytest.mark.parametrize("is_stored", [True, False])
def test_a_restricted_post_is_never_embedded(fediverse, peer, dora, is_stored):
    restricted = dora.note("secret", to=dora.followers)
    peer.routes[urlsplit(restricted["id"]).path] = serve_json(restricted)
    if is_stored:
        fediverse.send(dora, "Create", restricted)

    note = fediverse.publish(dora, quote=restricted["id"])

    assert (state_of(note), Tweet.objects.count()) == ("link", 1 + is_stored)


def test_a_suspended_hosts_post_is_not_fetched(fediverse, dora, emil, note):
    fediverse.set_rule(emil.peer)

    fediverse.send(dora, "Create", note)

    assert (state_of(note), Tweet.objects.count()) == ("link", 1)


@pytest.mark.parametrize("next_version", [dict, edit_of])
@pytest.mark.parametrize("status", [404, 410])
def test_updates_add_and_drop_the_stamp(fediverse, dora, emil, note, next_version, status):
    fediverse.send(dora, "Create", without_stamp(note))
    assert state_of(note) == "link"

    fediverse.send(dora, "Update", note := next_version(note))
    assert state_of(note) == "embedded"

    remove_stamp(emil, note["quoteAuthorization"], status)
    fediverse.send(dora, "Update", without_stamp(next_version(note)))
    assert (state_of(note), tweet_of(note).edited_at) == ("detached", None)


def test_a_fetched_copy_checks_again_and_an_outage_changes_nothing(
    fediverse, dora, emil, note, fetch_again
):
    path = urlsplit(note["quoteAuthorization"]).path
    valid, states = emil.peer.routes[path], []

    for route in (respond(503), valid, respond(503), respond(410), valid):
        emil.peer.routes[path] = route
        fetch_again(note)
        states.append(state_of(note))

    assert states == ["link", "embedded", "embedded", "detached", "detached"]


@pytest.mark.parametrize("other", ["none", "own"])
def test_an_edit_that_drops_or_replaces_the_quote_detaches(fediverse, dora, note, other):
    fediverse.send(dora, "Create", note)

    uri = dora.note()["id"] if other == "own" else None
    fediverse.send(dora, "Update", edit_of(note, quote=uri))

    assert (state_of(note), Stamp.objects.count()) == ("detached", 0)


@pytest.mark.parametrize("order", [*permutations("CU"), *permutations("CUD")], ids="".join)
def test_the_create_the_stamp_and_its_delete_come_in_any_order(fediverse, dora, emil, note, order):
    stamp = note["quoteAuthorization"]
    fediverse.look_up(emil.uri)  # a stranger's `Delete` would wait
    activities = {
        "C": (dora, "Create", without_stamp(note)),
        "U": (dora, "Update", note),
        "D": (emil, "Delete", stamp),  # his server still serves it, as a cache may
    }

    for name in (*order, "C"):
        fediverse.send(*activities[name])

    is_revoked = "D" in order
    assert state_of(note) == ("detached" if is_revoked else "embedded")
    assert sum(Tweet.objects.values_list("num_quotes", flat=True)) == (not is_revoked)


def test_a_remote_quote_keeps_nothing_from_pruning(
    fediverse,
    dora,
    as_alice,
    quoted,
    note,
    fetch_again,
    wait,  # noqa: F811
):
    fediverse.send(dora, "Create", note)
    as_alice.post(f"/tweet/{tweet_of(note).id}/like")

    wait(31)
    assert Tweet.objects.get().uri == note["id"]

    fetch_again(note)
    assert (tweet_of(note).quote_of, tweet_of(quoted).num_quotes) == (tweet_of(quoted).id, 1)

    as_alice.delete(f"/tweet/{tweet_of(note).id}/like")
    wait(31)
    assert (Tweet.objects.count(), Stamp.objects.count()) == (0, 0)


def test_quotes_of_members_are_not_pruned(fediverse, dora, as_alice, post, wait):  # noqa: F811
    id = post()
    kept, detached = (fediverse.publish(dora, quote=tweet_uri(id)) for _ in range(2))
    as_alice.delete(f"/tweet/{id}/quotes/{tweet_of(detached).id}")

    wait(31)

    assert [*map(state_of, (kept, detached))] == ["embedded", "detached"]
