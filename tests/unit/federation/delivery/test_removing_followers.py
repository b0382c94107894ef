"""Removing a follower ends their follow on their server, and the member's own follow survives."""

from collections import deque
from datetime import timedelta

import pytest
from django.utils import timezone

from accounts import services as accounts
from common.fediverse.ids import user_uri
from federation.models import Delivery
from tests.support.features.beliefs import read_ours, read_theirs
from tests.support.features.federating import account_of
from tests.support.servers.profiles import GOTOSOCIAL, MASTODON, MISSKEY


@pytest.fixture
def server(request, serve):
    return serve(getattr(request, "param", GOTOSOCIAL))


@pytest.fixture
def xia(server, alice):
    """A person who follows alice, and whom alice follows."""
    xia = server.add_person("xia")
    server.follow(xia, user_uri(alice.id))
    server.settle()
    accounts.follow(follower_id=alice.id, following_id=account_of(xia).id)
    server.settle()
    assert server.take_types() == ["Accept", "Follow"]
    return xia


@pytest.fixture
def pair(server, alice, xia):
    """The arguments by which alice has just removed xia."""
    pair = {"user_id": alice.id, "target_id": account_of(xia).id}
    accounts.remove_follower(**pair)
    server.settle()
    assert server.take_types() == ["Reject"]
    return pair


def wait(server):
    """Returns what the server gets once the wait for its confirmation has passed."""
    server.network.end_pauses()
    server.settle()
    assert read_ours(server) == read_theirs(server)
    return server.take_types()


@pytest.mark.parametrize(
    ("server", "types"),
    [
        (MASTODON, []),
        (GOTOSOCIAL, ["Block", "Undo", "Follow"]),
        (MISSKEY, ["Block", "Undo", "Follow"]),
    ],
    indirect=["server"],
)
def test_the_members_own_follow_survives(server, alice, xia, pair, types):
    assert wait(server) == types
    assert server.accepted == {(user_uri(alice.id), xia.uri)}


def test_only_the_short_block_waits_for_thirty_seconds(server, alice, pair, post):
    emil = server.add_person("emil")
    server.follow(emil, user_uri(alice.id))
    server.settle()
    post()
    server.settle()

    assert server.take_types() == ["Accept", "Create"]
    [until] = {row.waits_until for row in Delivery.objects.all()}
    assert timedelta(seconds=15) < until - timezone.now() <= timedelta(seconds=30)


@pytest.mark.parametrize("server", [MASTODON], indirect=True)
def test_the_reject_that_a_short_block_causes_does_not_end_the_new_follow(server, alice, xia):
    accounts.remove_follower(user_id=alice.id, target_id=account_of(xia).id)
    server.network.run()  # the server's confirmation is late

    assert wait(server) == ["Reject", "Block", "Undo", "Follow"]
    assert server.accepted == {(user_uri(alice.id), xia.uri)}


def test_a_removed_member_confirms_the_reject(server, alice, xia):
    server.remove_follower(xia, user_uri(alice.id))
    server.settle()

    [undo] = server.peer.take()
    assert (undo["type"], undo["object"]["type"]) == ("Undo", "Follow")
    assert wait(server) == []


def test_the_follow_ends_if_the_new_one_is_rejected(server, alice, xia, pair):
    wait(server)

    server.remove_follower(xia, user_uri(alice.id))
    server.settle()

    assert read_ours(server).follows == set()


def test_a_real_block_during_the_wait_is_not_undone(server, alice, xia, pair):
    accounts.block(**pair)
    server.settle()

    wait(server)

    assert [*server.blocks] == [(user_uri(alice.id), xia.uri)]


def test_a_member_who_unfollows_during_the_wait_does_not_follow_again(server, alice, pair):
    accounts.unfollow(follower_id=alice.id, following_id=pair["target_id"])
    server.settle()

    assert (wait(server), server.follows) == (["Undo", "Block", "Undo"], {})


@pytest.mark.parametrize("server", [MISSKEY], indirect=True)
def test_a_person_who_follows_again_during_the_wait_gets_no_block(server, alice, xia, pair):
    server.follow(xia, user_uri(alice.id))
    server.settle()

    assert (wait(server), len(server.accepted)) == (["Accept"], 2)


def test_a_short_block_whose_response_is_lost_is_still_undone(server, alice, xia, pair):
    server.failures[xia.document["inbox"]] = 504
    server.network.end_pauses()
    server.settle()
    server.failures.clear()

    assert wait(server) == ["Block", "Block", "Undo", "Follow"]


@pytest.mark.parametrize("server", [MISSKEY], indirect=True)
class TestRejectsWithMadeUpIds:
    @pytest.mark.parametrize("order", [["Reject", "Accept"], ["Accept", "Reject"]], ids="-".join)
    def test_the_renewed_follow_survives_in_either_order(self, server, alice, xia, pair, order):
        server.network.end_pauses()
        server.network.run()
        responses = {activity["type"]: (person, activity) for person, activity in server.outbox}
        server.outbox = deque(responses[type] for type in order)

        server.settle()

        assert read_ours(server).follows == server.accepted == {(user_uri(alice.id), xia.uri)}

    def test_the_renewed_follow_survives_while_it_is_queued(self, server, alice, xia, pair):
        server.network.end_pauses()
        server.network.run_now()
        server.network.pass_time(minutes=10)

        server.settle()

        assert read_ours(server).follows == server.accepted == {(user_uri(alice.id), xia.uri)}

    @pytest.mark.parametrize("minutes", [0, 10])
    def test_a_second_follow_survives_the_response_to_the_undo(self, server, alice, xia, minutes):
        for act in (accounts.unfollow, accounts.follow):
            act(follower_id=alice.id, following_id=account_of(xia).id)
            server.network.run()
        server.network.pass_time(minutes=minutes)

        server.settle()

        assert read_ours(server).follows == read_theirs(server).follows
        assert (user_uri(alice.id), xia.uri) in server.accepted

    def test_a_removal_counts_a_minute_after_the_renewal(self, server, alice, xia, pair):
        wait(server)
        server.network.pass_time(minutes=1)

        server.remove_follower(xia, user_uri(alice.id))
        server.settle()

        assert read_ours(server).follows == set()

    def test_a_first_follow_can_be_removed_at_once(self, server, alice, xia):
        server.remove_follower(xia, user_uri(alice.id))
        server.settle()

        assert read_ours(server).follows == {(xia.uri, user_uri(alice.id))}
