"""Remote people follow, and local users accept, remove and block them."""

import pytest

from accounts import services as accounts
from accounts.models import Block, Follow, FollowRequest
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import Follower, Holder, Refresh
from federation.services.delivery import relations
from notifications.models import Notification
from tests.support.features.federating import account_of, share
from tests.support.features.follows import assert_counters_equal_rows
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import Person, verify


@pytest.mark.core
def test_a_follow_is_accepted_with_a_signed_activity(fediverse, peer, dora, alice):
    follow = fediverse.send(dora, "Follow", user_uri(alice.id))

    [accept] = peer.take()
    assert (accept["type"], accept["actor"]) == ("Accept", user_uri(alice.id))
    assert accept["object"] == {name: follow[name] for name in ("id", "type", "actor", "object")}
    verify(peer.received[-1], fediverse.get(user_uri(alice.id)).json()["publicKey"]["publicKeyPem"])
    assert Follow.objects.get().follower == account_of(dora)
    assert Notification.objects.get().kind == "follow"
    assert_counters_equal_rows()


@pytest.mark.core
def test_a_repeated_follow_gets_a_new_accept(fediverse, peer, dora, alice):
    follow = fediverse.send(dora, "Follow", user_uri(alice.id))
    fediverse.send(dora, "Follow", user_uri(alice.id), id=follow["id"])

    assert len({accept["id"] for accept in peer.take()}) == 2
    assert Follow.objects.count() == 1


@pytest.mark.parametrize(
    ("decide", "response"),
    [(accounts.accept_request, "Accept"), (accounts.refuse_request, "Reject")],
)
def test_a_locked_account_decides(fediverse, peer, dora, alice, post, decide, response):
    accounts.update_profile(user_id=alice.id, locked=True)
    fediverse.send(dora, "Follow", user_uri(alice.id))
    follow = fediverse.send(dora, "Follow", user_uri(alice.id))
    post(visibility="public")
    fediverse.run()
    assert (peer.take(), FollowRequest.objects.count()) == ([], 1)

    decide(user_id=alice.id, target_id=account_of(dora).id)
    fediverse.run()

    [activity] = peer.take()
    assert (activity["type"], activity["object"]["id"]) == (response, follow["id"])


@pytest.mark.parametrize("form", ["object", "id", "another id"])
def test_an_undo_ends_the_follow_without_a_response(fediverse, peer, dora, alice, form):
    follow = fediverse.follow(dora, alice)
    forms = {"object": follow, "id": follow["id"], "another id": follow | {"id": f"{peer.url}/new"}}

    fediverse.send(dora, "Undo", forms[form])

    assert (Follow.objects.count(), Follower.objects.count(), peer.take()) == (0, 0, [])


def test_a_late_undo_of_an_earlier_follow_changes_nothing(fediverse, dora, alice):
    earlier_follow = fediverse.follow(dora, alice)
    fediverse.follow(dora, alice)

    fediverse.send(dora, "Undo", earlier_follow)

    assert Follow.objects.count() == 1


def test_removing_a_follower_sends_a_reject_and_a_short_block(fediverse, peer, dora, alice, post):
    fediverse.follow(dora, alice)

    accounts.remove_follower(user_id=alice.id, target_id=account_of(dora).id)
    post()
    fediverse.run()

    reject, block, undo = peer.take()
    assert (reject["type"], block["type"], undo["type"]) == ("Reject", "Block", "Undo")
    assert (block["object"], undo["object"]["id"]) == (dora.uri, block["id"])


def test_a_block_is_sent_and_undone_under_one_id(fediverse, peer, dora, alice, as_alice):
    fediverse.follow(dora, alice)

    assert as_alice.post(f"/users/{dora.handle}/block").status_code == 200
    fediverse.run()
    as_alice.delete(f"/users/{dora.handle}/block")
    fediverse.run()

    reject, block, undo = peer.take()
    assert (reject["type"], block["type"], undo["object"]["id"]) == ("Reject", "Block", block["id"])


@pytest.mark.core
def test_a_blocked_person_cannot_follow_like_or_fetch(fediverse, peer, dora, alice, as_alice, post):
    tweet_id = post()
    fediverse.run()
    fediverse.follow(dora, alice)
    as_alice.post(f"/users/{dora.handle}/block")
    fediverse.run()
    peer.take()

    fediverse.send(dora, "Follow", user_uri(alice.id))
    fediverse.send(dora, "Like", tweet_uri(tweet_id))

    assert peer.take_types() == ["Reject"]
    assert as_alice.get(f"/tweet/{tweet_id}").json()["tweet"]["num_likes"] == 0
    assert fediverse.get(tweet_uri(tweet_id), dora).status_code == 404


def test_a_block_stays_here_until_its_user_shares(fediverse, peer, dora, alice, bob):
    fediverse.follow(dora, alice)

    accounts.block(user_id=bob.id, target_id=account_of(dora).id)
    fediverse.run()
    assert peer.take() == []

    share(bob)
    fediverse.run()
    assert peer.take_types() == ["Block"]


@pytest.mark.core
def test_a_remote_block_ends_the_follow_until_it_is_undone(fediverse, peer, dora, alice):
    fediverse.follow(dora, alice)

    block = fediverse.send(dora, "Block", user_uri(alice.id))
    assert (Block.objects.count(), Follow.objects.count(), peer.take()) == (1, 0, [])

    accounts.suspend(user_id=account_of(dora).id)
    fediverse.send(dora, "Undo", block)
    assert not Block.objects.exists()


@pytest.mark.parametrize("switches", [[False], [False, True]])
def test_switching_off_ends_all_remote_follows(
    fediverse, peer, alice, as_alice, monkeypatch, switches
):
    monkeypatch.setattr(relations, "_SLICE_SIZE", 2)
    for name in ("dora", "emil", "fay"):
        fediverse.follow(Person(peer, name), alice)

    for federates in switches:
        assert (
            as_alice.patch("/users/me", {"federates": federates}).json()["user"]["federates"]
            is federates
        )
    fediverse.run()

    assert peer.take_types().count("Reject") == 3
    assert not Follow.objects.exists()


def test_after_switching_off_a_user_sends_only_rejections(
    fediverse, peer, dora, alice, bob, as_alice
):
    fediverse.follow(dora, alice)
    as_alice.patch("/users/me", {"federates": False})
    fediverse.run()
    assert sorted(peer.take_types()) == ["Block", "Reject", "Undo", "Update"]

    as_alice.patch("/users/me", {"bio": "new"})
    fediverse.send(dora, "Follow", user_uri(alice.id))
    fediverse.send(dora, "Follow", user_uri(bob.id))  # bob has never shared

    assert peer.take_types() == ["Reject"]


def test_a_profile_that_cannot_be_read_does_not_delay_an_undo(fediverse, peer, dora, alice):
    follow = fediverse.follow(dora, alice)
    peer.routes[dora.path] = respond(503)

    fediverse.send(dora, "Update", dora.uri)
    fediverse.send(dora, "Update", dora.uri)
    fediverse.send(dora, "Undo", follow)

    assert not Follow.objects.exists()
    assert sorted(Refresh.objects.values_list("subject", flat=True)) == ["again", "profile"]


def test_a_new_inbox_replaces_the_old_one(fediverse, dora, alice):
    fediverse.follow(dora, alice)

    dora.document["endpoints"] = None
    fediverse.send(dora, "Update", dora.uri)

    assert Holder.objects.get().inbox == Follower.objects.get().inbox == f"{dora.uri}/inbox"
