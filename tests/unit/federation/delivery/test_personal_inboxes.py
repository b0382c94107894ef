"""One person's inbox neither silences their server, nor keeps anything from it."""

from datetime import timedelta

import pytest
from django.db.models import F
from django.utils import timezone

from accounts import services as accounts
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import Delivery, FailingInbox, Holder, Host, Key, Lane
from federation.services.delivery import spacing
from federation.services.pruning import prune_federation
from tests.support.features.beliefs import read_ours, read_theirs
from tests.support.features.federating import account_of, share
from tests.support.servers.loopback_sites import respond
from tests.support.servers.profiles import GOTOSOCIAL


@pytest.fixture
def server(serve):
    return serve(GOTOSOCIAL)


@pytest.fixture
def add_follower(server, alice):
    def add_follower(name, user=alice):
        person = server.add_person(name)
        server.follow(person, user_uri(user.id))
        server.settle()
        assert server.take_types() == ["Accept"]
        return person

    return add_follower


@pytest.fixture
def xia(add_follower):
    return add_follower("xia")


@pytest.fixture
def yuki(add_follower, bob):
    """A person on xia's server whom the site knows, and who does not follow alice."""
    return add_follower("yuki", share(bob))


def wait(server):
    server.network.end_pauses()
    server.settle()


def list_requests(server, person):
    return [request for request in server.peer.received if request.path == f"{person.path}/inbox"]


@pytest.mark.parametrize("status", [401, 503])
def test_a_failing_inbox_delays_nobody_else_and_keeps_its_order(
    server, xia, add_follower, post, status
):
    add_follower("zoe")
    server.failures[xia.document["inbox"]] = status
    uris = []
    for text in ("one", "two", "three"):
        uris.append(tweet_uri(post(text)))
        server.settle()
    assert server.take_types() == ["Create"] * 3
    assert len(list_requests(server, xia)) == 2  # the `Accept`, and one attempt

    server.failures.clear()
    wait(server)

    assert [create["object"]["id"] for create in server.peer.take()] == uris
    assert (FailingInbox.objects.count(), Lane.objects.count()) == (0, 0)


def test_a_waiting_post_is_dropped_if_its_author_is_suspended_meanwhile(
    server, alice, xia, yuki, post
):
    server.failures[xia.document["inbox"]] = 503
    post()
    server.settle()
    assert Delivery.objects.exclude(waits_for="").exists()

    accounts.suspend(user_id=alice.id)
    server.settle()
    server.failures.clear()
    wait(server)

    assert "Create" not in server.take_types()
    assert not Delivery.objects.exists()


def test_an_inbox_that_keeps_failing_never_pauses_its_host(server, xia, yuki, post):
    server.failures[xia.document["inbox"]] = 503
    post()
    for _ in range(4):
        wait(server)

    pause = FailingInbox.objects.get().paused_until - timezone.now()
    assert pause.total_seconds() == pytest.approx(120, abs=15)
    assert (Host.objects.get().paused_until, Host.objects.get().failing_since) == (None, None)


def test_a_server_whose_only_known_inbox_fails_is_failing(server, xia, post):
    server.failures[xia.document["inbox"]] = 502
    post()
    server.settle()

    assert Host.objects.get().failing_since is not None


@pytest.mark.parametrize(("status", "attempts"), [(429, 1), (503, 3)])
def test_a_429_or_several_failing_inboxes_pause_the_host(
    server, add_follower, post, status, attempts
):
    for number in range(4):
        server.failures[add_follower(f"person{number}").document["inbox"]] = status
    server.peer.received.clear()

    post()
    server.settle()

    assert len(server.peer.received) == attempts
    assert Host.objects.get().paused_until > timezone.now()


def test_several_broken_inboxes_do_not_starve_one_that_works(server, add_follower, post):
    people = [add_follower(f"person{number}") for number in range(4)]
    for inbox in sorted(person.document["inbox"] for person in people)[:3]:
        server.failures[inbox] = 503
    post()
    server.settle()

    wait(server)

    assert (server.take_types(), Host.objects.get().failing_since) == (["Create"], None)


