"""Members follow people on other servers."""

import pytest

from accounts import services as accounts
from accounts.models import Follow, FollowRequest
from common.errors import Invalid
from common.fediverse.ids import user_uri
from federation.models import SentFollow
from tests.support.features.federating import account_of, share, tweet_of
from tests.support.servers.peers import Person
from tweets.models import Tweet
from upkeep.auditing import federation as audit


@pytest.fixture
def pair(fediverse, alice, dora):
    return {"follower_id": alice.id, "following_id": fediverse.look_up(dora.handle).result_id}


def test_asking_twice_does_not_accept_a_request(fediverse, peer, dora, pair, as_alice):
    accounts.follow(**pair)
    accounts.follow(**pair)
    fediverse.run()
    secret = fediverse.publish(dora, to=dora.followers)

    assert peer.take_types() == ["Follow"]
    assert not Follow.objects.exists()
    assert as_alice.get(f"/tweet/{tweet_of(secret).id}").status_code == 404


def test_unlocking_a_remote_profile_does_not_accept_a_request(fediverse, dora, pair):
    accounts.follow(**pair)
    for is_locked in (True, False):
        dora.document["manuallyApprovesFollowers"] = is_locked
        fediverse.send(dora, "Update", dora.uri)

    assert (Follow.objects.count(), account_of(dora).unlocking) == (0, False)


@pytest.mark.parametrize("form", ["whole", "id", "made-up id"])
def test_the_host_accepts_a_request(fediverse, peer, dora, pair, feed, form):
    accounts.follow(**pair)
    fediverse.run()
    [follow] = peer.take()
    fediverse.publish(dora, "overtakes the Accept", to=dora.followers)
    forms = {"whole": follow, "id": follow["id"], "made-up id": follow | {"id": f"{peer.url}/1"}}

    fediverse.send(dora, "Accept", forms[form])

    assert (feed(), account_of(dora).num_followers) == (["overtakes the Accept"], 1)


@pytest.mark.core
def test_nobody_else_accepts_a_request(fediverse, peer, pair):
    accounts.follow(**pair)
    fediverse.run()

    fediverse.send(Person(peer, "mallory"), "Accept", peer.take()[0])

    assert not Follow.objects.exists()


def test_a_new_request_needs_a_new_accept(fediverse, peer, dora, follow, pair):
    accounts.unfollow(**pair)
    accounts.follow(**pair)
    fediverse.run()

    fediverse.send(dora, "Accept", follow)

    undo, new_follow = peer.take()
    assert undo["object"]["id"] == follow["id"] != new_follow["id"]
    assert (Follow.objects.count(), FollowRequest.objects.count()) == (0, 1)


@pytest.mark.parametrize(
    "steps",
    [
        ["reject"],
        ["undo accept"],
        ["block", "unblock"],
        ["unblock", "block"],
        ["unblock by id", "block"],
    ],
)
def test_a_removed_follower_reads_no_more(
    fediverse, dora, alice, bob, as_alice, follow, feed, steps
):
    fediverse.follow_remote(share(bob), dora)
    earlier = fediverse.publish(dora, "earlier", to=dora.followers)
    assert feed() == ["earlier"]
    block = dora.activity("Block", user_uri(alice.id))
    activities = {
        "reject": dora.activity("Reject", follow),
        "undo accept": dora.activity("Undo", dora.activity("Accept", follow)),
        "block": block,
        "unblock": dora.activity("Undo", block),
        "unblock by id": dora.activity("Undo", block["id"]),
    }

    for step in steps:
        fediverse.post(dora, activities[step])
    fediverse.send(dora, "Accept", follow)
    later = fediverse.publish(dora, "later", to=dora.followers)

    assert feed() == []
    assert {
        as_alice.get(f"/tweet/{tweet_of(note).id}").status_code for note in (earlier, later)
    } == {404}


@pytest.mark.core
def test_following_needs_consent(pair, bob):
    with pytest.raises(Invalid, match="Share with other servers"):
        accounts.follow(**pair | {"follower_id": bob.id})


@pytest.mark.parametrize("switches", [[False], [False, True]])
def test_switching_off_ends_the_own_follows(fediverse, peer, alice, follow, switches):
    fediverse.pass_time(seconds=5)
    for federates in switches:
        accounts.update_profile(user_id=alice.id, federates=federates)
    fediverse.run()

    assert peer.take()[0]["object"]["id"] == follow["id"]
    assert (Follow.objects.count(), SentFollow.objects.count()) == (0, 0)


def test_a_deleted_account_sends_only_its_delete(fediverse, peer, dora, alice, as_alice, follow):
    as_alice.post(f"/tweet/{tweet_of(fediverse.publish(dora)).id}/like")
    fediverse.run()

    accounts.delete_user(user_id=alice.id)
    fediverse.run()

    assert (peer.take_types(), SentFollow.objects.count()) == (["Like", "Delete"], 0)


def test_lifting_a_suspension_restores_follows_and_posts(fediverse, peer, dora, follow, feed):
    fediverse.publish(dora, to=dora.followers)
    fediverse.set_rule(peer)
    assert feed() == []

    fediverse.lift_rules()

    assert (feed(), peer.take()) == (["hello"], [])


def test_a_deleted_person_takes_their_posts_along(fediverse, dora, follow, alice):
    fediverse.publish(dora)

    fediverse.send(dora, "Delete", dora.uri)

    alice.refresh_from_db()
    assert (Tweet.objects.count(), SentFollow.objects.count(), alice.num_following) == (0, 0, 0)


def test_the_audit_sends_a_lost_follow_again(fediverse, peer, follow):
    SentFollow.objects.all().delete()

    audit.repair([finding for page in audit.find() for finding in page.findings])
    fediverse.run()

    assert peer.take_types() == ["Follow"]
    assert not any(page.findings for page in audit.find())
