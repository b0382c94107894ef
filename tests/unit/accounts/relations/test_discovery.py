"""Suggestions, and hashtags that users follow."""

from collections.abc import Callable
from typing import Any

import pytest
from rest_framework.test import APIClient

from accounts import selectors, serializers, services
from accounts.models import Follow, TagFollow, User
from accounts.selectors import suggestions
from common.ids import new_id, new_ids
from tests.support.factories import FollowFactory, UserFactory
from tests.support.fixture_types import SignIn
from tests.support.races import kinds, run_concurrently
from tests.support.responses import assert_refused, assert_shaped, published

pytestmark = pytest.mark.embedded


def make_follows(follower: User, *following: User) -> None:
    for user in following:
        FollowFactory.create(follower=follower, following=user)


def suggested(client: APIClient, **query: int) -> list[tuple[str, list[str]]]:
    found = client.get("/users/me/suggestions", query).json()["suggestions"]
    return [(one["user"]["username"], [f["username"] for f in one["friends"]]) for one in found]


@pytest.fixture
def dora(db: None) -> User:
    return UserFactory.create(username="dora")


# Suggestions


@pytest.mark.core
def test_those_whom_most_friends_follow_come_first_with_the_reason(
    sign_in: SignIn, alice: User, bob: User, carol: User, dora: User
) -> None:
    fay = UserFactory.create(username="fay")
    make_follows(alice, bob, carol)
    make_follows(bob, dora, fay, alice, carol)
    make_follows(carol, dora)
    client = sign_in(alice)
    assert suggested(client) == [("dora", ["carol", "bob"]), ("fay", ["bob"])]
    assert suggested(client, limit=1) == [("dora", ["carol", "bob"])]
    body = client.get("/users/me/suggestions").json()
    assert_shaped(body, serializers.SuggestionsAnswer())
    assert [one["num_friends"] for one in body["suggestions"]] == [2, 1]


def test_a_newcomer_meets_those_whom_most_people_followed_lately(
    sign_in: SignIn, alice: User, bob: User, carol: User
) -> None:
    make_follows(alice, bob, carol)
    make_follows(bob, carol)
    assert suggested(sign_in(UserFactory.create())) == [("carol", []), ("bob", [])]


def test_three_accounts_do_not_decide_whom_newcomers_meet(sign_in: SignIn, alice: User) -> None:
    for user in UserFactory.create_batch(4):
        make_follows(user, alice)
    targets = new_ids(400)
    for buyer in UserFactory.create_batch(3):
        Follow.objects.bulk_create(
            Follow(id=new_id(), follower=buyer, following_id=target) for target in targets
        )
    assert suggested(sign_in(UserFactory.create()), limit=1) == [("alice", [])]


def follow(user: User, target: User) -> None:
    services.follow(follower_id=user.id, following_id=target.id)


def ask(user: User, target: User) -> None:
    User.objects.filter(id=target.id).update(locked=True)
    follow(user, target)


@pytest.mark.parametrize(
    "act",
    [
        follow,
        ask,
        lambda user, target: services.mute(user_id=user.id, target_id=target.id),
        lambda user, target: services.block(user_id=user.id, target_id=target.id),
        lambda user, target: services.block(user_id=target.id, target_id=user.id),
        lambda user, target: services.suspend(user_id=target.id),
    ],
    ids=["followed", "requested", "muted", "blocked", "blocking", "suspended"],
)
def test_some_are_never_suggested(
    sign_in: SignIn, alice: User, bob: User, carol: User, act: Callable[[User, User], None]
) -> None:
    make_follows(alice, bob)
    make_follows(bob, carol)
    client = sign_in(alice)
    assert suggested(client) == [("carol", ["bob"])]
    act(alice, carol)
    assert suggested(client) == []


def test_a_suspended_friend_is_no_reason(
    sign_in: SignIn, alice: User, bob: User, carol: User
) -> None:
    make_follows(alice, bob)
    make_follows(bob, carol)
    services.suspend(user_id=bob.id)
    assert suggested(sign_in(alice)) == [("carol", [])]


