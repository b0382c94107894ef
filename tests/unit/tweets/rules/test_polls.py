"""Polls: alice asks, bob votes, carol looks on."""

from typing import Any

import orjson
import pytest
from django.core.management import call_command

from accounts.models import User
from hydration.audiences import load_for_viewers
from hydration.read import load
from notifications.models import Notification
from notifications.services import notify_of_poll
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.polls import OPTIONS, ask, let_expire, read_poll, totals, vote
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.support.responses import assert_refused, published
from tweets.models import OpenPoll, Vote
from tweets.services import end_polls


@pytest.fixture
def author(alice: User) -> Person:
    return Person(alice)


@pytest.fixture
def voter(bob: User) -> Person:
    return Person(bob)


def seen_by(viewer: Person, id: int, quote_id: int) -> list[int] | None:
    """The totals, on which the table, the cache and live updates agree, also within a quote."""
    found = [load([one], viewer_id=viewer.id)[0] for one in (id, id, quote_id, quote_id)]
    found += [load_for_viewers({one: [viewer.id]})[one, viewer.id] for one in (id, quote_id)]
    tweets = [orjson.loads(one.json) for one in found]
    poll = read_poll(viewer, id)
    assert [tweet.get("quoted", tweet)["poll"] for tweet in tweets] == [poll] * len(tweets)
    return totals(poll)


@pytest.mark.core
@pytest.mark.parametrize("hide_totals", [False, True])
def test_results_show_after_voting_to_the_author_and_at_the_end(
    author: Person, voter: Person, carol: User, hide_totals: bool, drain: Drain
) -> None:
    onlooker, id = Person(carol), ask(author, hide_totals=hide_totals)
    quote_id = onlooker.post(quote_of=str(id))
    everyone, early = (author, voter, onlooker), None if hide_totals else [0, 1, 0]
    assert seen_by(voter, id, quote_id) is None

    poll = vote(voter, id, 1).json()["tweet"]["poll"]
    drain()

    assert (totals(poll), poll["choices"], poll["num_voters"]) == (early, [1], 1)
    assert [seen_by(one, id, quote_id) for one in everyone] == [early, early, None]
    assert totals(orjson.loads(load([id], viewer_id=None)[0].json)["poll"]) is None

    let_expire(id)
    end_polls()
    drain()

    assert [seen_by(one, id, quote_id) for one in everyone] == [[0, 1, 0]] * 3


def test_a_cached_poll_takes_no_query(
    author: Person, voter: Person, django_assert_num_queries: Any
) -> None:
    id = ask(author)
    vote(voter, id, 0)
    first = load([id], viewer_id=voter.id)

    with django_assert_num_queries(0):
        assert load([id], viewer_id=voter.id) == first


@pytest.mark.core
def test_a_vote_counts_once_and_stays(author: Person, voter: Person) -> None:
    id = ask(author, multiple=True)

    statuses = [vote(voter, id, *choices).status_code for choices in ([2, 0, 0], [0, 2], [1])]

    assert statuses == [200, 200, 409]
    assert totals(read_poll(voter, id)) == [1, 0, 1]
    assert published().count("poll.voted") == 1


@pytest.mark.core
def test_bad_votes_are_refused(author: Person, voter: Person) -> None:
    id = ask(author)

    for choices in ([], [3], [-1], [0, 1]):
        assert_refused(vote(voter, id, *choices), 422, "choices")
    assert_refused(vote(author, id, 0), 403)
    assert_refused(vote(voter, author.post(), 0), 404)
    let_expire(id)
    assert_refused(vote(voter, id, 0), 409)
    assert not Vote.objects.exists()


def test_bad_polls_are_refused(author: Person) -> None:
    def post(poll: Any) -> Any:
        return author.client.post("/tweet", {"content": "?", "poll": poll})

    for others in ([], ["a "], [" "], ["b\nc"], ["b\0"], ["b" * 51], list("bcdefghijk")):
        assert_refused(post({"options": ["a", *others]}), 422, "poll")
    for seconds in (0, 10**15):
        assert_refused(post({"options": OPTIONS, "expires_in": seconds}), 422, "poll")
    for poll in (None, "a", {}, {"options": "ab"}, {"options": OPTIONS, "votes": [9, 9, 9]}):
        assert_refused(post(poll), 400, "poll")


