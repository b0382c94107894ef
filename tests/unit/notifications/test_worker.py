"""The worker's batches, slices and retries."""

from collections.abc import Callable
from datetime import timedelta
from functools import partial
from itertools import count
from typing import Any

import pytest
from django.core.management import CommandError, call_command
from django.db import connections
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from accounts import services as accounts
from accounts.models import User
from common.database.transactions import alias
from common.errors import Unavailable
from common.ids import first_id_at, new_id
from grpc_services.clients import participants
from messaging.broker import broker
from messaging.relay import relay_all
from notifications import lists, selectors, services
from notifications.expected import Key
from notifications.handlers import WORKER
from notifications.models import Group, Inbox, Notification, State
from notifications.services import pruning, slicing, writing
from tests.support.deliveries import pending
from tests.support.factories import UserFactory
from tests.support.fixture_types import Drain
from tweets import services as tweets
from tweets.models import Like, Tweet


def likes(tweet: Tweet, number: int) -> list[Key]:
    users = [UserFactory.create() for _ in range(number)]
    Like.objects.bulk_create([Like(tweet=tweet, user_id=user.id) for user in users])
    return [Key(tweet.user_id or 0, "like", tweet.id, user.id) for user in users]


def count_queries(act: Callable[[], object]) -> int:
    with CaptureQueriesContext(connections[alias("notifications")]) as captured:
        act()
    return len(captured)


def test_a_batch_of_likes_costs_as_much_as_two(tweet: Tweet) -> None:
    """On PostgreSQL, a single one costs less."""
    services.refresh(likes(tweet, 1))
    one, two, many = (
        count_queries(partial(services.refresh, likes(tweet, number))) for number in (1, 2, 30)
    )
    assert one <= two == many == 13


def test_ids_ascend_also_if_the_clock_of_another_worker_was_ahead(
    alice: User, tweet: Tweet
) -> None:
    services.refresh(likes(tweet, 1))
    ahead = first_id_at(timezone.now() + timedelta(seconds=30))
    Inbox.objects.update(newest_id=ahead)
    for number in (1, 2, 3):
        services.refresh(likes(tweet, 2))
        later = Notification.objects.filter(id__gt=ahead)
        assert later.count() == 2 * number
    assert Inbox.objects.get(user_id=alice.id).newest_id == max(later.values_list("id", flat=True))


def test_an_id_that_is_taken_is_replaced(tweet: Tweet, monkeypatch: pytest.MonkeyPatch) -> None:
    """Only another recipient's notification can have it."""
    taken = new_id()
    group = Group.objects.create(user_id=7, kind="like", subject_id=7)
    Notification.objects.create(id=taken, group=group, actor_id=7, user_id=7, kind="like")
    ids = count(taken)
    monkeypatch.setattr(writing, "new_ids", lambda count: [next(ids) for _ in range(count)])
    keys = likes(tweet, 3)
    services.refresh(keys)
    assert len(selectors.filter_stored(keys)) == 3


# Slices


@pytest.fixture
def small_slices(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(slicing, "BATCH_SIZE", 2)
    monkeypatch.setattr(slicing, "SLICE_SIZE", 4)


def handle_one_round() -> None:
    relay_all(broker())
    broker().run_once(WORKER)


@pytest.mark.usefixtures("small_slices")
def test_what_a_large_account_caused_and_got_is_deleted_in_slices(
    alice: User, bob: User, tweet: Tweet, drain: Drain
) -> None:
    for _ in range(9):
        post = tweets.post_tweet(user_id=alice.id, content="hi")
        tweets.like(user_id=bob.id, tweet_id=post.id)
    services.refresh(likes(tweet, 9))
    drain()
    assert Notification.objects.count() == 18
    tweets_left = Tweet.objects.exclude(user_id=alice.id)
    assert not tweets_left

    accounts.delete_user(user_id=alice.id)
    handle_one_round()
    assert 0 < Notification.objects.count() < 18
    drain()
    assert not Notification.objects.exists()
    assert not Group.objects.exists()
    assert not Inbox.objects.exists()


@pytest.mark.usefixtures("small_slices")
def test_a_suspension_hides_in_slices_what_the_account_caused(
    alice: User, bob: User, carol: User, drain: Drain
) -> None:
    for author in (alice, carol, alice, carol, alice, alice, alice, alice, carol):
        post = tweets.post_tweet(user_id=author.id, content="hi")
        tweets.like(user_id=bob.id, tweet_id=post.id)
    drain()
    accounts.suspend(user_id=bob.id)
    handle_one_round()
    hidden = Notification.objects.filter(state=State.HIDDEN)
    assert hidden.count() == 4
    drain()
    assert hidden.count() == 9
    assert selectors.count_unread([alice.id, carol.id]) == {alice.id: (0, 0), carol.id: (0, 0)}


@pytest.mark.usefixtures("small_slices")
def test_the_notifications_about_a_deleted_tweet_are_deleted_in_slices(
    tweet: Tweet, drain: Drain
) -> None:
    services.refresh(likes(tweet, 9))
    tweets.remove_tweets([tweet.id])
    handle_one_round()
    assert 0 < Notification.objects.count() < 9
    drain()
    assert not Notification.objects.exists()


def test_many_who_reacted_are_notified_of_an_edit_in_slices(
    alice: User, tweet: Tweet, drain: Drain, monkeypatch: pytest.MonkeyPatch
) -> None:
    get_all = participants.get_involved_ids
    monkeypatch.setattr(
        participants,
        "get_involved_ids",
        lambda *args, **options: get_all(*args, **options, limit=2),
    )
    for _ in range(5):
        tweets.repost(tweet_id=tweet.id, user_id=UserFactory.create().id)
    drain()
    tweets.edit_tweet(tweet_id=tweet.id, user_id=alice.id, content="better")
    drain()
    assert Notification.objects.filter(kind="edited").count() == 5


# Failures


def test_it_retries_while_accounts_is_down(
    bob: User, tweet: Tweet, accounts_down: Callable[[], None]
) -> None:
    tweets.like(tweet_id=tweet.id, user_id=bob.id)
    [(_, like)] = pending(WORKER)
    accounts_down()
    with pytest.raises(Unavailable):
        WORKER.process([like])


def test_the_command_needs_a_broker(settings: Any) -> None:
    settings.RABBITMQ_URL = None
    with pytest.raises(CommandError, match="RABBITMQ_URL"):
        call_command("run_notifications_worker")


# Pruning


def test_old_notifications_are_deleted_in_batches(
    alice: User, tweet: Tweet, monkeypatch: pytest.MonkeyPatch
) -> None:
    services.refresh(likes(tweet, 5))
    newest = Notification.objects.order_by("id").last()
    assert newest
    later = newest.id + 1
    monkeypatch.setattr(pruning, "first_id_at", lambda _: newest.id)
    monkeypatch.setattr(pruning, "BATCH_SIZE", 3)
    assert [services.prune_notifications() for _ in range(3)] == [3, 1, 0]
    assert selectors.count_unread([alice.id])[alice.id].total == 1
    [item] = lists.list_items(alice.id, lists.Selection(grouped=True), later, 2)
    assert (item.id, item.num_actors) == (newest.id, 1)
