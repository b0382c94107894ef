"""`num_tweets` leaves out direct messages, also those that an earlier version has counted."""

from collections.abc import Callable
from datetime import timedelta
from itertools import count
from typing import Any

import pytest
from django.db import connections
from django.db.models import F
from django.utils import timezone
from rest_framework.test import APIClient

from accounts import services as accounts
from accounts.models import User
from common.database.transactions import alias, in_transaction
from common.errors import Unavailable
from tests.support.factories import TweetFactory
from tests.support.features.timelines import Person
from tests.support.samples.archives import import_file, own_tweet, own_zip
from tests.unit.tweets.test_worker import deliveries, num_tweets
from tweets import services
from tweets.handlers import WORKER
from tweets.models import Recount, Tweet
from tweets.services import recounting
from tweets.services.recounting import recount_tweets
from upkeep.auditing import counters


@pytest.fixture
def scheduled(db: None) -> None:
    """As after an upgrade."""
    Recount.objects.create(due_at=timezone.now())


def work() -> None:
    assert WORKER.process(deliveries()) == set()


def send_as_before(author: User) -> Tweet:
    """A message that format 3 has counted."""
    User.objects.filter(id=author.id).update(num_tweets=F("num_tweets") + 1)
    return TweetFactory.create(user_id=author.id, visibility="mentioned")


def finish_first_pass() -> None:
    for _ in range(20):
        recount_tweets()
    assert Recount.objects.get().is_second_pass


def test_sending_and_deleting_a_message_does_not_count(
    alice: User, bob: User, api: APIClient
) -> None:
    author = Person(alice)
    message = author.post("@bob hello", visibility="mentioned")
    work()
    assert api.get("/users/alice").json()["user"]["num_tweets"] == 0

    author.post(visibility="followers")
    work()
    assert not [finding for page in counters.find() for finding in page.findings]

    author.delete(message)
    work()
    assert num_tweets(alice) == 1


@pytest.mark.parametrize(("other", "expected"), [("public", 1), ("mentioned", 0)])
def test_imported_messages_do_not_count(alice: User, other: str, expected: int) -> None:
    archived = own_tweet(1, "psst", visibility="mentioned") + own_tweet(2, "hi", visibility=other)
    import_file(alice, own_zip({"messages.jsonl": archived}))
    work()
    assert (Tweet.objects.count(), num_tweets(alice)) == (2, expected)


def test_the_last_message_of_a_deleted_account_is_removed(alice: User, bob: User) -> None:
    Person(alice).post("@bob hello", visibility="mentioned")
    created = deliveries()
    accounts.delete_user(user_id=alice.id)
    assert WORKER.process(created) == set()
    assert not Tweet.objects.exists()


@pytest.mark.parametrize(
    "visible", [recounting.COMMIT_DELAY, timedelta(0)], ids=["recent", "settled"]
)
def test_the_recount_is_exact_while_events_wait_for_the_worker(
    scheduled: None,
    alice: User,
    bob: User,
    carol: User,
    monkeypatch: pytest.MonkeyPatch,
    visible: timedelta,
) -> None:
    monkeypatch.setattr(recounting, "COMMIT_DELAY", visible)
    monkeypatch.setattr(recounting, "USERS_PER_STEP", 2)
    monkeypatch.setattr(recounting, "EVENTS_PER_STEP", 2)
    deleted = Person(bob).post()
    work()
    for user in (alice, bob, carol):
        send_as_before(user)
    services.remove_tweets([deleted, send_as_before(carol).id])
    Person(alice).post()  # so her wrong counter equals the number of her tweets
    import_file(bob, own_zip({"tweets.jsonl": own_tweet(1) + own_tweet(2)}))
    accounts.suspend(user_id=carol.id)

    finish_first_pass()
    assert [*map(num_tweets, (alice, bob, carol))] == [1, 2, 0]
    work()
    assert [*map(num_tweets, (alice, bob, carol))] == [1, 2, 0]


@pytest.mark.parametrize("is_handled", [True, False])
def test_the_recount_is_exact_beside_a_post_before_any_of_its_queries(
    alice: User, is_handled: bool
) -> None:
    def interrupt(execute: Callable[..., Any], *query: Any) -> Any:
        if not in_transaction(alias("tweets")) and next(queries) == 0:
            services.post_tweet(user_id=alice.id, content="hello")
            if is_handled:
                work()
        return execute(*query)

    for number in range(14):
        Recount.objects.all().delete()
        Recount.objects.create(due_at=timezone.now())
        send_as_before(alice)
        queries = count(-number)
        with connections[alias("tweets")].execute_wrapper(interrupt):
            finish_first_pass()
        work()
        assert num_tweets(alice) == number + 1


def test_another_process_goes_on_after_a_crash(
    scheduled: None, alice: User, bob: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(recounting, "USERS_PER_STEP", 1)
    monkeypatch.setattr(recounting, "STEP_SECONDS", 0)
    for user in (alice, bob):
        send_as_before(user)
    recount_tweets()
    # The process dies after its correction, before it records that and ends its claim.
    Recount.objects.update(user_id=0, due_at=timezone.now() + recounting.LEASE_DURATION)
    for _ in range(3):
        recount_tweets()
    assert (num_tweets(alice), num_tweets(bob)) == (0, 1)

    Recount.objects.update(due_at=timezone.now())
    finish_first_pass()
    assert (num_tweets(alice), num_tweets(bob)) == (0, 0)


def test_the_recount_stays_due_while_accounts_is_down(
    scheduled: None, accounts_down: Callable[[], None]
) -> None:
    accounts_down()
    with pytest.raises(Unavailable):
        recount_tweets()
    assert Recount.objects.filter(due_at__lte=timezone.now(), is_second_pass=False).exists()


def test_a_second_pass_corrects_later_drift_and_is_the_last(
    scheduled: None, alice: User, bob: User
) -> None:
    finish_first_pass()
    send_as_before(alice)
    User.objects.filter(id=bob.id).update(num_tweets=-1)  # a deleted message was subtracted
    recount_tweets()
    assert num_tweets(alice) == 1

    Recount.objects.update(due_at=F("due_at") - recounting.SECOND_PASS_DELAY)
    for _ in range(2):
        recount_tweets()
    assert (num_tweets(alice), num_tweets(bob), Recount.objects.count()) == (0, 0, 0)


@pytest.mark.parametrize("num_old", [0, 1])
def test_only_a_site_that_has_tweets_is_recounted(db: None, num_old: int) -> None:
    TweetFactory.create_batch(num_old)

    services.complete_old_tweets()
    services.complete_old_tweets()

    assert Recount.objects.count() == num_old
