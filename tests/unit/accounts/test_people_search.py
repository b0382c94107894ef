"""Users whose names begin with what somebody types."""

from typing import Any

import pytest
from django.db import connection
from rest_framework.test import APIClient

from accounts import serializers, services
from accounts.models import User
from accounts.selectors.misspelt import look_up
from tests.support.factories import FollowFactory, UserFactory
from tests.support.fixture_types import SignIn
from tests.support.responses import assert_refused, assert_shaped

pytestmark = pytest.mark.embedded


def find(client: APIClient, q: str, **query: Any) -> list[str]:
    return [
        user["username"] for user in client.get("/search/users", {"q": q, **query}).json()["users"]
    ]


@pytest.mark.core
def test_the_followed_come_first_then_the_exact_and_the_popular(
    sign_in: SignIn, alice: User
) -> None:
    for name, followers in {"annika": 5, "ann": 0, "anna": 9, "anton": 0}.items():
        UserFactory.create(username=name, num_followers=followers)
    FollowFactory.create(follower=alice, following=User.objects.get(username="anton"))
    client = sign_in(alice)

    assert find(client, "an") == ["anton", "anna", "annika", "ann"]
    assert find(client, "@ANN") == ["ann", "anna", "annika"]
    assert find(client, "an", limit=2) == ["anton", "anna"]
    assert_shaped(client.get("/search/users?q=an").json(), serializers.FoundUsersAnswer())


def test_display_names_count_too(sign_in: SignIn, alice: User) -> None:
    UserFactory.create(username="x1", display_name="Łucja Nowak")
    UserFactory.create(username="x2", display_name="zoë")
    client = sign_in(alice)

    assert find(client, "Łucja n") == ["x1"]
    assert find(client, "Zo") == ["x2"]


@pytest.mark.parametrize("q", ["Brandt", "bra", "brandt eva", "marie", "O'Ne", "photo", "Müll"])
def test_each_word_of_a_name_counts(sign_in: SignIn, alice: User, q: str) -> None:
    UserFactory.create(username="em.photo", display_name="Eva-Marie O'Neil Brandt (Müller)")
    assert find(sign_in(alice), q) == ["em.photo"]


def test_the_followed_are_found_by_the_middle_of_a_word(sign_in: SignIn, alice: User) -> None:
    taro = UserFactory.create(username="taro", display_name="山田太郎")
    FollowFactory.create(follower=alice, following=taro)
    assert find(sign_in(alice), "太郎") == ["taro"]


def test_a_followed_user_is_found_among_many(sign_in: SignIn, alice: User) -> None:
    """More users begin alike than one search compares."""
    UserFactory.create_batch(60, num_followers=7)
    last = UserFactory.create(username="user-z")
    FollowFactory.create(follower=alice, following=last)

    assert find(sign_in(alice), "user-")[0] == "user-z"


def test_a_name_is_found_with_a_letter_wrong(sign_in: SignIn, alice: User, bob: User) -> None:
    UserFactory.create(username="photo_eva", display_name="Evelyn M. Müller")
    UserFactory.create(username="x1", display_name="Ольга Петрова")
    typed = {
        "photo_eva": ["fhoto_eva", "photoeva", "@photo_evaa", "Hpoto_eva", "evelin", "muller"],
        "x1": ["олга", "Питрова", "ольга птерова"],
        "bob": ["bbo", "bobb"],
    }
    client = sign_in(alice)

    for username, texts in typed.items():
        assert [text for text in texts if find(client, text) != [username]] == []
    assert find(client, "fhotoeva") == find(client, "job") == []


def test_near_names_follow_those_that_fit_the_followed_first(sign_in: SignIn, alice: User) -> None:
    UserFactory.create_batch(55, display_name="Marc", num_followers=7)
    UserFactory.create(username="markus")
    UserFactory.create(username="park", num_followers=9)
    friend = UserFactory.create(username="friend", display_name="Ann Mary Lee")
    FollowFactory.create(follower=alice, following=friend)

    assert find(sign_in(alice), "mark", limit=3) == ["markus", "friend", "park"]


def test_indexes_find_the_near_names(db: None) -> None:
    if connection.vendor == "postgresql":
        connection.cursor().execute("SET LOCAL enable_seqscan = off")  # the table is empty

    for users in look_up({"mark", "marc"}):
        plan = users.explain()
        assert "Index Cond" in plan or "SEARCH accounts_user USING INDEX" in plan


def test_hidden_users_are_not_found(sign_in: SignIn, alice: User, bob: User, carol: User) -> None:
    for name in ("blocking", "blocked", "suspended"):
        UserFactory.create(username=name, display_name="Same")
    blocking, blocked, suspended = User.objects.filter(display_name="Same").order_by("id")
    services.block(user_id=blocking.id, target_id=alice.id)
    services.block(user_id=alice.id, target_id=blocked.id)
    services.suspend(user_id=suspended.id)

    assert find(sign_in(alice), "same") == []
    assert find(sign_in(alice), "smae") == []
    assert find(sign_in(bob), "same") == ["blocking", "blocked"]


@pytest.mark.parametrize("q", ["%", "_", "\\", "a%", "al'", "al\\", "al:* | !", "al["])
def test_wildcards_are_ordinary_characters(sign_in: SignIn, alice: User, q: str) -> None:
    assert find(sign_in(alice), q) == []


def test_the_number_of_queries_is_fixed(
    sign_in: SignIn, alice: User, django_assert_num_queries: Any
) -> None:
    UserFactory.create_batch(9)
    client = sign_in(alice)
    find(client, "x")

    with django_assert_num_queries(9):
        assert len(find(client, "user", limit=9)) == 9
    with django_assert_num_queries(14):
        assert len(find(client, "user")) == 9


def test_an_empty_text_finds_nobody(sign_in: SignIn, alice: User) -> None:
    assert_refused(sign_in(alice).get("/search/users?q="), 400, "q")