def test_a_personal_inbox_that_responds_to_everything_with_500_loses_nothing(server, xia, post):
    server.failures[xia.document["inbox"]] = 500
    post()
    for _ in range(8):
        wait(server)

    server.failures.clear()
    wait(server)

    assert server.take_types() == ["Create"]


def test_a_request_ends_the_pause_of_an_inbox(server, xia, alice, post):
    server.failures[xia.document["inbox"]] = 502
    post()
    server.settle()
    server.failures.clear()

    server.unfollow(xia, user_uri(alice.id))
    server.follow(xia, user_uri(alice.id))
    server.settle()

    assert server.take_types() == ["Create", "Accept"]


def test_a_request_does_not_end_a_pause_that_an_inbox_has_asked_for(server, xia, post):
    server.peer.routes[f"{xia.path}/inbox"] = respond(503, headers={"Retry-After": "600"})
    uri = tweet_uri(post())
    server.settle()

    server.like(xia, uri)
    server.settle()

    assert len(list_requests(server, xia)) == 2  # the `Accept`, and one attempt


class TestARemovalThatCannotArrive:
    @pytest.fixture
    def remove_xia(self, server, alice, xia, add_follower):
        def remove_xia(status=503, act=accounts.remove_follower):
            server.failures[xia.document["inbox"]] = status
            act(user_id=alice.id, target_id=account_of(xia).id)
            server.settle()

        add_follower("zoe")
        return remove_xia

    @pytest.mark.parametrize(
        ("status", "act"), [(500, accounts.remove_follower), (503, accounts.block)]
    )
    def test_a_post_for_followers_waits_until_it_has_arrived(
        self, server, remove_xia, post, monkeypatch, status, act
    ):
        monkeypatch.setattr(spacing, "MAX_WAITS", 2)
        remove_xia(status, act)
        post(visibility="followers")
        for _ in range(7):
            wait(server)
        assert server.take_types() == []

        server.failures.clear()
        wait(server)

        *removal, last_type = (type for type in server.take_types() if type != "Undo")
        assert ({"Reject", "Block"} <= {*removal}, last_type) == (True, "Create")

    def test_the_post_goes_when_a_request_ends_the_pause(self, server, xia, remove_xia, post):
        public_uri = tweet_uri(post())
        server.settle()
        remove_xia()
        for _ in range(5):
            wait(server)
        uri = tweet_uri(post(visibility="followers"))
        server.settle()
        assert uri not in server.copies
        server.failures.clear()

        server.like(xia, public_uri)
        server.settle()

        assert uri in server.copies

    def test_the_post_goes_when_the_removal_is_given_up(self, server, xia, remove_xia, post):
        remove_xia()
        post(visibility="followers")
        server.settle()
        assert server.take_types() == []

        server.failures[xia.document["inbox"]] = 410
        wait(server)

        assert server.take_types() == ["Create"]

    def test_other_posts_do_not_wait(self, server, yuki, remove_xia, post, bob, sign_in):
        remove_xia()

        post("for everybody")
        post("psst", recipient_ids=[str(account_of(yuki).id)])
        post("by bob", visibility="followers", client=sign_in(bob))
        server.settle()

        assert server.take_types() == ["Create"] * 3


@pytest.fixture
def tweet_id(server, xia, alice, post):
    """A tweet that xia's server got before xia blocked alice."""
    id = post()
    server.settle()
    server.block(xia, user_uri(alice.id))
    server.settle()
    assert server.take_types() == ["Create"]
    return id


@pytest.mark.parametrize("change", ["delete", "edit", "profile", "unshare", "delete account"])
def test_a_change_reaches_the_server_of_a_blocker(server, alice, as_alice, yuki, tweet_id, change):
    type, make_change = {
        "delete": ("Delete", lambda: as_alice.delete(f"/tweet/{tweet_id}")),
        "edit": ("Update", lambda: as_alice.patch(f"/tweet/{tweet_id}", {"content": "better"})),
        "profile": ("Update", lambda: accounts.update_profile(user_id=alice.id, bio="new")),
        "unshare": ("Update", lambda: accounts.update_profile(user_id=alice.id, federates=False)),
        "delete account": ("Delete", lambda: accounts.delete_user(user_id=alice.id)),
    }[change]

    make_change()
    server.settle()

    assert (server.take_types(), Delivery.objects.count()) == ([type], 0)
    assert Holder.objects.get(user_id=alice.id).inbox == yuki.document["inbox"]