def test_cached_candidates_follow_the_viewers_relations(
    sign_in: SignIn, alice: User, bob: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(suggestions, "_EXTRA_CANDIDATES", 1)
    third, second, first = UserFactory.create_batch(3)
    follow(alice, bob)
    make_follows(bob, first, second, third)
    client = sign_in(alice)
    assert suggested(client, limit=1) == [(first.username, ["bob"])]

    make_follows(bob, newest := UserFactory.create())
    services.block(user_id=alice.id, target_id=first.id)
    assert suggested(client, limit=1) == [(second.username, ["bob"])]  # from the cache
    follow(alice, second)
    assert suggested(client, limit=1) == [(newest.username, ["bob"])]  # the cached ones ran out
    services.unfollow(follower_id=alice.id, following_id=bob.id)
    assert suggested(client, limit=1) == [(newest.username, [])]


def test_only_the_newest_follows_of_the_newest_friends_count(
    alice: User, monkeypatch: pytest.MonkeyPatch, django_assert_num_queries: Callable[[int], Any]
) -> None:
    monkeypatch.setattr(suggestions, "_MAX_FRIENDS", 2)
    monkeypatch.setattr(suggestions, "_MAX_FOLLOWS_PER_FRIEND", 3)
    friends = UserFactory.create_batch(4)
    make_follows(alice, *friends)
    followed = [UserFactory.create_batch(5) for _ in friends]
    for friend, users in zip(friends, followed, strict=True):
        make_follows(friend, *users)
    newest = {user.id for users in followed[2:] for user in users[2:]}
    with django_assert_num_queries(6):
        found = selectors.suggest(alice.id, limit=len(newest))
    assert {one.person.user.id for one in found} == newest


# Hashtags


def test_a_hashtag_is_followed_by_its_folded_name(sign_in: SignIn, alice: User, bob: User) -> None:
    client = sign_in(alice)
    for name in ("Café", "cafe", "snow"):
        answer = client.post(f"/tags/{name}/follow")
        assert answer.json() == {"tag": name.lower().replace("é", "e"), "following": True}
    tags = [
        {"tag": "snow", "name": "snow", "following": True},
        {"tag": "cafe", "name": "Café", "following": True},
    ]
    assert client.get("/users/me/tags").json() == {"tags": tags}
    assert sign_in(bob).get("/users/me/tags").json() == {"tags": []}
    assert published() == ["tag.followed", "tag.followed"]


def test_unfollowing_a_hashtag_is_idempotent(sign_in: SignIn, alice: User) -> None:
    client = sign_in(alice)
    client.post("/tags/snow/follow")
    for _ in range(2):
        answer = client.delete("/tags/SNOW/follow")
        assert answer.json() == {"tag": "snow", "following": False}
    assert not TagFollow.objects.exists()
    assert published() == ["tag.followed", "tag.followed"]


@pytest.mark.parametrize("name", ["7", "a b", "%23snow", "snow!", "x" * 281, "%00", "%E2%80%8B"])
def test_what_is_no_hashtag_is_not_found(sign_in: SignIn, alice: User, name: str) -> None:
    client = sign_in(alice)
    assert_refused(client.post(f"/tags/{name}/follow"), 404)
    assert_refused(client.delete(f"/tags/{name}/follow"), 404)


def test_one_hashtag_beyond_the_limit_is_refused(sign_in: SignIn, alice: User) -> None:
    for n in range(100):
        services.follow_tag(user_id=alice.id, tag=f"tag{n}")
    client = sign_in(alice)
    assert client.post("/tags/tag0/follow").status_code == 200
    assert_refused(client.post("/tags/snow/follow"), 422, "tag")
    client.delete("/tags/tag0/follow")
    assert client.post("/tags/snow/follow").status_code == 200


@pytest.mark.real
@pytest.mark.django_db(transaction=True)
def test_concurrent_follows_do_not_exceed_the_limit(alice: User) -> None:
    for n in range(97):
        services.follow_tag(user_id=alice.id, tag=f"tag{n}")
    jobs = [lambda n=n: services.follow_tag(user_id=alice.id, tag=f"new{n % 6}") for n in range(12)]
    assert kinds(run_concurrently(jobs)).count("NoneType") >= 3
    assert TagFollow.objects.count() == 100
