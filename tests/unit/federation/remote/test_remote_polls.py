"""Members read the polls of other servers, and vote in them."""

import random
from datetime import timedelta

import pytest
from django.db.models import F

from accounts import services as accounts
from common.errors import Malformed
from common.fediverse.ids import user_uri
from federation.models import Delivery
from federation.services.delivery import votes
from grpc_services.clients.remote_tweets import RemotePost, save_tweet
from grpc_services.clients.tweets import get_readable
from tests.support.draining import drain
from tests.support.features.federating import account_of, share, tweet_of
from tests.support.features.polls import let_expire, totals
from tests.support.features.questions import in_hours, options_of, question
from tests.support.servers.peers import edit_of
from tests.unit.federation.remote.test_pruning import wait  # noqa: F401 fixture
from tweets.models import OpenPoll, Tweet, TweetVersion, Vote
from tweets.services import repair_polls
from tweets.services.polls import end_polls
from upkeep.auditing import polls as audit


def counted(note, tea, coffee, **properties):
    return note | {"oneOf": options_of({"Tea": tea, "Coffee": coffee}), **properties}


@pytest.fixture
def ask(fediverse, dora, follow):
    return lambda **fields: fediverse.send(dora, "Create", question(dora, **fields))["object"]


@pytest.fixture
def read(as_alice):
    return lambda note: as_alice.get(f"/tweet/{tweet_of(note).id}").json()["tweet"]


@pytest.fixture
def vote(as_alice):
    def vote(note, *choices, client=as_alice):
        return client.post(f"/tweet/{tweet_of(note).id}/vote", {"choices": choices})

    return vote


@pytest.fixture
def notified(as_alice):
    return lambda: [
        row["kind"] for row in as_alice.get("/users/me/notifications").json()["notifications"]
    ]


def test_each_choice_goes_to_the_author_alone_under_its_exact_name(
    fediverse, peer, dora, emil, alice, ask, vote
):
    fediverse.follow(emil, alice)
    note = ask(anyOf=options_of({"Green  tea\n": 2, "Coffee": 1, "<Water>": 0}), votersCount=2)
    num_requests = len(peer.received)

    poll = vote(note, 0, 2).json()["tweet"]["poll"]
    fediverse.run()

    assert (poll["options"][0]["text"], totals(poll), poll["num_voters"]) == (
        "Green tea",
        [3, 1, 1],
        3,
    )
    first, second = (create["object"] for create in peer.take())
    assert first == {
        "id": first["id"],
        "type": "Note",
        "attributedTo": user_uri(alice.id),
        "to": [dora.uri],
        "name": "Green  tea\n",
        "inReplyTo": note["id"],
    }
    assert (second["name"], second["id"] != first["id"]) == ("<Water>", True)
    assert {request.path for request in peer.received[num_requests:]} == {f"{dora.path}/inbox"}
    assert emil.peer.take() == []


def test_a_repeated_event_sends_the_same_vote(fediverse, peer, alice, ask, vote):
    note = ask()
    vote(note, 1)
    fediverse.run()

    for _ in range(2):
        votes.send([(tweet_of(note).id, alice.id)])
    fediverse.run()

    first, second = peer.take()
    assert first == second


def test_a_vote_needs_the_switch(fediverse, peer, bob, sign_in, ask, vote):
    response = vote(ask(), 0, client=sign_in(bob))
    fediverse.run()

    assert (response.status_code, Vote.objects.count(), peer.take()) == (422, 0, [])
    assert "Share with other servers" in response.content.decode()


@pytest.mark.parametrize("change", ["options", "deletion", "switch"])
def test_a_waiting_vote_is_dropped_after_a_change(fediverse, peer, dora, alice, ask, vote, change):
    note = ask()
    vote(note, 0)
    drain()
    assert Delivery.objects.count() == 1
    if change == "switch":
        accounts.update_profile(user_id=alice.id, federates=False)
    elif change == "deletion":
        fediverse.post(dora, dora.activity("Delete", note["id"]))
    else:
        other = edit_of(note, oneOf=options_of({"Beer": 0, "Wine": 0}))
        fediverse.post(dora, dora.activity("Update", other))
    while any(runner.step() for runner in fediverse.runners):
        pass

    fediverse.run()

    assert "Create" not in peer.take_types()


def test_new_numbers_are_no_edit_and_never_shrink(fediverse, dora, ask, read, vote):
    note = ask()
    vote(note, 0)

    fediverse.send(dora, "Update", counted(note, 3, 2, content="Changed"))
    fediverse.send(dora, "Update", counted(note, 0, 4))
    fediverse.send(dora, "Update", note | {"oneOf": options_of({"Beer": 9, "Wine": 9})})

    tweet = read(note)
    assert (totals(tweet["poll"]), tweet["poll"]["choices"]) == ([3, 2], [0])
    assert (tweet["content"], tweet["edited_at"]) == ("Which?", None)


def test_a_later_version_with_only_new_numbers_is_no_edit(fediverse, dora, ask, read, vote):
    note = ask()
    vote(note, 0)

    fediverse.send(dora, "Update", edit_of(counted(note, 3, 2)))

    assert (totals(read(note)["poll"]), TweetVersion.objects.count()) == ([3, 2], 0)


