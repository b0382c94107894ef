"""People on other servers vote in our polls, and learn the numbers. No vote becomes a message."""

import random
from datetime import timedelta
from urllib.parse import urlsplit

import pytest
from django.db.models import F

from accounts import services as accounts
from common.errors import Forbidden
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import Holder, Incoming, PollUpdate, SharedTweet
from federation.protocol.incoming import read_activity
from federation.protocol.stored import as_json
from federation.services.delivery.poll_updates import send_poll_updates
from grpc_services.clients import remote_tweets
from notifications.models import Notification
from tests.support.features.federating import account_of, tweet_of
from tests.support.features.polls import OPTIONS, let_expire
from tests.support.features.questions import counts_of, question, vote_for
from tests.support.servers.peers import Person, serve_json
from tests.unit.federation.remote.test_pruning import wait  # noqa: F401 fixture
from tweets.models import Tweet, Vote
from tweets.services.polls import end_polls


@pytest.fixture(autouse=True)
def _no_messages(fediverse, alice):
    yield
    assert not Tweet.objects.filter(visibility="mentioned").exclude(url="").exists()


@pytest.fixture
def ask(fediverse, alice, post):
    """Posts a poll. Returns what a vote needs of its document, and the tweet's id."""

    def ask(visibility="public", **poll):
        id = post("Which?", poll={"options": OPTIONS} | poll, visibility=visibility)
        fediverse.run()
        return {"id": tweet_uri(id), "attributedTo": user_uri(alice.id), "tweet_id": int(id)}

    return ask


@pytest.fixture
def vote(fediverse):
    def vote(voter, poll, *names):
        notes = [vote_for(voter, poll, name) for name in names]
        fediverse.send(voter, "Create", notes if len(notes) > 1 else notes[0])

    return vote


@pytest.fixture
def count(fediverse):
    """Returns the votes for each option and the voters, as other servers read them."""

    def count(poll):
        document = fediverse.get(poll["id"]).json()
        return [*counts_of(document).values()], document["votersCount"]

    return count


@pytest.fixture
def wait_minutes(fediverse):
    def wait_minutes(minutes):
        PollUpdate.objects.update(due_at=F("due_at") - timedelta(minutes=minutes))
        send_poll_updates()
        fediverse.run()

    return wait_minutes


def end(fediverse, poll):
    let_expire(poll["tweet_id"])
    end_polls()
    fediverse.run()


@pytest.mark.parametrize(("multiple", "name"), [(False, "oneOf"), (True, "anyOf")])
def test_a_poll_leaves_as_a_question(fediverse, peer, dora, alice, ask, multiple, name):
    fediverse.follow(dora, alice)

    ask(multiple=multiple)

    [create] = peer.take()
    note = create["object"]
    assert (note["type"], note["content"], note["votersCount"]) == ("Question", "<p>Which?</p>", 0)
    assert [option["name"] for option in note[name]] == OPTIONS
    assert ("endTime" in note, "closed" in note) == (True, False)
    assert "votersCount" in create["@context"][-1]


def test_the_first_of_several_choices_stays_where_one_is_allowed(
    dora, emil, ask, vote, count, results
):
    poll = ask()

    vote(dora, poll, "Coffee")
    vote(dora, poll, "Tea")
    vote(dora, poll, "Coffee")
    vote(emil, poll, "Water", "Tea")

    assert (count(poll), results()) == (([0, 1, 1], 2), {"applied": 3, "invalid_vote": 1})


@pytest.mark.parametrize("seed", range(4))
def test_shuffled_and_repeated_choices_join_one_ballot(fediverse, dora, ask, count, seed):
    poll = ask(options=[*OPTIONS, "Juice"], multiple=True)
    tea, water, juice = (vote_for(dora, poll, name) for name in ("Tea", "Water", "Juice"))
    activities = [dora.activity("Create", object) for object in (tea, water, [juice, tea])] * 2
    random.Random(seed).shuffle(activities)

    for number, activity in enumerate(activities):
        assert fediverse.post(dora, activity | {"number": number}).status_code == 202
    fediverse.run()

    assert (count(poll), Vote.objects.get().choices) == (([1, 0, 1, 1], 1), "023")


@pytest.mark.parametrize(
    "names",
    [["Beer"], ["tea"], ["Tea\0"], ["a" * 201], ["Tea"] * 11],
    ids=lambda n: n[0][:4].strip("\0"),
)
def test_an_unknown_name_or_too_long_a_list_is_dropped(dora, ask, vote, results, names):
    vote(dora, ask(multiple=True), *names)

    assert (Vote.objects.count(), results()) == (0, {"invalid_vote": 1})


def test_a_late_vote_is_dropped(dora, ask, vote, results):
    poll = ask()
    let_expire(poll["tweet_id"])

    vote(dora, poll, "Tea")

    assert (Vote.objects.count(), results()) == (0, {"invalid_vote": 1})


def test_a_poll_with_names_takes_no_remote_vote(dora, ask, vote, results):
    vote(dora, ask(shows_voters=True), "Tea")

    assert (Vote.objects.count(), results()) == (0, {"not_permitted": 1})


@pytest.mark.parametrize("target", ["deleted", "no poll", "unshared", "remote"])
def test_a_vote_in_an_unknown_poll_is_dropped(
    dora, emil, bob, sign_in, as_alice, post, ask, vote, results, target
):
    poll = ask()
    as_alice.delete(f"/tweet/{poll['tweet_id']}")
    uris = {
        "deleted": poll["id"],
        "no poll": tweet_uri(post()),
        "unshared": tweet_uri(post("Which?", sign_in(bob), poll={"options": OPTIONS})),
        "remote": question(emil)["id"],
    }

    vote(dora, poll | {"id": uris[target]}, "Tea")

    assert (Vote.objects.count(), results()) == (0, {"unknown_object": 1})


