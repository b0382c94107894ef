"""Drift of counters, its repair, and the pruning of expired rows."""

from datetime import timedelta
from typing import Any

import pytest
from django.contrib.sessions.models import Session
from django.core.management import call_command
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st

from accounts import selectors, services
from accounts.models import SpentRefresh, TweetCount, User
from common.drift import Drift
from grpc_services.clients.tweet_counts import TweetIncrement
from tests.support.factories import FollowFactory, UserFactory

pytestmark = pytest.mark.embedded


def test_drift_holds_the_stored_and_the_counted_number(alice: User, bob: User) -> None:
    FollowFactory.create(follower=bob, following=alice)
    User.objects.filter(id=alice.id).update(num_followers=5)
    User.objects.filter(id=bob.id).update(num_following=0)
    assert selectors.find_follow_drift().items == [
        Drift("user", alice.id, "num_followers", stored=5, counted=1),
        Drift("user", bob.id, "num_following", stored=0, counted=1),
    ]


def test_drift_is_found_page_by_page(db: None) -> None:
    users = UserFactory.create_batch(5)
    User.objects.update(num_following=1)
    found: list[int] = []
    after_id: int | None = 0
    pages = 0
    while after_id is not None:
        page = selectors.find_follow_drift(after_id=after_id, limit=2)
        found += [drift.id for drift in page.items]
        after_id = page.next
        pages += 1
    assert found == [user.id for user in users]
    assert pages == 3


@pytest.mark.core
def test_a_repair_corrects_the_wrong_counters_only(alice: User, bob: User, carol: User) -> None:
    FollowFactory.create(follower=bob, following=alice)
    User.objects.filter(id=alice.id).update(num_followers=5, num_following=2)
    repaired = services.repair_follow_counters(user_ids=[alice.id, bob.id, carol.id, 7])
    assert {(drift.id, drift.counter) for drift in repaired} == {
        (alice.id, "num_followers"),
        (alice.id, "num_following"),
    }
    assert selectors.find_follow_drift().items == []


def test_num_tweets_is_repaired_unless_it_changed(alice: User) -> None:
    assert services.repair_num_tweets(user_id=alice.id, stored=0, counted=3)
    assert not services.repair_num_tweets(user_id=alice.id, stored=0, counted=9)
    alice.refresh_from_db()
    assert alice.num_tweets == 3


def increment(user_id: int, *, delta: int = 1, key: str) -> TweetIncrement:
    return TweetIncrement(user_id=user_id, delta=delta, idempotency_key=key)


@pytest.mark.real  # SQLite has no round trips to save
def test_a_batch_is_one_statement(alice: User, bob: User, django_assert_num_queries: Any) -> None:
    asked = [increment(user.id, key=f"{user.id}:{n}") for user in (alice, bob) for n in range(50)]
    with django_assert_num_queries(1):
        services.increment_tweets(asked)
    assert User.objects.filter(num_tweets=50).count() == 2


# A key always has the same increment, for one of three users or for a user without an account.
numbers = st.integers(0, 11)


@pytest.mark.core
@given(batches=st.lists(st.lists(numbers, max_size=8), max_size=8))
def test_each_key_counts_once_in_any_batches(db: None, batches: list[list[int]]) -> None:
    User.objects.all().delete()
    TweetCount.objects.all().delete()
    ids = [*(user.id for user in UserFactory.create_batch(3)), 7]

    def make(number: int) -> TweetIncrement:
        return increment(ids[number % 4], delta=-1 if number % 3 else 1, key=str(number))

    for batch in batches:
        asked = [make(number) for number in batch]
        unknown = services.increment_tweets(asked)
        assert unknown == {7} & {one.user_id for one in asked}

    counted = [
        one for n in {n for batch in batches for n in batch} if (one := make(n)).user_id != 7
    ]
    assert set(TweetCount.objects.values_list("key", "user_id", "delta")) == {
        (one.idempotency_key, one.user_id, one.delta) for one in counted
    }
    for user in User.objects.all():
        assert user.num_tweets == sum(one.delta for one in counted if one.user_id == user.id)


def test_pruning_deletes_expired_rows_only(alice: User, capsys: pytest.CaptureFixture[str]) -> None:
    now = timezone.now()
    SpentRefresh.objects.create(jti="expired", expires_at=now - timedelta(seconds=1))
    SpentRefresh.objects.create(jti="running", expires_at=now + timedelta(days=1))
    services.increment_tweets([increment(alice.id, key=key) for key in ("old", "young")])
    TweetCount.objects.filter(key="old").update(at=now - timedelta(days=91))
    TweetCount.objects.filter(key="young").update(at=now - timedelta(days=89))

    for key, age in (("old", 1), ("young", -1)):
        Session.objects.create(session_key=key, expire_date=now - timedelta(hours=age))

    call_command("prune_accounts")

    assert list(SpentRefresh.objects.values_list("jti", flat=True)) == ["running"]
    assert list(TweetCount.objects.values_list("key", flat=True)) == ["young"]
    assert Session.objects.get().session_key == "young"
    assert capsys.readouterr().out == (
        "1 spent refresh tokens deleted\n0 revocations deleted\n"
        "1 keys of tweet counts deleted\n1 sessions of the admin deleted\n"
        "0 mutes deleted\n"
    )