def test_a_fetched_copy_brings_the_result(fediverse, dora, emil, ask, read):
    note = ask()
    fediverse.send(dora, "Update", counted(note, 1, 0))
    note |= counted(note, 3, 2, closed=in_hours(0))

    hint = dora.activity("Update", counted(note, 99, 0))
    fediverse.post(emil, hint)
    fediverse.run()

    assert (totals(read(note)["poll"]), read(note)["poll"]["ended"]) == ([3, 2], True)


def test_other_options_start_a_new_round(fediverse, peer, dora, ask, read, vote, notified):
    note = ask()
    vote(note, 0)
    fediverse.run()

    fediverse.send(dora, "Update", edit_of(note, oneOf=options_of({"Beer": 0, "Wine": 0})))

    assert (read(note)["poll"]["choices"], notified()) == ([], ["edited"])
    assert totals(vote(note, 0).json()["tweet"]["poll"]) == [1, 0]
    fediverse.run()
    first, second = (create["object"] for create in peer.take())
    assert (second["name"], second["id"] != first["id"]) == ("Beer", True)


def test_a_poll_that_was_removed_returns_without_its_votes(fediverse, dora, ask, read, vote):
    note = ask()
    vote(note, 0)

    fediverse.send(dora, "Update", edit_of(note, type="Note", oneOf=None))
    assert (read(note)["poll"], OpenPoll.objects.count()) == (None, 0)
    fediverse.send(dora, "Update", edit_of(edit_of(note)))

    assert (read(note)["poll"]["choices"], OpenPoll.objects.count()) == ([], 1)


@pytest.mark.parametrize("is_early", [True, False], ids=["closed", "expired"])
def test_the_end_notifies_voters(fediverse, dora, ask, vote, notified, is_early):
    note = ask()
    vote(note, 0)

    if is_early:
        fediverse.send(dora, "Update", counted(note, 1, 0, closed=True))
    else:
        let_expire(tweet_of(note).id)
        end_polls()
        fediverse.run()

    assert (notified(), OpenPoll.objects.count()) == (["poll"], 0)


@pytest.mark.parametrize(("choices", "result"), [([0], [7, 3]), ([], [0, 0])])
def test_the_end_fetches_the_result_if_a_member_has_voted(
    fediverse, ask, read, vote, choices, result
):
    note = ask(oneOf=options_of({"Tea": 0, "Coffee": 0}))
    for choice in choices:
        vote(note, choice)
    note |= counted(note, 7, 3, closed=True)  # the peer serves this, and sends no `Update`

    let_expire(tweet_of(note).id)
    end_polls()
    fediverse.run()
    fediverse.end_pauses()
    fediverse.fill()

    assert totals(read(note)["poll"]) == result


def test_a_poll_without_text_is_not_taken_for_a_lost_picture(ask, alice, visit):
    ask(content="")

    page = visit(alice).get("/home").text

    assert ("Coffee" in page, "is unavailable" in page) == (True, False)


def test_the_result_counts_although_it_lacks_our_vote(fediverse, dora, ask, read, vote):
    note = ask(oneOf=options_of({"Tea": 0, "Coffee": 2}))
    vote(note, 0)

    fediverse.send(dora, "Update", note | {"closed": in_hours(0)})

    assert totals(read(note)["poll"]) == [0, 2]


@pytest.mark.parametrize("order", [1, -1], ids=["closed last", "closed first"])
def test_a_closed_copy_wins_with_fewer_votes(fediverse, dora, ask, read, order):
    note = ask()

    for copy in [counted(note, 5, 4), counted(note, 3, 4, closed=in_hours(0))][::order]:
        fediverse.send(dora, "Update", copy)

    assert totals(read(note)["poll"]) == [3, 4]


def test_an_open_copy_changes_no_poll_that_arrived_closed(fediverse, dora, ask, read):
    note = ask(oneOf=options_of({"Tea": 3, "Coffee": 4}), closed=True)

    fediverse.send(dora, "Update", counted(note, 5, 4, closed=None))

    assert totals(read(note)["poll"]) == [3, 4]


def test_an_expired_poll_takes_numbers_from_a_server_that_never_closes(fediverse, dora, ask, read):
    note = ask(endTime=in_hours(-1))

    fediverse.send(dora, "Update", counted(note, 5, 4))

    assert totals(read(note)["poll"]) == [5, 4]


def test_a_poll_without_an_end_takes_votes_until_it_is_closed(
    fediverse, peer, dora, ask, read, vote, notified
):
    note = ask(endTime=None)

    poll = vote(note, 1).json()["tweet"]["poll"]
    fediverse.run()
    assert (poll["endless"], poll["expires_at"]) == (True, "3000-01-01T00:00:00.000Z")
    assert peer.take()[0]["object"]["name"] == "Coffee"
    assert [finding for page in audit.find() for finding in page.findings] == []

    fediverse.send(dora, "Update", counted(note, 0, 1, closed="2026-01-01T00:00:00Z"))

    poll = read(note)["poll"]
    assert (poll["ended"], poll["expires_at"]) == (True, "2026-01-01T00:00:00.000Z")
    assert ("endless" in poll, notified()) == (False, ["poll"])


