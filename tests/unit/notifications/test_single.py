"""One statement adds a plain notification, with the same result as the transaction of a batch."""

from functools import partial

import pytest

from common.ids import RANDOM_BITS, new_id
from notifications.expected import Expected, Key
from notifications.models import Group, Inbox, Notification, Policy, State
from notifications.selectors import find_groups
from notifications.services import refresh
from notifications.services.fast_path import add_if_plain
from tests.support.factories import UserFactory
from tests.support.races import run_concurrently
from tweets.services import like

pytestmark = pytest.mark.real


@pytest.fixture
def liked(transactional_db, alice, bob, tweet) -> Key:
    Inbox.objects.create(user_id=alice.id)
    like(tweet_id=tweet.id, user_id=bob.id)
    return Key(alice.id, "like", tweet.id, bob.id)


def add(key: Key) -> bool:
    return add_if_plain(key, Expected({key: State.SHOWN}, {}))


def assert_counted(count: int) -> None:
    rows = list(Notification.objects.order_by("id"))
    inbox, group = Inbox.objects.get(), Group.objects.get()
    assert len(rows) == inbox.num_unread == group.num_shown == count
    assert rows[-1].id == group.newest_id <= inbox.newest_id  # a repeated like uses up an id
    assert [row.app_id for row in rows] == sorted({row.app_id or 0 for row in rows})


def test_a_notification_is_added_once(liked, notified, alice):
    assert [add(liked), add(liked)] == [True, False]
    assert_counted(1)
    assert notified(alice) == ["like by bob"]


def test_a_recipient_with_a_policy_needs_the_transaction(liked, alice):
    Policy.objects.create(user_id=alice.id, not_following="hold")
    assert not add(liked)
    assert not Group.objects.exists()


def test_ids_rise_after_a_worker_whose_clock_is_ahead(liked):
    in_an_hour = new_id() + (3_600_000 << RANDOM_BITS)
    Inbox.objects.update(newest_id=in_an_hour)
    refresh([liked])
    assert Notification.objects.get().id > in_an_hour


@pytest.mark.core
def test_concurrent_and_repeated_likes_are_counted_once(liked, tweet):
    fans = UserFactory.create_batch(4)
    for fan in fans:
        like(tweet_id=tweet.id, user_id=fan.id)
    keys = [liked._replace(actor_id=fan.id) for fan in fans]

    run_concurrently([partial(refresh, keys[:2]), *(partial(refresh, [key]) for key in keys * 3)])

    assert_counted(len(fans))


def test_the_next_group_in_the_index_does_not_stand_in_for_a_missing_one(liked):
    reposted = liked._replace(kind="repost")
    assert add(reposted)

    assert find_groups([liked]) == {}
    assert find_groups([liked, reposted]) == {reposted.group: Group.objects.get().id}
    assert add(liked)
