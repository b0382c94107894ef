"""An activity keeps its distance from the one that it builds on, and delays nothing else."""

import pytest

from accounts import services as accounts
from common.fediverse.ids import tweet_uri, user_uri
from common.text.length import MAX_THREAD_POSTS
from federation.models import Delivery, Hold, Wait
from federation.services.delivery import quotes, spacing
from federation.services.pruning import prune_federation
from tests.support.draining import drain
from tests.support.features.beliefs import read_ours, read_theirs
from tests.support.features.federating import account_of, tweet_of
from tests.support.servers.profiles import GOTOSOCIAL, MASTODON, MISSKEY


@pytest.fixture
def server(request, serve):
    return serve(getattr(request, "param", MASTODON))


def add_follower(server, member, name):
    person = server.add_person(name)
    server.follow(person, user_uri(member.id))
    server.settle()
    server.network.pass_time(seconds=5)
    server.take_types()
    return person


@pytest.fixture
def xia(server, alice):
    """A person who has followed alice for a while."""
    return add_follower(server, alice, "xia")


@pytest.fixture
def pair(alice, xia):
    return {"user_id": alice.id, "target_id": account_of(xia).id}


@pytest.fixture
def her_post(server, alice, xia):
    note = server.post(xia, "Snow", mentions=[user_uri(alice.id)])
    server.settle()
    return tweet_of(note)


def send_after(server, seconds=0):
    """Returns the types of the activities that the server gets once this time has passed."""
    server.network.pass_time(seconds=seconds)
    server.network.run_now()
    return server.take_types()


def test_a_short_block_follows_its_reject_at_once_and_is_undone_after_five_seconds(server, pair):
    accounts.remove_follower(**pair)

    assert [send_after(server, seconds) for seconds in (0, 2, 3)] == [
        ["Reject", "Block"],
        [],
        ["Undo"],
    ]
    assert server.blocks == {}


def test_switching_sharing_off_leaves_nobody_blocked(server, alice, xia):
    accounts.update_profile(user_id=alice.id, federates=False)
    server.settle()

    assert (server.blocks, server.follows) == ({}, {})


def test_a_queue_keeps_its_gaps_after_an_outage(server, alice, as_alice, her_post, pair):
    follow = {"follower_id": alice.id, "following_id": pair["target_id"]}
    server.failures = dict.fromkeys(server.list_inboxes(), 429)
    for method in ("POST", "DELETE"):
        as_alice.generic(method, f"/tweet/{her_post.id}/like")
        server.network.run()
    for act in (accounts.follow, accounts.unfollow, accounts.follow):
        act(**follow)
        server.network.run()
    server.failures = {}
    server.network.end_pauses()

    assert [send_after(server, 5) for _ in range(3)] == [
        ["Like", "Follow"],
        ["Undo", "Undo"],
        ["Follow"],
    ]
    server.settle()
    assert read_ours(server) == read_theirs(server)


def test_a_regretted_block_is_gone(server, pair):
    accounts.block(**pair)
    drain()
    accounts.unblock(**pair)
    server.settle()

    assert server.blocks == {}


def test_an_undone_repost_and_the_next_one_wait(server, as_alice, her_post):
    for method in ("POST", "DELETE", "POST"):
        as_alice.generic(method, f"/tweet/{her_post.id}/repost")
        server.network.run_now()

    assert [send_after(server, seconds) for seconds in (0, 5, 5)] == [
        ["Announce"],
        ["Undo"],
        ["Announce"],
    ]


def test_an_edit_and_a_deletion_wait_for_their_post(server, as_alice, xia, post):
    path = f"/tweet/{post()}"
    server.network.run_now()
    as_alice.patch(path, {"content": "hullo"})
    assert [send_after(server), send_after(server, 5)] == [["Create"], ["Update"]]

    as_alice.delete(path)

    assert [send_after(server), send_after(server, 5)] == [[], ["Delete"]]


def test_only_restricted_posts_wait_for_a_removal(server, alice, pair, post):
    yuki = add_follower(server, alice, "yuki")
    accounts.remove_follower(**pair)
    restricted_id, public_id = post(visibility="followers"), post()

    assert send_after(server) == ["Reject", "Block", "Create"]
    assert [*server.copies] == [tweet_uri(public_id)]
    send_after(server, 5)
    assert server.receiving.readers[tweet_uri(restricted_id)] == {yuki.uri}


@pytest.mark.parametrize(
    ("server", "is_delayed"), [(GOTOSOCIAL, True), (MASTODON, False)], indirect=["server"], ids=str
)
def test_a_post_for_followers_waits_for_the_block_unless_a_removal_is_confirmed(
    server, alice, pair, post, is_delayed
):
    yuki = add_follower(server, alice, "yuki")
    accounts.follow(follower_id=alice.id, following_id=pair["target_id"])
    server.settle()
    accounts.remove_follower(**pair)
    uri = tweet_uri(post(visibility="followers"))
    server.network.run_now()
    server.deliver(len(server.outbox))
    server.network.run_now()

    send_after(server, 5)
    assert (uri not in server.copies) == is_delayed
    server.settle()
    assert server.receiving.readers[uri] == {yuki.uri}


