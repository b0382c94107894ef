"""The choices of a follow: the bell, and hidden reposts."""

import pytest

from tests.support.features.timelines import Person
from tests.support.visitors.third_party import app_of

CHOSEN = {"notifies": True, "shows_reposts": False}
DEFAULTS = {"notifies": False, "shows_reposts": True}


def read_choices(client, name="alice"):
    relation = client.get(f"/users/{name}").json()["user"]["relation"]
    return {field: relation[field] for field in DEFAULTS}


def follow_with_choices(client):
    client.post("/users/alice/follow")
    assert client.patch("/users/alice/follow", CHOSEN).status_code == 200
    return client


def test_choices_are_private_and_end_with_the_follow(alice, bob, sign_in):
    client = follow_with_choices(sign_in(bob))
    assert read_choices(client) == CHOSEN
    assert read_choices(sign_in(alice), "bob") == DEFAULTS

    client.delete("/users/alice/follow")
    assert client.patch("/users/alice/follow", CHOSEN).status_code == 422
    client.post("/users/alice/follow")
    assert read_choices(client) == DEFAULTS


def test_an_acceptance_copies_them(alice, bob, sign_in):
    sign_in(alice).patch("/users/me", {"locked": True})
    client = follow_with_choices(sign_in(bob))
    assert read_choices(client) == CHOSEN
    assert sign_in(alice).post("/users/me/follow-requests/bob").status_code == 200
    assert read_choices(client) == CHOSEN


def test_an_apps_repeated_follow_changes_only_what_it_names(alice, bob, sign_in):
    client = follow_with_choices(sign_in(bob))
    app_of(bob).post(f"accounts/{alice.id}/follow", reblogs=True)
    assert read_choices(client) == {"notifies": True, "shows_reposts": True}


@pytest.mark.parametrize("query", [{}, {"view": "conversations"}])
def test_the_feed_hides_reposts_and_fills_its_page(alice, bob, carol, sign_in, drain, query):
    client = follow_with_choices(sign_in(bob))
    own_id, other_id = Person(alice).post(), Person(carol).post()
    Person(alice).repost(own_id)
    Person(alice).repost(other_id)
    drain()

    assert Person(bob).feed_ids(limit=1, **query) == [own_id]
    assert client.get("/users/alice/tweets?only=tweets").json()["tweets"][0]["id"] == str(other_id)

    client.patch("/users/alice/follow", {"shows_reposts": True})
    drain()
    assert Person(bob).feed(limit=1, **query)["tweets"][0]["id"] == str(other_id)