def test_pages_and_apps_show_no_time_for_a_poll_without_an_end(alice, alices, visit, ask):
    ask(endTime=None)

    page, [status] = visit(alice).get("/home").text, alices.get("timelines/home")

    assert ("0 voters" in page, "· Ends" in page) == (True, False)
    assert (status["poll"]["expires_at"], status["poll"]["expired"]) == (None, False)


def test_a_poll_that_arrives_late_has_ended(ask, read, vote):
    note = ask(content="", published=in_hours(-50), endTime=in_hours(-30))

    assert (read(note)["poll"]["ended"], OpenPoll.objects.count()) == (True, 0)
    assert vote(note, 0).status_code == 409


def test_audit_repair_and_a_voters_deletion_keep_the_numbers(
    fediverse, bob, sign_in, ask, read, vote
):
    note = ask(oneOf=options_of({"Tea": 5, "Coffee": 2}))
    vote(note, 0)
    vote(note, 1, client=sign_in(share(bob)))

    accounts.delete_user(user_id=bob.id)
    fediverse.run()
    repair_polls([tweet_of(note).id])

    assert (totals(read(note)["poll"]), Vote.objects.count()) == ([6, 3], 1)
    assert [finding for page in audit.find() for finding in page.findings] == []


def test_pruning_keeps_a_poll_in_which_a_member_voted(ask, vote, wait):  # noqa: F811
    kept, _ = ask(), ask()
    vote(kept, 0)

    wait(31)

    assert Tweet.objects.get().uri == kept["id"]


@pytest.mark.parametrize(
    "poll", ["{", "[]", "{}", '{"options":["a","b"],"votes":[0],"expires_at":"2030-01-01"}']
)
def test_the_service_refuses_a_malformed_poll(dora, follow, poll):
    post = RemotePost(account_of(dora).id, dora.uri, dora.uri, "Which?", "public", 1, poll=poll)

    with pytest.raises(Malformed, match="poll"):
        save_tweet(post)


def test_a_message_from_before_a_block_lacks_the_poll_of_a_later_version(fediverse, dora, alice):
    note = question(dora, to=user_uri(alice.id))
    fediverse.send(dora, "Create", note | {"type": "Note", "oneOf": None})
    fediverse.send(dora, "Update", edit_of(note))
    TweetVersion.objects.update(written_at=F("written_at") - timedelta(hours=2))
    Tweet.objects.update(edited_at=F("edited_at") + timedelta(hours=1))
    accounts.block(user_id=alice.id, target_id=account_of(dora).id)

    [message] = get_readable([tweet_of(note).id], viewer_id=alice.id)

    assert (message.poll, bool(tweet_of(note).poll)) == (None, True)


def test_the_page_warns_and_takes_a_vote_without_scripts(fediverse, peer, alice, visit, ask):
    id, browser = tweet_of(ask()).id, visit(alice)
    assert "server learns how you vote" in browser.get("/home").content.decode()

    browser.post(f"/t/{id}/vote?round=0", {f"choice_{id}": "1"})
    fediverse.run()

    assert "server learns how you vote" not in browser.get("/home").content.decode()
    assert peer.take()[0]["object"]["name"] == "Coffee"


def test_an_app_votes(fediverse, peer, alices, ask):
    ask(oneOf=options_of({"Tea": 5, "Coffee": 2}))
    [status] = alices.get("timelines/home")

    poll = alices.post(f"polls/{status['poll']['id']}/votes", choices=[1])
    fediverse.run()

    assert ([option["votes_count"] for option in poll["options"]], poll["voted"]) == ([5, 3], True)
    assert peer.take()[0]["object"]["name"] == "Coffee"


@pytest.mark.parametrize("seed", range(6))
def test_shuffled_and_repeated_updates_end_in_the_same_state(fediverse, dora, follow, read, seed):
    first = question(dora, oneOf=options_of({"Beer": 0, "Wine": 0}))
    second = counted(edit_of(first), 0, 0)
    third = counted(edit_of(second, content="Well?"), 2, 1)
    copies = [
        first | {"oneOf": options_of({"Beer": 40, "Wine": 2})},
        second,
        counted(second, 2, 1),
        third,
        counted(third, 2, 3),
        counted(third, 4, 3, closed="2026-01-01T00:00:00Z"),
    ]
    activities = [dora.activity("Create", first), *(dora.activity("Update", c) for c in copies)]
    generator = random.Random(seed)
    if seed:
        activities += generator.choices(activities, k=5)
        generator.shuffle(activities)

    for number, activity in enumerate(activities):
        assert fediverse.post(dora, activity | {"number": number}).status_code == 202
    fediverse.run()

    tweet = read(first)
    poll = tweet["poll"]
    assert (tweet["content"], totals(poll), poll["num_voters"]) == ("Well?", [4, 3], 7)
    assert (poll["ended"], poll["expires_at"]) == (True, "2026-01-01T00:00:00.000Z")
    assert not OpenPoll.objects.exists()
