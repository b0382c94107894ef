"""Locked accounts approve their followers."""

from typing import Any

import pytest
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts import services
from accounts.models import Follow, FollowRequest, User
from accounts.services.relations import follow_requests
from tests.support.factories import FollowFactory, UserFactory
from tests.support.features.follows import assert_counters_equal_rows
from tests.support.fixture_types import SignIn
from tests.support.responses import assert_refused, published


@pytest.fixture
def locked(alice: User) -> User:
    User.objects.filter(id=alice.id).update(locked=True)
    return alice


def ask(client: APIClient, user: User) -> Any:
    return client.post("/follow", {"following_id": str(user.id)}).json()


def relation(client: APIClient, name: str) -> dict[str, Any]:
    shown: dict[str, Any] = client.get(f"/users/{name}").json()["user"]["relation"]
    return shown


# Asking


@pytest.mark.core
def test_following_a_locked_account_asks_it_once(sign_in: SignIn, locked: User, bob: User) -> None:
    client = sign_in(bob)
    for _ in range(2):
        assert ask(client, locked) == {"message": "requested", "follow": None}
    assert relation(client, "alice")["requested"]
    assert not relation(client, "alice")["following"]
    assert relation(sign_in(locked), "bob")["requested_by"]
    assert not Follow.objects.exists()
    assert published() == ["follow.requested"]


def test_unfollowing_withdraws_the_request(sign_in: SignIn, locked: User, bob: User) -> None:
    client = sign_in(bob)
    ask(client, locked)
    assert client.delete(f"/follow/{locked.id}").status_code == 204
    assert_refused(client.delete(f"/follow/{locked.id}"), 404)
    assert not FollowRequest.objects.exists()
    assert published() == ["follow.requested", "follow.refused"]


def test_requests_count_for_the_limit(
    sign_in: SignIn, locked: User, bob: User, carol: User, settings: Settings
) -> None:
    settings.MAX_FOLLOWING = 1
    client = sign_in(bob)
    ask(client, locked)
    assert_refused(client.post("/follow", {"following_id": str(carol.id)}), 422, "following_id")


def test_followers_from_before_the_lock_stay(sign_in: SignIn, alice: User, bob: User) -> None:
    FollowFactory.create(follower=bob, following=alice)
    sign_in(alice).patch("/users/me", {"locked": True})
    assert ask(sign_in(bob), alice)["message"] == "following"


# Answering


@pytest.mark.core
def test_an_accepted_request_becomes_a_follow(sign_in: SignIn, locked: User, bob: User) -> None:
    ask(sign_in(bob), locked)
    client = sign_in(locked)
    for _ in range(2):
        user = client.post("/users/me/follow-requests/bob").json()["user"]
        assert (user["followed_by"], user["relation"]["requested_by"]) == (True, False)
    assert Follow.objects.count() == 1
    assert_counters_equal_rows()
    assert published() == ["follow.requested", "follow.accepted", "user.followed"]


def test_a_refused_request_can_be_repeated(sign_in: SignIn, locked: User, bob: User) -> None:
    client = sign_in(locked)
    for _ in range(2):
        assert ask(sign_in(bob), locked)["message"] == "requested"
        user = client.delete(f"/users/me/follow-requests/{bob.id}").json()["user"]
        assert user["relation"]["requested_by"] is False
    assert client.delete("/users/me/follow-requests/bob").status_code == 200
    assert published() == ["follow.requested", "follow.refused"] * 2


def test_the_list_has_the_open_requests(
    sign_in: SignIn, locked: User, bob: User, carol: User
) -> None:
    suspended = UserFactory.create()
    for user in (bob, suspended, carol):
        services.follow(follower_id=user.id, following_id=locked.id)
    services.suspend(user_id=suspended.id)
    client = sign_in(locked)
    page = client.get("/users/me/follow-requests", {"limit": 1}).json()
    assert [user["username"] for user in page["users"]] == ["carol"]
    page = client.get("/users/me/follow-requests", {"cursor": page["next"]}).json()
    assert [user["username"] for user in page["users"]] == ["bob"]
    assert sign_in(bob).get("/users/me/follow-requests").json()["users"] == []


@pytest.mark.core
def test_a_follower_can_be_removed(sign_in: SignIn, alice: User, bob: User) -> None:
    FollowFactory.create(follower=bob, following=alice)
    FollowFactory.create(follower=alice, following=bob)
    for _ in range(2):
        user = sign_in(alice).delete("/users/me/followers/bob").json()["user"]
        assert (user["following"], user["followed_by"]) == (True, False)
    assert_counters_equal_rows()
    assert published() == ["user.unfollowed"]


# Unlocking


def test_unlocking_accepts_the_open_requests_in_batches(
    sign_in: SignIn, locked: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(follow_requests, "BATCH_SIZE", 2)
    monkeypatch.setattr(follow_requests, "_MAX_BATCHES", 2)
    fans = UserFactory.create_batch(5)
    for fan in fans:
        services.follow(follower_id=fan.id, following_id=locked.id)
    services.accept_open_requests()
    assert not Follow.objects.exists()

    sign_in(locked).patch("/users/me", {"locked": False})
    accepted = []
    for _ in range(3):
        services.accept_open_requests()
        accepted.append(Follow.objects.count())
        assert_counters_equal_rows()
    assert accepted == [4, 5, 5]
    assert not FollowRequest.objects.exists()
    assert not User.objects.filter(unlocking=True).exists()
    assert published().count("follow.accepted") == 5


def test_locking_again_keeps_the_other_requests_open(
    sign_in: SignIn, locked: User, bob: User
) -> None:
    services.follow(follower_id=bob.id, following_id=locked.id)
    client = sign_in(locked)
    for is_locked in (False, True):
        client.patch("/users/me", {"locked": is_locked})
    services.accept_open_requests()
    assert FollowRequest.objects.count() == 1


def test_a_follow_after_unlocking_replaces_the_request(
    sign_in: SignIn, locked: User, bob: User
) -> None:
    ask(sign_in(bob), locked)
    sign_in(locked).patch("/users/me", {"locked": False})
    assert ask(sign_in(bob), locked)["message"] == "following"
    assert not FollowRequest.objects.exists()
    services.accept_open_requests()
    assert_counters_equal_rows()


def test_requests_of_deleted_accounts_are_dropped(sign_in: SignIn, locked: User, bob: User) -> None:
    services.follow(follower_id=bob.id, following_id=locked.id)
    services.delete_user(user_id=bob.id)
    sign_in(locked).patch("/users/me", {"locked": False})
    services.accept_open_requests()
    assert not FollowRequest.objects.exists()
    assert not Follow.objects.exists()
    assert not User.objects.filter(unlocking=True).exists()