def test_another_host_does_not_wait_for_a_removal(serve, server, alice, pair, post):
    other = serve(MASTODON)
    add_follower(other, alice, "emil")
    accounts.remove_follower(**pair)
    post(visibility="followers")

    assert send_after(other) == ["Create"]


def test_a_message_waits_for_the_end_of_a_short_block(server, xia, pair, post):
    accounts.remove_follower(**pair)
    server.network.run_now()
    post(f"@{xia.handle} sorry")

    assert [send_after(server, seconds) for seconds in (0, 5, 5)] == [
        ["Reject", "Block"],
        ["Undo"],
        ["Create"],
    ]


@pytest.mark.parametrize(("visibility", "num_at_once"), [("followers", 1), ("public", 3)])
def test_only_a_restricted_thread_waits_for_its_parents(
    server, as_alice, xia, post, visibility, num_at_once
):
    ids = [post(visibility=visibility)]
    for _ in range(2):
        reply = as_alice.post(f"/tweet/{ids[-1]}/reply", {"content": "more"})
        ids.append(reply.json()["tweet"]["id"])

    assert len(send_after(server)) == num_at_once
    server.settle()
    assert (len(server.copies), server.receiving.orphans) == (3, set())


def test_the_longest_thread_stays_whole(server, as_alice, xia, post):
    id = post(visibility="followers")
    for _ in range(MAX_THREAD_POSTS - 1):
        id = as_alice.post(f"/tweet/{id}/reply", {"content": "more"}).json()["tweet"]["id"]
    server.settle()

    assert (len(server.copies), server.receiving.orphans) == (MAX_THREAD_POSTS, set())


@pytest.mark.parametrize("server", [GOTOSOCIAL], indirect=True)
def test_an_activity_does_not_wait_for_itself_at_other_inboxes(server, alice, as_alice, xia, post):
    add_follower(server, alice, "yuki")
    id = post()
    server.network.run_now()
    as_alice.patch(f"/tweet/{id}", {"content": "hullo"})

    assert [send_after(server), send_after(server, 5)] == [["Create"] * 2, ["Update"] * 2]


def test_a_wait_survives_a_crash(server, pair):
    accounts.remove_follower(**pair)
    send_after(server)

    server.network.restart()

    assert [send_after(server), send_after(server, 5)] == [[], ["Undo"]]


def test_a_flood_about_one_person_ends_in_order(server, alice, pair, monkeypatch):
    monkeypatch.setattr(spacing, "MAX_WAITS", 2)
    for act in [accounts.block, accounts.unblock] * 4:
        act(**pair)
        drain()

    for seconds in (0, 5, 5):
        server.network.pass_time(seconds=seconds)
        server.network.run_now()

    assert server.take_types() == ["Reject", *["Block", "Undo"] * 4]


@pytest.mark.parametrize("server", [GOTOSOCIAL], indirect=True)
def test_the_end_of_a_refused_block_is_kept_behind_it(server, xia, pair):
    for act in (accounts.block, accounts.unblock, accounts.block, accounts.unblock):
        act(**pair)
        drain()
    send_after(server), send_after(server, 5)
    server.failures[xia.document["inbox"]] = 403
    send_after(server, 5)

    assert [*Delivery.objects.order_by("id").values_list("kind", "waits_for")] == [
        ("block", Wait.REFUSAL),
        ("undo_block", Wait.REFUSAL),
    ]


def test_holds_are_pruned(server, pair, post):
    post()
    accounts.block(**pair)
    server.settle()

    server.network.pass_time(minutes=6)
    prune_federation()
    assert [hold.topic.split()[0] for hold in Hold.objects.all()] == ["block"]
    server.network.pass_time(days=1)
    prune_federation()
    assert not Hold.objects.exists()


class TestRequestsToQuote:
    @pytest.fixture
    def quote_uri(self, as_alice, her_post):
        body = {"content": "See", "quote_of": str(her_post.id)}
        return tweet_uri(as_alice.post("/tweet", body).json()["tweet"]["id"])

    def test_a_request_waits_for_its_quote_and_is_not_repeated_after_the_response(
        self, server, quote_uri
    ):
        assert [send_after(server), send_after(server, 5)] == [["Create"], ["QuoteRequest"]]
        server.settle()

        assert "quoteAuthorization" in server.copies[quote_uri]
        assert (send_after(server, 60), Delivery.objects.count()) == (["Update"], 0)

    def test_a_request_whose_response_is_missing_is_repeated(self, server, quote_uri):
        server.network.run()
        server.outbox.clear()
        server.quoting.issued.clear()

        server.network.pass_time(minutes=1)
        server.settle()

        assert "quoteAuthorization" in server.copies[quote_uri]

    @pytest.mark.parametrize("server", [MISSKEY], indirect=True)
    def test_a_server_that_never_responds_is_asked_a_few_times(self, server, quote_uri):
        server.settle()
        server.take_types()

        assert send_after(server, 30) == []
        assert [send_after(server, 60) for _ in range(quotes.MAX_REPEATS + 1)] == [
            *[["QuoteRequest"]] * 3,
            [],
        ]
