"""Concurrent writes, in real threads on PostgreSQL."""

import random
from collections.abc import Callable, Iterable
from functools import partial
from typing import Any

import pytest
from pytest_django import Settings

from accounts import services
from accounts.auth import tokens
from accounts.models import Follow, SpentRefresh, TweetCount, User
from common.errors import Conflict, NotFound, Unauthenticated
from grpc_services.clients.tweet_counts import TweetIncrement
from tests.support.factories import PASSWORD, FollowFactory, UserFactory
from tests.support.features.follows import assert_counters_equal_rows, remove_all_follows
from tests.support.races import kinds, run_concurrently
from tests.support.responses import published

pytestmark = [
    pytest.mark.real,
    pytest.mark.django_db(transaction=True),
    pytest.mark.usefixtures("kept_connections"),
]


def follows(follower: User, following: User) -> Callable[[], Any]:
    return partial(services.follow, follower_id=follower.id, following_id=following.id)


def unfollows(follower: User, following: User) -> Callable[[], Any]:
    return partial(services.unfollow, follower_id=follower.id, following_id=following.id)


@pytest.mark.core
def test_50_concurrent_follows_of_one_pair_write_one(alice: User, bob: User) -> None:
    outcomes = run_concurrently([follows(bob, alice)] * 50)
    assert len({follow.id for follow in outcomes}) == 1
    alice.refresh_from_db()
    assert alice.num_followers == 1
    assert published() == ["user.followed"]


def test_50_concurrent_unfollows_of_one_pair_undo_one(alice: User, bob: User) -> None:
    FollowFactory.create(follower=bob, following=alice)
    outcomes = run_concurrently([unfollows(bob, alice)] * 50)
    assert kinds(outcomes) == ["NoneType"] + ["NotFound"] * 49
    alice.refresh_from_db()
    assert alice.num_followers == 0
    assert published() == ["user.unfollowed"]


def test_50_follows_and_unfollows_of_one_pair_leave_exact_counters(alice: User, bob: User) -> None:
    run_concurrently([follows(bob, alice), unfollows(bob, alice)] * 25)
    assert_counters_equal_rows()
    events = published()
    made, undone = events.count("user.followed"), events.count("user.unfollowed")
    assert made - undone == Follow.objects.count()


def test_concurrent_follows_do_not_exceed_the_limit(bob: User, settings: Settings) -> None:
    settings.MAX_FOLLOWING = 3
    outcomes = run_concurrently([follows(bob, user) for user in UserFactory.create_batch(20)])
    assert kinds(outcomes) == ["Follow"] * 3 + ["Invalid"] * 17
    assert Follow.objects.filter(follower=bob).count() == 3
    assert_counters_equal_rows()


def test_50_opposite_follows_do_not_deadlock(alice: User, bob: User) -> None:
    run_concurrently([follows(bob, alice), follows(alice, bob)] * 25)
    run_concurrently([unfollows(bob, alice), unfollows(alice, bob)] * 25)
    assert Follow.objects.count() == 0
    assert_counters_equal_rows()


@pytest.mark.core
def test_50_follows_and_unfollows_of_many_pairs_leave_exact_counters() -> None:
    users = UserFactory.create_batch(6)
    pairs = [(a, b) for a in users for b in users if a is not b]
    for follower, following in pairs[:15]:
        FollowFactory.create(follower=follower, following=following)
    outcomes = run_concurrently(
        [follows(*pair) for pair in pairs[5:30]] + [unfollows(*p) for p in pairs[:25]]
    )
    assert {type(outcome) for outcome in outcomes} <= {Follow, NotFound, type(None)}
    assert_counters_equal_rows()


def test_a_deletion_during_follows_leaves_exact_counters(alice: User) -> None:
    users = UserFactory.create_batch(12)
    for user in users[:6]:
        FollowFactory.create(follower=user, following=alice)
        FollowFactory.create(follower=alice, following=user)
    outcomes = run_concurrently(
        [
            *[follows(user, alice) for user in users[6:]],
            partial(services.delete_user, user_id=alice.id),
            *[unfollows(user, alice) for user in users[:6]],
        ]
    )
    assert {type(outcome) for outcome in outcomes} <= {Follow, NotFound, type(None)}
    assert_counters_equal_rows()
    remove_all_follows(alice)
    assert_counters_equal_rows()
    assert Follow.objects.count() == 0
    assert set(User.objects.values_list("num_followers", "num_following")) == {(0, 0)}


def test_two_users_who_follow_each_other_can_be_deleted_at_once(
    alice: User, bob: User, carol: User
) -> None:
    for follower, following in [(alice, bob), (bob, alice), (carol, alice), (bob, carol)]:
        FollowFactory.create(follower=follower, following=following)
    run_concurrently([partial(services.delete_user, user_id=user.id) for user in (alice, bob)])
    assert list(User.objects.all()) == [carol]
    run_concurrently([partial(remove_all_follows, user) for user in (alice, bob)] * 3)
    assert not Follow.objects.exists()
    assert_counters_equal_rows()


