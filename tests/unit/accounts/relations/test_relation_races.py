"""Concurrent changes of the relation of two users, in real threads on PostgreSQL."""

from collections.abc import Callable
from functools import partial
from typing import Any

import pytest

from accounts import services
from accounts.models import Block, Follow, FollowRequest, Mute, User
from common.errors import NotFound
from tests.support.factories import UserFactory
from tests.support.features.follows import assert_counters_equal_rows
from tests.support.races import kinds, run_concurrently
from tests.support.responses import published

pytestmark = [
    pytest.mark.real,
    pytest.mark.django_db(transaction=True),
    pytest.mark.usefixtures("kept_connections"),
]


def follows(follower: User, following: User) -> Callable[[], Any]:
    return partial(services.follow, follower_id=follower.id, following_id=following.id)


def acts(do: Callable[..., Any], user: User, target: User) -> Callable[[], Any]:
    return partial(do, user_id=user.id, target_id=target.id)


@pytest.mark.core
def test_a_block_during_follows_leaves_none(alice: User, bob: User) -> None:
    run_concurrently(
        [follows(alice, bob), follows(bob, alice)] * 8 + [acts(services.block, alice, bob)]
    )
    assert not Follow.objects.exists()
    assert_counters_equal_rows()
    events = published()
    assert events.count("user.followed") == events.count("user.unfollowed")
    assert events.count("user.blocked") == 1


def test_two_users_may_block_each_other_at_once(alice: User, bob: User) -> None:
    blocks = [acts(services.block, alice, bob), acts(services.block, bob, alice)]
    assert kinds(run_concurrently(blocks * 10)) == ["NoneType"] * 20
    assert Block.objects.count() == 2
    assert published() == ["user.blocked"] * 2


def test_blocks_follows_and_mutes_of_many_pairs_do_not_deadlock() -> None:
    users = UserFactory.create_batch(5)
    pairs = [(a, b) for a in users for b in users if a is not b]
    jobs = [follows(*pair) for pair in pairs]
    jobs += [acts(do, *pair) for pair in pairs[::3] for do in (services.block, services.mute)]
    run_concurrently(jobs)
    blocked = {frozenset(pair) for pair in Block.objects.values_list("user_id", "target_id")}
    followed = {frozenset(pair) for pair in Follow.objects.values_list("follower", "following")}
    assert blocked
    assert not blocked & followed
    assert_counters_equal_rows()


def test_concurrent_mutes_write_one(alice: User, bob: User) -> None:
    run_concurrently([acts(services.mute, alice, bob)] * 10)
    assert Mute.objects.count() == 1


# Requests


@pytest.fixture
def locked(alice: User) -> User:
    User.objects.filter(id=alice.id).update(locked=True)
    return alice


def test_requests_during_unlocking_all_become_follows(locked: User) -> None:
    fans = UserFactory.create_batch(12)
    run_concurrently(
        [
            *[follows(fan, locked) for fan in fans],
            partial(services.update_profile, user_id=locked.id, locked=False),
            *[services.accept_open_requests] * 3,
        ]
    )
    run_concurrently([services.accept_open_requests] * 3)
    assert not FollowRequest.objects.exists()
    assert Follow.objects.count() == 12
    assert_counters_equal_rows()
    assert published().count("user.followed") == 12


def test_a_request_that_is_accepted_and_withdrawn_at_once_leaves_nothing_open(
    locked: User, bob: User
) -> None:
    for _ in range(5):
        services.follow(follower_id=bob.id, following_id=locked.id)
        withdraw = partial(services.unfollow, follower_id=bob.id, following_id=locked.id)
        accepted, withdrawn = run_concurrently(
            [acts(services.accept_request, locked, bob), withdraw]
        )
        assert withdrawn is None
        assert accepted is None or isinstance(accepted, NotFound)
        assert not FollowRequest.objects.exists()
        assert not Follow.objects.exists()
    assert_counters_equal_rows()


def test_a_block_during_requests_leaves_none(locked: User, bob: User) -> None:
    answers = [acts(services.accept_request, locked, bob)] * 4
    run_concurrently([follows(bob, locked), *answers, acts(services.block, locked, bob)] * 3)
    assert not FollowRequest.objects.exists()
    assert not Follow.objects.exists()
    assert_counters_equal_rows()


def test_one_of_racing_acceptances_makes_the_follow(locked: User, bob: User) -> None:
    services.follow(follower_id=bob.id, following_id=locked.id)
    outcomes = run_concurrently([acts(services.accept_request, locked, bob)] * 10)
    assert outcomes == [None] * 10
    assert published() == ["follow.requested", "follow.accepted", "user.followed"]
    assert_counters_equal_rows()
