"""A poll's result after its question changes or a voter leaves."""

from dataclasses import replace

import pytest
from django.core.management import call_command
from django.utils import timezone

from accounts.services import delete_user
from grpc_services.clients import polls
from tests.support.features.timelines import Person
from tweets.models import Tweet, Vote


@pytest.fixture
def poll(alice, bob, carol):
    """Alice asks. Bob votes yes, and carol votes no."""
    id = Person(alice).post("Cake?", poll={"options": ["Yes", "No"]})
    for choice, voter in enumerate((bob, carol)):
        Person(voter).client.post(f"/tweet/{id}/vote", {"choices": [choice]})
    return id


def stored():
    return polls.load(Tweet.objects.get().poll)


def end():
    Tweet.objects.update(poll=polls.dump(replace(stored(), expires_at=timezone.now(), ended=True)))


def test_an_ended_poll_keeps_its_result_when_a_voter_leaves(poll, bob, drain):
    end()

    delete_user(user_id=bob.id)
    drain()
    call_command("audit", "--only", "polls", wait=0)

    assert (stored().votes, stored().num_voters) == ((1, 1), 2)
    assert not Vote.objects.filter(user_id=bob.id).exists()


def test_a_new_question_resets_the_votes_on_request_and_the_voters_are_told(
    poll, alice, bob, drain
):
    author, voter = Person(alice), Person(bob)
    author.edit(poll, "Cake!")
    author.edit(poll, "Cake!", reset_votes=True, sensitive=True)
    assert stored().votes == (1, 1)

    author.edit(poll, "Ban cats?", reset_votes=True)
    drain()

    assert (stored().votes, stored().round) == ((0, 0), 1)
    [told] = voter.client.get("/users/me/notifications").json()["notifications"]
    assert (told["kind"], told["tweet"]["content"]) == ("edited", "Ban cats?")
    assert voter.client.post(f"/tweet/{poll}/vote", {"choices": [1]}).status_code == 200
    drain()
    call_command("audit", "--only", "notifications", wait=0)


def test_a_new_question_leaves_an_ended_poll(poll, alice):
    end()

    Person(alice).edit(poll, "Ban cats?", reset_votes=True)

    assert stored().votes == (1, 1)
