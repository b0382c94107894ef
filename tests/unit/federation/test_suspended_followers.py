"""A remote person whom our moderators suspend stops following the members."""

import pytest
from django.test import Client

from accounts import services as accounts
from accounts.models import Follow, FollowRequest, SuspendedFollower
from accounts.services.relations import suspended_followers
from common.fediverse.ids import user_uri
from common.ids import new_id
from moderation.models import Action
from tests.support.factories import UserFactory
from tests.support.features.federating import account_of, share
from tests.support.features.moderation import report
from tests.support.features.timelines import Person as Member
from tests.support.servers.peers import Person


@pytest.fixture
def settle(fediverse):
    def settle():
        suspended_followers.remove_suspended_followers()
        fediverse.run()
        fediverse.pass_time(minutes=1)
        fediverse.run()

    return settle


@pytest.fixture
def page(fediverse, alice, dora):
    """The moderators' page about dora, who follows alice."""
    fediverse.follow(dora, alice)
    return f"/admin/moderation/case/{account_of(dora).id}/change/"


@pytest.fixture
def decide(moderator, page):
    form = {"decide": "1", "reason": "spam"}
    return lambda kind: moderator.post(page, form | {"kind": kind, "seen": new_id()})


def test_follows_and_requests_end_for_good(
    fediverse, peer, alice, bob, dora, moderator, page, decide, settle
):
    accounts.update_profile(user_id=share(bob).id, locked=True)
    fediverse.send(dora, "Follow", user_uri(bob.id))
    fediverse.follow(neighbour := Person(peer, "nora"), alice)
    assert "does not bring those follows back" in moderator.get(page).text

    decide("suspend")
    settle()
    moderator.post(page, {"undo": Action.objects.get().id})

    rejecters = {activity["actor"] for activity in peer.take() if activity["type"] == "Reject"}
    assert rejecters == {user_uri(alice.id), user_uri(bob.id)}
    assert (Follow.objects.get().follower, FollowRequest.objects.count()) == (
        account_of(neighbour),
        0,
    )
    assert (account_of(dora).is_active, account_of(dora).num_following) == (True, 0)


def test_a_members_own_follow_stays(follow, alice, decide, settle):
    decide("suspend")
    settle()

    assert Follow.objects.get().follower == alice


def test_a_new_follow_counts_after_the_suspension(
    fediverse, alice, dora, moderator, page, decide, settle
):
    decide("suspend")
    settle()
    moderator.post(page, {"undo": Action.objects.get().id})

    fediverse.send(dora, "Follow", user_uri(alice.id))
    settle()

    assert Follow.objects.count() == 1


@pytest.mark.parametrize("cause", ["hiding", "their server", "a rule"])
def test_other_restrictions_keep_the_follow(fediverse, peer, dora, decide, settle, cause):
    if cause == "hiding":
        decide("limit")
    elif cause == "a rule":
        fediverse.set_rule(peer)
    else:
        dora.document["suspended"] = True
        fediverse.send(dora, "Update", dora.document)
    settle()

    assert (account_of(dora).is_active, Follow.objects.count()) == (cause == "hiding", 1)


def test_a_suspended_member_keeps_their_follows(alice, follow, settle):
    accounts.suspend(user_id=alice.id)
    settle()

    assert Follow.objects.count() == 1


def test_many_follows_end_in_batches(fediverse, dora, monkeypatch):
    monkeypatch.setattr(suspended_followers, "BATCH_SIZE", 2)
    for _ in range(5):
        fediverse.follow(dora, share(UserFactory.create()))
    accounts.suspend(user_id=account_of(dora).id)

    counts = []
    for _ in range(4):
        suspended_followers.remove_suspended_followers()
        counts.append(account_of(dora).num_following)

    assert counts == [3, 1, 0, 0]


def test_the_other_forms_say_so_first(moderator, bob, dora, page):
    report(Member(bob), account_of(dora))
    (administrator := Client()).force_login(UserFactory.create(is_staff=True, is_superuser=True))
    selection = {"action": "decide", "_selected_action": [account_of(dora).id]}

    queue = moderator.post("/admin/moderation/case/", selection).text
    members = administrator.get("/admin/accounts/user/").text

    assert "does not bring those follows back" in queue
    assert "remote people lose their follows" in members


def test_suspending_again_removes_a_follower_who_was_suspended_earlier(
    fediverse, alice, dora, settle
):
    fediverse.follow(dora, alice)
    accounts.suspend(user_id=account_of(dora).id)
    SuspendedFollower.objects.all().delete()  # release 0.6.0 wrote no such row
    (administrator := Client()).force_login(UserFactory.create(is_staff=True, is_superuser=True))

    selection = {"action": "suspend", "_selected_action": [account_of(dora).id]}
    administrator.post("/admin/accounts/user/", selection)
    settle()

    assert not Follow.objects.exists()