@pytest.mark.parametrize("same", ["email", "username"])
def test_one_of_racing_registrations_succeeds(same: str) -> None:
    def register(n: int) -> Callable[[], Any]:
        names = {"email": f"user-{n}@example.com", "username": f"user-{n}"}
        names[same] = ["ALICE@example.com", "alice@example.com"][n % 2]
        if same == "username":
            names[same] = ["ALICE", "alice"][n % 2]
        return partial(services.register, **names, password=PASSWORD)

    outcomes = run_concurrently([register(n) for n in range(8)])
    refused = [outcome for outcome in outcomes if isinstance(outcome, Conflict)]
    assert len(refused) == 7
    assert all(set(conflict.fields) == {same} for conflict in refused)
    assert User.objects.count() == 1
    assert published() == ["user.registered"]


def test_racing_refreshes_get_one_successor(alice: User) -> None:
    refresh = tokens.issue(alice).refresh
    pairs = run_concurrently([partial(services.refresh_session, refresh=refresh)] * 8)
    assert len({tokens.read_refresh(pair.refresh).jti for pair in pairs}) == 1
    assert SpentRefresh.objects.count() == 1


def test_a_log_out_during_a_refresh_ends_the_session(alice: User) -> None:
    refresh = tokens.issue(alice).refresh
    run_concurrently(
        [
            partial(services.refresh_session, refresh=refresh),
            partial(services.log_out, refresh=refresh),
        ]
    )
    with pytest.raises(Unauthenticated):
        services.refresh_session(refresh=refresh)


def test_one_of_racing_changes_of_password_succeeds(alice: User) -> None:
    outcomes = run_concurrently(
        [
            partial(
                services.change_password,
                user_id=alice.id,
                password=PASSWORD,
                new_password=f"password-{n}",
                ip_address="192.0.2.1",
            )
            for n in range(4)
        ]
    )
    assert kinds(outcomes).count("NoneType") == 1
    winner = outcomes.index(None)
    alice.refresh_from_db()
    assert alice.check_password(f"password-{winner}")
    assert alice.session_epoch == 1


def increments(*user_ids: int, keys: Iterable[int]) -> Callable[[], Any]:
    """A batch of increments. A key is for one of the users."""
    batch = [
        TweetIncrement(
            user_id=user_ids[key % len(user_ids)],
            delta=1 if key % 3 else -1,
            idempotency_key=str(key),
        )
        for key in keys
    ]
    return partial(services.increment_tweets, batch)


def test_overlapping_batches_count_each_key_once(alice: User, bob: User, carol: User) -> None:
    """In any order of keys and users, and between follows, which lock the users, too."""
    ids = [alice.id, bob.id, carol.id]
    order = random.Random(7)
    batches = [
        increments(*ids, keys=order.sample(range(first * 10, first * 10 + 60), 60))
        for first in range(10)
    ]
    outcomes = run_concurrently([*batches * 2, *[follows(bob, alice), follows(alice, carol)] * 3])
    assert outcomes[:20] == [set()] * 20
    assert TweetCount.objects.count() == 150
    for user in (alice, bob, carol):
        user.refresh_from_db()
        deltas = TweetCount.objects.filter(user_id=user.id).values_list("delta", flat=True)
        assert (len(deltas), user.num_tweets) == (50, sum(deltas))


def test_increments_during_a_deletion_count_or_find_no_user(alice: User, bob: User) -> None:
    batches = [increments(alice.id, bob.id, keys=range(n * 20, n * 20 + 20)) for n in range(10)]
    deletion = partial(services.delete_user, user_id=alice.id)
    *outcomes, _ = run_concurrently([*batches, deletion])
    assert all(outcome in (set(), {alice.id}) for outcome in outcomes)
    assert TweetCount.objects.filter(user_id=bob.id).count() == 100
    counted = TweetCount.objects.filter(user_id=alice.id).count()
    assert counted == 10 * outcomes.count(set())


def test_a_repair_during_follows_leaves_exact_counters(alice: User) -> None:
    users = UserFactory.create_batch(10)
    User.objects.filter(id=alice.id).update(num_followers=100)
    ids = [alice.id, *(user.id for user in users)]
    run_concurrently(
        [
            *[follows(user, alice) for user in users],
            *[partial(services.repair_follow_counters, user_ids=ids)] * 5,
        ]
    )
    services.repair_follow_counters(user_ids=ids)
    assert_counters_equal_rows()
    alice.refresh_from_db()
    assert alice.num_followers == 10
