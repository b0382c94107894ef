"""dora, on another server, follows alice."""

import pytest
from django.core.management import CommandError, call_command

from accounts import services as accounts
from accounts.models import Follow, FollowRequest, User
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import Actor, Follower, Holder, Key, ReceivedActivity
from federation.services.pruning import prune_federation
from media.models import Media
from messaging.broker import broker
from messaging.pairing import storage
from messaging.relay import relay_all
from messaging.worker import workers
from tests.support.features.federating import account_of, share
from tests.support.samples.media import photo
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import Person
from tweets.models import Like, Tweet


@pytest.fixture
def follow(fediverse, scenario, dora, alice):
    storage.adopt()
    return fediverse.follow(dora, share(alice))


@pytest.fixture
def repair(follow, audit, fediverse, scenario):
    """Repairs the only difference and returns it. Afterwards all checks must be clean."""

    def repair():
        [line] = audit(only=["federation"])
        fediverse.run()
        scenario.expect_no_differences()
        return line

    return repair


@pytest.fixture
def delete(django_capture_on_commit_callbacks):
    """Deletes an account, and stores its revocation in Redis as a commit would."""

    def delete(user):
        with django_capture_on_commit_callbacks(execute=True):
            accounts.delete_user(user_id=user.id)

    return delete


def lose_events():
    """Lets all workers but federation's handle the pending events."""
    while relay_all(broker()):
        broker().purge("federation")
        while sum(broker().run_once(worker) for worker in workers().values()):
            pass


def test_the_check_is_absent_while_federation_is_off(scenario, capsys):
    scenario.expect_no_differences()

    assert "federation" not in capsys.readouterr().out


def test_remote_people_cause_no_differences(
    follow, fediverse, scenario, peer, alice, carol, delete
):
    peer.routes["/avatar"] = respond(200, photo(), {"Content-Type": "image/jpeg"})
    emil = Person(peer, "emil", icon={"type": "Image", "url": f"{peer.url}/avatar"})
    accounts.update_profile(user_id=share(carol).id, locked=True)
    tweet = tweet_uri(scenario.alice.post("hello"))
    fediverse.send(emil, "Like", tweet)
    fediverse.send(emil, "Announce", tweet)
    fediverse.send(emil, "Follow", user_uri(carol.id))
    emil_id = account_of(emil).id
    assert all(m.objects.filter(user_id=emil_id) for m in (Like, Tweet, Media, FollowRequest))
    scenario.expect_no_differences()

    accounts.accept_request(user_id=carol.id, target_id=emil_id)
    scenario.expect_no_differences()
    fediverse.set_rule(peer, "suspend")
    scenario.expect_no_differences()
    fediverse.lift_rules()
    scenario.expect_no_differences()
    fediverse.send(emil, "Delete", emil.uri)
    scenario.expect_no_differences()
    delete(alice)
    scenario.expect_no_differences()


def test_a_deleted_user_without_holders_causes_no_differences(
    follow, fediverse, scenario, carol, delete
):
    share(carol)
    assert fediverse.get(tweet_uri(scenario.carol.post("hello"))).status_code == 200

    delete(carol)

    scenario.expect_no_differences()


def test_a_missing_follower_is_copied_again(repair, follow):
    Follower.objects.all().delete()

    assert "is missing among the remote followers" in repair()
    assert Follower.objects.get(is_accepted=True).follow_uri == follow["id"]


def test_a_missing_follower_of_a_user_who_stopped_sharing_is_rejected(repair, peer, alice):
    Follower.objects.all().delete()
    accounts.update_profile(user_id=alice.id, federates=False)
    lose_events()

    repair()

    assert peer.take_types() == ["Reject"]


def test_a_follow_without_its_activity_ends(repair, dora):
    Follower.objects.all().delete()
    ReceivedActivity.objects.all().delete()

    assert "has no Follow activity" in repair()
    assert not Follow.objects.filter(follower=account_of(dora))


def test_a_half_applied_activity_is_no_difference(follow, fediverse, scenario, dora):
    fediverse.post(dora, dora.activity("Undo", follow))
    Follower.objects.all().delete()

    scenario.expect_no_differences()


def test_a_lost_removal_is_sent(repair, peer, dora, alice):
    accounts.remove_follower(user_id=alice.id, target_id=account_of(dora).id)
    lose_events()

    assert f"no longer follows {alice.id}" in repair()
    assert peer.take_types() == ["Reject", "Block", "Undo"]


def test_a_lost_acceptance_is_sent(repair, peer):
    Follower.objects.update(is_accepted=False)

    assert "has the wrong state" in repair()
    assert peer.take_types() == ["Accept"]


def test_a_request_stops_counting_as_a_follow(repair, fediverse, peer, dora, carol):
    accounts.update_profile(user_id=share(carol).id, locked=True)
    fediverse.send(dora, "Follow", user_uri(carol.id))
    Follower.objects.update(is_accepted=True)

    assert "has the wrong state" in repair()
    assert (Follower.objects.get(user_id=carol.id).is_accepted, peer.take()) == (False, [])


def test_an_account_without_an_actor_is_deleted_only_with_consent(repair, dora):
    Actor.objects.all().delete()
    with pytest.raises(CommandError, match=r"would delete remote people \(1\)"):
        call_command("audit", wait=0, repair=True, only=["federation"])

    assert "has an account but no actor" in repair()
    assert not User.objects.filter(handle=dora.handle)


def test_an_actor_without_an_account_is_deleted(repair, dora):
    accounts.delete_user(user_id=account_of(dora).id)
    lose_events()

    assert "has an actor but no account" in repair()
    assert not Actor.objects.exists()


def test_a_lost_deletion_is_sent_and_then_erased(repair, peer, alice, delete):
    delete(alice)
    lose_events()

    assert "is deleted, but not for other servers" in repair()
    assert peer.take_types() == ["Delete"]
    while prune_federation():
        pass
    assert not any(model.objects.filter(user_id=alice.id) for model in (Follower, Holder, Key))