def test_an_undone_repost_reaches_the_server_of_a_blocker(server, xia, yuki, alice, as_alice, post):
    path = f"/tweet/{post()}/repost"
    as_alice.post(path)
    server.settle()
    server.block(xia, user_uri(alice.id))
    server.settle()

    as_alice.delete(path)
    server.settle()

    assert server.take_types() == ["Create", "Announce", "Undo"]


@pytest.mark.parametrize("status", [404, 410])
def test_a_deletion_tries_three_other_inboxes_and_then_waits(
    server, xia, add_follower, bob, as_alice, post, status
):
    for number in range(5):
        add_follower(f"person{number}", share(bob))
    id = post()
    server.settle()
    server.failures = dict.fromkeys(server.list_inboxes(), status)
    server.peer.received.clear()

    as_alice.delete(f"/tweet/{id}")
    server.settle()
    assert len({request.path for request in server.peer.received}) == len(server.peer.received) == 4
    assert Delivery.objects.get().waits_until > timezone.now() + timedelta(hours=22)

    server.failures.clear()
    wait(server)
    assert server.copies == {}


def test_a_deletion_that_no_inbox_takes_goes_when_the_block_ends(
    server, xia, alice, as_alice, tweet_id
):
    as_alice.delete(f"/tweet/{tweet_id}")
    server.settle()
    assert [*server.copies] == [tweet_uri(tweet_id)]

    server.unblock(xia, user_uri(alice.id))
    server.settle()

    assert server.copies == {}


def test_the_deletion_of_a_message_goes_to_nobody_else(server, xia, yuki, alice, as_alice, post):
    id = post("psst", recipient_ids=[str(account_of(xia).id)])
    server.settle()
    server.block(xia, user_uri(alice.id))
    server.settle()

    as_alice.delete(f"/tweet/{id}")
    server.settle()
    assert server.take_types() == ["Create"]

    server.unblock(xia, user_uri(alice.id))
    server.settle()
    assert server.take_types() == ["Delete"]


def test_an_edit_that_removes_one_reader_leaves_the_tweet_to_another(
    server, xia, yuki, as_alice, post
):
    id = post(f"hello @{yuki.handle}", visibility="followers")
    server.settle()

    as_alice.patch(f"/tweet/{id}", {"content": "hello"})
    server.settle()

    assert server.copies[tweet_uri(id)]["content"] == "<p>hello</p>"


@pytest.mark.parametrize(
    "steps",
    [
        ["we block", "they block", "we unblock"],
        ["they block", "we block"],
        ["they block", "we block", "we unblock"],
        ["we block", "they block", "we unblock", "we block"],
    ],
)
def test_blocks_that_cross_end_as_they_stand_here(server, xia, alice, steps):
    pair = {"user_id": alice.id, "target_id": account_of(xia).id}
    actions = {
        "we block": lambda: accounts.block(**pair),
        "we unblock": lambda: accounts.unblock(**pair),
        "they block": lambda: server.block(xia, user_uri(alice.id)),
    }
    for step in steps:
        actions[step]()
        server.settle()
    for _ in range(2):  # her block outlasts the lifetime of a delivery
        Delivery.objects.update(expires_at=F("expires_at") - timedelta(days=60))
        prune_federation()
        wait(server)

    server.unblock(xia, user_uri(alice.id))
    server.settle()

    assert read_theirs(server) == read_ours(server)
    assert not Delivery.objects.exists()


def test_a_kept_block_does_not_keep_a_deleted_members_key(server, xia, yuki, alice, tweet_id):
    accounts.block(user_id=alice.id, target_id=account_of(xia).id)
    server.settle()

    accounts.delete_user(user_id=alice.id)
    server.settle()
    while prune_federation():
        pass

    assert not Key.objects.filter(user_id=alice.id).exists()
