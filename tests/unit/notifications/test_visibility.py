"""Nobody is notified of what they may not see, or by those whom they mute."""

from datetime import timedelta

import pytest
from django.utils import timezone

from accounts import services as accounts
from accounts.models import Mute, User
from notifications.models import Group, Inbox, Notification
from tests.unit.notifications.conftest import Notified
from tweets import services
from tweets.models import Tweet


@pytest.mark.core
def test_a_block_hides_the_notifications_between_the_two_while_it_lasts(
    alice: User, bob: User, tweet: Tweet, notified: Notified
) -> None:
    services.like(tweet_id=tweet.id, user_id=bob.id)
    services.post_tweet(user_id=alice.id, content="hi @bob")
    assert (notified(alice), notified(bob)) == (["like by bob"], ["mention by alice"])
    accounts.block(user_id=bob.id, target_id=alice.id)
    assert (notified(alice), notified(bob)) == ([], [])
    accounts.unblock(user_id=bob.id, target_id=alice.id)
    assert (notified(alice), notified(bob)) == (["like by bob"], ["mention by alice"])


@pytest.mark.core
def test_a_suspended_account_notifies_nobody_until_it_is_restored(
    alice: User, bob: User, tweet: Tweet, notified: Notified
) -> None:
    services.like(tweet_id=tweet.id, user_id=bob.id)
    assert notified(alice) == ["like by bob"]
    accounts.suspend(user_id=bob.id)
    services.repost(tweet_id=tweet.id, user_id=bob.id)  # with a token from before
    assert notified(alice) == []
    accounts.restore(user_id=bob.id)
    assert sorted(notified(alice)) == ["like by bob", "repost by bob"]


@pytest.mark.core
def test_a_deleted_account_leaves_no_rows(
    alice: User, bob: User, tweet: Tweet, notified: Notified
) -> None:
    services.like(tweet_id=tweet.id, user_id=bob.id)
    services.post_tweet(user_id=alice.id, content="hi @bob")
    accounts.follow(follower_id=bob.id, following_id=alice.id)
    assert len(notified(alice)) == 2
    accounts.delete_user(user_id=bob.id)
    assert notified(alice) == []
    assert not Notification.objects.exists()
    assert not Group.objects.exists()
    assert [inbox.user_id for inbox in Inbox.objects.all()] == [alice.id]


@pytest.mark.core
@pytest.mark.parametrize("ends_by_itself", [False, True])
def test_a_mute_hides_notifications_while_it_lasts(
    alice: User, bob: User, carol: User, tweet: Tweet, notified: Notified, ends_by_itself: bool
) -> None:
    services.like(tweet_id=tweet.id, user_id=bob.id)
    assert notified(alice) == ["like by bob"]
    accounts.mute(user_id=alice.id, target_id=bob.id)
    services.reply(parent_id=tweet.id, user_id=bob.id, content="hi")
    services.like(tweet_id=tweet.id, user_id=carol.id)
    assert notified(alice) == ["like by carol"]
    if ends_by_itself:
        Mute.objects.update(until=timezone.now())
        accounts.end_mutes()
    else:
        accounts.unmute(user_id=alice.id, target_id=bob.id)
    assert sorted(notified(alice)) == ["like by bob", "like by carol", "reply by bob"]


def test_a_mute_may_leave_notifications(
    alice: User, bob: User, tweet: Tweet, notified: Notified
) -> None:
    accounts.mute(user_id=alice.id, target_id=bob.id, notifications=False)
    services.like(tweet_id=tweet.id, user_id=bob.id)
    assert notified(alice) == ["like by bob"]


def test_a_mute_that_has_ended_silences_nobody(
    alice: User, bob: User, tweet: Tweet, notified: Notified
) -> None:
    accounts.mute(user_id=alice.id, target_id=bob.id, duration=3600)
    Mute.objects.update(until=timezone.now() - timedelta(seconds=1))
    services.like(tweet_id=tweet.id, user_id=bob.id)
    assert notified(alice) == ["like by bob"]


def test_a_muted_thread_notifies_no_more(
    alice: User, bob: User, tweet: Tweet, notified: Notified
) -> None:
    answer = services.reply(parent_id=tweet.id, user_id=alice.id, content="more")
    services.mute_thread(tweet_id=answer.id, user_id=alice.id)
    services.reply(parent_id=answer.id, user_id=bob.id, content="@alice")
    services.like(tweet_id=tweet.id, user_id=bob.id)
    assert notified(alice) == []
    services.unmute_thread(tweet_id=answer.id, user_id=alice.id)
    services.repost(tweet_id=answer.id, user_id=bob.id)
    assert notified(alice) == ["repost by bob"]


def test_who_quotes_for_followers_notifies_the_author_while_they_follow(
    alice: User, bob: User, tweet: Tweet, notified: Notified
) -> None:
    services.post_tweet(user_id=bob.id, content="look", quote_of=tweet.id, visibility="followers")
    assert notified(alice) == []
    accounts.follow(follower_id=alice.id, following_id=bob.id)
    assert notified(alice) == ["quote by bob"]
    accounts.unfollow(follower_id=alice.id, following_id=bob.id)
    assert notified(alice) == []
