"""Polls that show who voted: alice asks, bob votes, carol looks on."""

from typing import Any

import orjson
import pytest
from django.core.management import call_command
from django.utils import timezone

from accounts.models import User
from accounts.services import delete_user
from hydration.audiences import load_for_viewers
from hydration.read import load
from notifications.models import Notification
from tests.support.factories import UserFactory
from tests.support.features import drafts
from tests.support.features.jobs import export
from tests.support.features.polls import (
    OPTIONS,
    ask,
    let_expire,
    read_poll,
    read_voters,
    totals,
    vote,
)
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.support.responses import assert_refused, published
from tests.support.visitors.third_party import app_of
from tweets.models import Tweet, Vote
from tweets.services import end_polls
from tweets.services.scheduling import post_due_drafts

DAYS = [f"May {day}" for day in range(1, 11)]


@pytest.fixture
def author(alice: User) -> Person:
    return Person(alice)


@pytest.fixture
def voter(bob: User) -> Person:
    return Person(bob)


def withdraw(voter: Person, id: int) -> Any:
    return voter.client.delete(f"/tweet/{id}/vote")


def edit(author: Person, id: int, **poll: Any) -> Any:
    return author.client.patch(f"/tweet/{id}", {"poll": {"options": OPTIONS} | poll})


def test_everybody_sees_the_numbers_and_the_names(
    author: Person, voter: Person, carol: User, drain: Drain
) -> None:
    id = ask(author, shows_voters=True, multiple=True)
    vote(author, id, 0)
    vote(voter, id, 2, 0)
    drain()

    assert totals(read_poll(Person(carol), id)) == [2, 0, 1]
    assert read_voters(Person(carol), id) == {"alice": [0], "bob": [0, 2]}


def test_a_new_vote_replaces_the_old_one(author: Person, voter: Person) -> None:
    id = ask(author, shows_voters=True, multiple=True)

    polls = [vote(voter, id, *choices).json()["tweet"]["poll"] for choices in ([0, 1], [1, 2]) * 2]
    vote(voter, id, 1, 2)

    assert [totals(poll) for poll in polls] == [[1, 1, 0], [0, 1, 1]] * 2
    assert {poll["num_voters"] for poll in polls} == {1}
    assert published().count("poll.voted") == 4


def test_withdrawing_twice_subtracts_one_vote(author: Person, voter: Person) -> None:
    id = ask(author, shows_voters=True)
    vote(author, id, 1)
    vote(voter, id, 1)

    first, second = (withdraw(voter, id).json()["tweet"]["poll"] for _ in range(2))

    assert first == second
    assert (totals(first), first["num_voters"], first["choices"]) == ([0, 1, 0], 1, [])
    assert read_voters(voter, id) == {"alice": [1]}


def test_a_refused_change_keeps_the_vote(author: Person, voter: Person) -> None:
    id = ask(author, shows_voters=True)
    vote(voter, id, 1)

    assert_refused(vote(voter, id, 3), 422, "choices")
    assert_refused(vote(voter, id, 0, 2), 422, "choices")
    let_expire(id)
    assert_refused(vote(voter, id, 0), 409)
    assert_refused(withdraw(voter, id), 409)

    assert read_voters(author, id) == {"bob": [1]}


def test_a_voter_who_expects_secrecy_is_not_named(author: Person, voter: Person) -> None:
    id = ask(author, shows_voters=True)

    assert_refused(vote(voter, id, 0, shows_voters=False), 409)

    assert not Vote.objects.exists()


def test_a_secret_poll_stays_secret_and_final(author: Person, voter: Person) -> None:
    id = ask(author)
    vote(voter, id, 1)

    assert_refused(withdraw(voter, id), 409)
    assert_refused(edit(author, id, shows_voters=True), 422, "poll")
    assert_refused(edit(author, id, options=DAYS, shows_voters=True), 422, "poll")
    assert_refused(author.client.get(f"/tweet/{id}/voters"), 404)
    let_expire(id)
    end_polls()
    assert_refused(author.client.get(f"/tweet/{id}/voters"), 404)
    assert Vote.objects.get().choices == "1"


def test_a_tweet_without_a_poll_has_no_votes(author: Person) -> None:
    id = author.post()

    assert_refused(withdraw(author, id), 404)
    assert_refused(author.client.get(f"/tweet/{id}/voters"), 404)


