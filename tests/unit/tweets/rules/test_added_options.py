"""An edit adds options to a poll in which bob has voted."""

from typing import Any

import orjson
import pytest
from django.core.management import call_command

from accounts.models import User
from hydration.audiences import load_for_viewers
from notifications.models import Notification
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
from tests.support.visitors.third_party import app_of

pytestmark = pytest.mark.django_db(transaction=True)  # a commit invalidates the cache

MORE_OPTIONS = [*OPTIONS, "Milk", "Juice"]


@pytest.fixture
def poll_id(alice: User, bob: User) -> int:
    id = ask(Person(alice), shows_voters=True, multiple=True)
    vote(Person(bob), id, 0, 2)
    return id


def edit(author: User, id: int, **poll: Any) -> Any:
    return Person(author).client.patch(f"/tweet/{id}", {"poll": poll})


def test_options_at_the_end_keep_the_votes(
    poll_id: int, alice: User, bob: User, drain: Drain
) -> None:
    drain()
    read_poll(Person(bob), poll_id)  # fills the cache

    edit(alice, poll_id, options=MORE_OPTIONS)
    drain()

    live_tweet = load_for_viewers({poll_id: [bob.id]})[poll_id, bob.id]
    for poll in (read_poll(Person(bob), poll_id), orjson.loads(live_tweet.json)["poll"]):
        assert totals(poll) == [1, 0, 1, 0, 0]
        assert (poll["round"], poll["num_voters"], poll["choices"]) == (0, 1, [0, 2])
    assert list(Notification.objects.values_list("user_id", "kind")) == [(bob.id, "edited")]
    call_command("audit", wait=0, only=["polls", "notifications"])


def test_a_voter_moves_to_an_added_option(poll_id: int, alice: User, bob: User) -> None:
    edit(alice, poll_id, options=MORE_OPTIONS)

    vote(Person(bob), poll_id, 0, 4, round=0)

    assert totals(read_poll(Person(alice), poll_id)) == [1, 0, 0, 0, 1]
    assert read_voters(Person(alice), poll_id) == {"bob": [0, 4]}


def test_an_app_adds_options_and_keeps_the_votes(poll_id: int, alice: User, bob: User) -> None:
    poll = {"options": MORE_OPTIONS, "multiple": True, "expires_in": 3600, "hide_totals": False}

    app_of(alice).put(f"statuses/{poll_id}", status="What do you drink?", poll=poll)

    shown_poll = app_of(bob).get(f"polls/{poll_id}")
    assert [option["votes_count"] for option in shown_poll["options"]] == [1, 0, 1, 0, 0]
    assert shown_poll["own_votes"] == [0, 2]


@pytest.mark.parametrize(
    "change",
    [
        {"options": ["Milk", *OPTIONS]},
        {"options": ["Tea", "Coffee"]},
        {"options": ["Tea", "Coffee", "Wine", "Milk"]},
        {"options": MORE_OPTIONS, "multiple": False},
    ],
    ids=["inserted", "removed", "changed and added", "added with one choice"],
)
def test_another_change_resets_the_votes(poll_id: int, alice: User, change: dict[str, Any]) -> None:
    edit(alice, poll_id, **change)

    poll = read_poll(Person(alice), poll_id)
    assert (poll["round"], totals(poll)) == (1, [0] * len(change["options"]))


def test_an_added_option_keeps_the_votes_of_a_secret_poll(alice: User, bob: User) -> None:
    id = ask(Person(alice))
    vote(Person(bob), id, 0)

    edit(alice, id, options=MORE_OPTIONS)

    assert read_poll(Person(alice), id)["num_voters"] == 1


def test_an_ended_poll_takes_no_option(poll_id: int, alice: User) -> None:
    let_expire(poll_id)

    assert edit(alice, poll_id, options=MORE_OPTIONS).status_code == 422
