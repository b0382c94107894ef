"""A poll's result after its question changes or a voter leaves."""

from dataclasses import replace

import pytest
from django.core.management import call_command
from django.utils import timezone

from accounts.services import delete_user
from grpc_services.clients import polls
from tests.support.features.timelines import Person
from tests.support.visitors.third_party import app_of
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


def list_notifications(user):
    page = Person(user).client.get("/users/me/notifications").json()
    return [(item["kind"], item["id"]) for item in page["notifications"]]


def test_each_new_text_tells_the_voters_whichever_interface_edits(poll, alice, bob, drain):
    Person(alice).edit(poll, "Cake!")
    drain()
    [(first_kind, first_id)] = list_notifications(bob)

    app_of(alice).put(
        f"/api/v1/statuses/{poll}", status="Who pays for the roof?", poll={"options": ["Yes", "No"]}
    )
    drain()

    [(second_kind, second_id)] = list_notifications(bob)
    assert (first_kind, second_kind, stored().votes) == ("edited", "edited", (1, 1))
    assert int(second_id) > int(first_id)
    call_command("audit", "--only", "notifications", wait=0)


def test_voters_hear_nothing_of_a_warning_or_of_an_ended_poll(poll, alice, bob, drain):
    Person(alice).edit(poll, "Cake?", content_warning="Food")
    end()
    Person(alice).edit(poll, "Ban cats?")
    drain()

    assert list_notifications(bob) == []


def test_a_new_question_leaves_an_ended_poll(poll, alice):
    end()

    Person(alice).edit(poll, "Ban cats?", reset_votes=True)

    assert stored().votes == (1, 1)
