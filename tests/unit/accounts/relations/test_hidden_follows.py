"""Users hide their followers and whom they follow."""

import pytest
from rest_framework.test import APIClient

from accounts.models import User
from accounts.selectors import suggestions
from grpc_services.clients import accounts
from tests.support.factories import UserFactory
from tests.support.features.timelines import Person
from tests.unit.accounts.relations.test_discovery import suggested

pytestmark = pytest.mark.embedded


def hide(person: Person, hides: bool = True) -> None:
    response = person.client.patch("/users/me", {"hides_follows": hides})
    assert response.json()["user"]["hides_follows"] is hides


def names(client: APIClient, path: str) -> list[str]:
    return [user["username"] for user in client.get(path).json()["users"]]


@pytest.fixture
def people(alice: User, bob: User, carol: User) -> list[Person]:
    """Bob follows alice, and alice follows carol."""
    people = [Person(alice), Person(bob), Person(carol)]
    people[1].follow(people[0])
    people[0].follow(people[2])
    return people


@pytest.mark.core
@pytest.mark.parametrize(("kind", "listed"), [("followers", "bob"), ("following", "carol")])
def test_only_their_owner_gets_the_lists(people: list[Person], kind: str, listed: str) -> None:
    alice, bob, carol = people
    path, others = f"/users/alice/{kind}", (APIClient(), bob.client, carol.client)

    hide(alice)

    assert [client.get(path).json() for client in others] == [{"users": [], "next": None}] * 3
    assert names(alice.client, path) == [listed]
    hide(alice, False)
    assert [names(client, path) for client in others] == [[listed]] * 3


def test_the_counts_and_the_rpcs_stay(people: list[Person]) -> None:
    alice, bob, carol = people

    hide(alice)

    profile = bob.client.get("/users/alice").json()["user"]
    assert (profile["num_followers"], profile["num_following"]) == (1, 1)
    assert accounts.get_follower_ids(user_id=alice.id).items == [bob.id]
    assert list(accounts.iter_following_ids(alice.id)) == [carol.id]


def test_the_lists_of_others_show_a_hidden_follow_only_to_its_two_users(
    people: list[Person],
) -> None:
    alice, bob, carol = people
    clients = (alice.client, bob.client, carol.client, APIClient())

    hide(alice)

    assert [names(one, "/users/carol/followers") for one in clients] == [
        ["alice"],
        [],
        ["alice"],
        [],
    ]
    assert [names(one, "/users/bob/following") for one in clients] == [["alice"], ["alice"], [], []]


@pytest.mark.parametrize("hiding", [0, 2], ids=["the friend", "the suggested user"])
def test_a_hidden_follow_is_no_reason_for_a_suggestion(people: list[Person], hiding: int) -> None:
    bob = people[1]
    star = Person(UserFactory.create(username="star"))
    for fan in UserFactory.create_batch(2):
        Person(fan).follow(star)
    assert suggested(bob.client) == [("carol", ["alice"]), ("star", [])]

    hide(people[hiding])

    assert suggested(bob.client) == [("star", []), ("carol", [])]  # by their public counts


@pytest.mark.parametrize("hiding", [0, 2], ids=["the friend", "the suggested user"])
def test_cached_suggestions_do_not_show_it_either(
    people: list[Person], hiding: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(suggestions, "_EXTRA_CANDIDATES", 0)
    bob = people[1]
    assert suggested(bob.client, limit=1) == [("carol", ["alice"])]

    hide(people[hiding])

    assert [friends for _, friends in suggested(bob.client, limit=1) if friends] == []


def test_hidden_follows_do_not_change_the_order(people: list[Person]) -> None:
    alice, bob, carol = people
    friend, newer = (Person(UserFactory.create(username=name)) for name in ("friend", "newer"))
    bob.follow(friend)
    friend.follow(carol)
    friend.follow(newer)
    assert suggested(bob.client) == [("carol", ["friend", "alice"]), ("newer", ["friend"])]

    hide(alice)

    assert suggested(bob.client) == [("newer", ["friend"]), ("carol", ["friend"])]