def test_only_those_who_may_read_a_poll_vote(fediverse, dora, emil, alice, ask, vote, results):
    fediverse.follow(dora, alice)
    for_followers, public = ask("followers"), ask()
    vote(emil, for_followers, "Tea")
    accounts.block(user_id=alice.id, target_id=account_of(emil).id)

    vote(emil, public, "Tea")
    vote(dora, for_followers, "Tea")

    assert (Vote.objects.get().user_id, results()["not_permitted"]) == (account_of(dora).id, 2)
    assert dora.peer.take_types() == ["Create", "Create", "Update"]
    assert "Update" not in emil.peer.take_types()


def test_a_voter_who_may_not_read_the_poll_becomes_no_holder(dora, ask, vote):
    vote(dora, ask("followers"), "Tea")

    assert (Holder.objects.count(), SharedTweet.objects.count()) == (0, 0)


def test_a_vote_counts_only_in_a_create_that_its_voter_has_signed(
    fediverse, peer, dora, emil, ask, results
):
    poll = ask()
    note = vote_for(dora, poll, "Tea")
    peer.routes[urlsplit(note["id"]).path] = serve_json(note)

    fediverse.post(emil, dora.activity("Create", note))
    fediverse.post(emil, dora.activity("Create", note["id"]))
    fediverse.send(emil, "Create", note)
    fediverse.send(dora, "Create", note | {"id": f"{emil.uri}/vote"})
    fediverse.send(dora, "Create", note["id"])
    fediverse.send(dora, "Update", note)
    fediverse.send(dora, "Create", [note, vote_for(dora, ask(), "Tea")])
    fediverse.look_up(note["id"])

    assert Vote.objects.count() == 0
    assert results() == {"wrong_signer": 1, "wrong_origin": 2, "stray_vote": 3, "invalid_vote": 1}


def test_a_vote_that_release_0_5_has_admitted_counts(fediverse, dora, alice, ask, count):
    fediverse.follow(dora, alice)
    poll = ask()
    note = vote_for(dora, poll, "Tea")
    fediverse.post(dora, dora.activity("Create", note))
    as_message = read_activity(dora.activity("Create", note | {"name": None, "content": "Tea"}))
    Incoming.objects.update(activity=as_json(as_message), signed_at=None)

    fediverse.run()

    assert count(poll) == ([1, 0, 0], 1)


def test_a_reply_that_names_an_option_is_no_vote(fediverse, dora, ask):
    poll = ask()

    reply = fediverse.publish(dora, "Tea", name="Tea", inReplyTo=poll["id"])

    assert (tweet_of(reply).parent_id, Vote.objects.count()) == (poll["tweet_id"], 0)


def test_the_service_refuses_members_and_polls_with_names(fediverse, dora, bob, ask):
    dora_id = fediverse.look_up(dora.uri).result_id

    for poll, user_id in ((ask(), bob.id), (ask(shows_voters=True), dora_id)):
        with pytest.raises(Forbidden):
            remote_tweets.add_vote(poll["tweet_id"], user_id=user_id, names=["Tea"])


def test_numbers_go_to_voters_every_five_minutes_and_at_the_end(
    fediverse, peer, dora, bob, sign_in, ask, vote, wait_minutes
):
    poll = ask()
    vote(dora, poll, "Tea")
    [first] = peer.take()
    vote(Person(peer, "finn"), poll, "Tea")
    sign_in(bob).post(f"/tweet/{poll['tweet_id']}/vote", {"choices": [1]})
    wait_minutes(4)
    assert peer.take() == []

    wait_minutes(1)
    [second] = peer.take()
    wait_minutes(5)
    assert (peer.take(), PollUpdate.objects.count()) == ([], 0)
    end(fediverse, poll)
    [last] = peer.take()

    notes = [update["object"] for update in (first, second, last)]
    assert [note["votersCount"] for note in notes] == [1, 3, 3]
    assert ["closed" in note for note in notes] == [False, False, True]
    assert ["updated" in note for note in notes] == [False, False, False]
    assert len({update["id"] for update in (first, second, last)}) == 3
    assert not Notification.objects.filter(user_id=account_of(dora).id).exists()


def test_hidden_totals_are_zero_until_the_end(fediverse, peer, dora, ask, vote, count):
    poll = ask(hide_totals=True)

    vote(dora, poll, "Tea")
    assert count(poll) == ([0, 0, 0], 1)
    end(fediverse, poll)

    assert [counts_of(update["object"])["Tea"] for update in peer.take()] == [0, 1]


def test_a_poll_with_names_sends_no_numbers(fediverse, peer, dora, alice, as_alice, ask):
    fediverse.follow(dora, alice)
    poll = ask(shows_voters=True)

    as_alice.post(f"/tweet/{poll['tweet_id']}/vote", {"choices": [1]})
    fediverse.run()
    end(fediverse, poll)

    assert peer.take_types() == ["Create"]


def test_a_voter_votes_again_after_a_reset(as_alice, dora, ask, vote, count):
    poll = ask()
    vote(dora, poll, "Tea")

    as_alice.patch(f"/tweet/{poll['tweet_id']}", {"poll": {"options": ["Beer", "Wine"]}})
    vote(dora, poll, "Wine")

    assert count(poll) == ([0, 1], 1)


def test_a_voter_is_not_pruned_and_their_vote_goes_with_them(
    fediverse,
    dora,
    ask,
    vote,
    count,
    wait,  # noqa: F811
):
    poll = ask()
    vote(dora, poll, "Tea")

    wait(400)
    assert count(poll) == ([1, 0, 0], 1)
    fediverse.send(dora, "Delete", dora.uri)

    assert count(poll) == ([0, 0, 0], 0)