def test_a_repeated_post_gets_the_first_poll(author: Person) -> None:
    def post(*options: str) -> Any:
        body = {"content": "?", "poll": {"options": options}}
        return author.client.post("/tweet", body, headers={"Idempotency-Key": "k"})

    assert post("a", "b").json() == post("a", "b").json()
    assert post("a", "c").status_code == 422
    assert OpenPoll.objects.count() == 1


def test_editing_the_options_resets_the_votes(author: Person, voter: Person, drain: Drain) -> None:
    id = ask(author)
    quote_id = author.post(quote_of=str(id))
    vote(voter, id, 2)
    author.client.patch(f"/tweet/{id}", {"content": "Well?", "poll": {"options": OPTIONS}})
    drain()
    assert seen_by(voter, id, quote_id) == [0, 0, 1]

    author.client.patch(f"/tweet/{id}", {"poll": {"options": ["Milk", "Juice"]}})
    drain()

    assert [seen_by(one, id, quote_id) for one in (author, voter)] == [[0, 0], None]
    assert_refused(vote(voter, id, 0, round=0), 409)
    assert totals(vote(voter, id, 0, round=1).json()["tweet"]["poll"]) == [1, 0]
    versions = voter.client.get(f"/tweet/{id}/history").json()["versions"]
    assert [one["poll_options"] for one in versions] == [["Milk", "Juice"], OPTIONS, OPTIONS]


def test_an_edit_moves_the_end_but_reveals_and_reopens_nothing(
    author: Person, voter: Person
) -> None:
    def edit(id: int, **poll: Any) -> Any:
        return author.client.patch(f"/tweet/{id}", {"poll": {"options": OPTIONS} | poll})

    id = ask(author, hide_totals=True)
    vote(voter, id, 0)
    planned = OpenPoll.objects.get().expires_at

    assert edit(id, expires_in=60).json()["tweet"]["poll"]["num_voters"] == 1
    assert OpenPoll.objects.get().expires_at < planned
    assert totals(edit(id, hide_totals=False).json()["tweet"]["poll"]) == [0, 0, 0]
    let_expire(id)
    assert_refused(edit(id, expires_in=60), 422, "poll")
    assert_refused(edit(author.post()), 422, "poll")


@pytest.mark.core
def test_the_end_notifies_author_and_voters_once(
    author: Person, voter: Person, carol: User, drain: Drain
) -> None:
    """Carol's vote was reset."""
    id, later, earlier_voter = ask(author), ask(author), Person(carol)
    vote(earlier_voter, id, 0)
    author.client.patch(f"/tweet/{id}", {"poll": {"options": ["a", "b"]}})
    vote(voter, id, 0)
    let_expire(id)

    end_polls()
    end_polls()
    assert published().count("poll.ended") == 1
    drain()
    notify_of_poll(id, author_id=author.id)  # as a repeated event does

    for person, expected in ((author, [[1, 0]]), (voter, [[1, 0]]), (earlier_voter, [])):
        found = person.client.get("/users/me/notifications?kinds=poll").json()["notifications"]
        assert [totals(one["tweet"]["poll"]) for one in found] == expected
    assert OpenPoll.objects.get().tweet_id == later

    author.delete(id)
    author.delete(later)
    drain()
    assert [model.objects.count() for model in (Notification, Vote, OpenPoll)] == [0, 0, 0]


@pytest.mark.long
def test_more_voters_than_a_page_are_notified(author: Person, drain: Drain) -> None:
    id = ask(author)
    users = UserFactory.create_batch(1005)
    Vote.objects.bulk_create(Vote(tweet_id=id, user_id=user.id, choices="0") for user in users)
    let_expire(id)

    end_polls()
    drain()

    assert Notification.objects.filter(kind="poll").count() == 1006
    call_command("audit", wait=0, only=["notifications"])


@pytest.mark.core
def test_a_deleted_account_takes_its_votes_along(
    author: Person, voter: Person, drain: Drain
) -> None:
    id = ask(author)
    vote(voter, id, 0)

    voter.client.delete("/users/me", {"password": PASSWORD})
    drain()

    assert totals(read_poll(author, id)) == [0, 0, 0]
    assert not Vote.objects.exists()