def test_a_poll_with_names_cannot_hide_them_or_its_totals(author: Person) -> None:
    id = ask(author, shows_voters=True)
    poll = {"options": OPTIONS, "shows_voters": True, "hide_totals": True}

    assert_refused(author.client.post("/tweet", {"content": "?", "poll": poll}), 422, "poll")
    assert_refused(edit(author, id, hide_totals=True), 422, "poll")
    assert_refused(edit(author, id, shows_voters=False), 422, "poll")
    assert edit(author, id, multiple=True).json()["tweet"]["poll"]["shows_voters"]


def test_the_list_leaves_out_blocked_suspended_and_deleted_voters(
    author: Person, voter: Person, drain: Drain
) -> None:
    id = ask(author, shows_voters=True)
    users = blocked, blocking, suspended, deleted, shown = UserFactory.create_batch(5)
    for user in users:
        vote(Person(user), id, 0)

    voter.client.post(f"/users/{blocked.id}/block")
    Person(blocking).client.post(f"/users/{voter.id}/block")
    User.objects.filter(id=suspended.id).update(suspended_at=timezone.now())
    delete_user(user_id=deleted.id)

    page = voter.client.get(f"/tweet/{id}/voters?limit=1").json()
    assert ([user["id"] for user in page["users"]], page["next"]) == ([str(shown.id)], None)


def test_the_list_has_pages(author: Person, voter: Person) -> None:
    id = ask(author, shows_voters=True)
    vote(voter, id, 1)
    vote(author, id, 0)

    first = voter.client.get(f"/tweet/{id}/voters?limit=1").json()
    second = voter.client.get(f"/tweet/{id}/voters?limit=1&cursor={first['next']}").json()

    assert [user["username"] for user in first["users"] + second["users"]] == ["alice", "bob"]
    assert second["next"] is None


def test_resets_withdrawals_and_the_end_leave_a_clean_audit(
    author: Person, voter: Person, carol: User, drain: Drain
) -> None:
    id, latecomer = ask(author, shows_voters=True), Person(carol)
    vote(author, id, 0)
    vote(voter, id, 0)
    edit(author, id, options=DAYS)
    drain()
    assert read_voters(voter, id) == {}

    for person in (author, voter, latecomer):
        vote(person, id, 9)
    for person in (voter, latecomer):
        withdraw(person, id)
    let_expire(id)
    end_polls()
    drain()

    call_command("audit", wait=0, only=["polls", "notifications"])
    assert read_voters(voter, id) == {"alice": [9]}
    notifications = Notification.objects.values_list("user_id", "kind")
    assert sorted(notifications) == [(author.id, "poll"), (voter.id, "edited")]


def test_the_tenth_option_survives_a_draft_an_edit_and_the_cache(
    author: Person, drain: Drain, django_assert_num_queries: Any
) -> None:
    poll = {"options": DAYS, "shows_voters": True, "multiple": True}
    draft = drafts.schedule(author.client, {"content": "When?", "poll": poll})
    assert draft["parts"][0]["poll"] == poll
    drafts.make_due()
    post_due_drafts()
    id = Tweet.objects.get().id
    edit(author, id, options=[*DAYS[:9], "June 1"])
    vote(author, id, 0, 9)
    drain()
    stored = load([id], viewer_id=author.id)[0]

    with django_assert_num_queries(0):
        cached = load([id], viewer_id=author.id)[0]

    live = load_for_viewers({id: [author.id]})[id, author.id]
    for tweet in (stored, cached, live):
        shown = orjson.loads(tweet.json)["poll"]
        assert shown["options"][9] == {"text": "June 1", "num_votes": 1}
        assert (shown["choices"], shown["shows_voters"]) == ([0, 9], True)


def test_an_export_has_the_flag_and_no_other_voter(author: Person, voter: Person) -> None:
    id = ask(author, shows_voters=True)
    vote(voter, id, 0)

    archive = export(author.client)

    everything = b"".join(map(archive.read, archive.namelist()))
    assert b'"shows_voters":true' in everything
    assert str(voter.id).encode() not in everything


def test_an_app_warns_and_votes_once(alice: User, author: Person, drain: Drain) -> None:
    id, app = ask(author, shows_voters=True), app_of(alice)
    status = app.get(f"statuses/{id}")
    url = status["url"]
    assert status["content"].endswith(f'<p>Others see your vote: <a href="{url}">{url}</a></p>')
    assert status["poll"]["voted"] is False

    poll = app.post(f"polls/{id}/votes", choices=[1])
    drain()

    assert (poll["voted"], poll["own_votes"]) == (True, [1])
    assert "already voted" in app.refusal("POST", f"polls/{id}/votes", choices=[0])[1]
    assert "Others see" not in app.get(f"statuses/{ask(author)}")["content"]
