"""Each kind of notification: its recipients, and the changes that delete it."""

from datetime import timedelta
from typing import Any

import pytest

from accounts import services as accounts
from accounts.models import User
from notifications.handlers import WORKER
from notifications.models import Notification, State
from notifications.services import prune_notifications
from tests.support.deliveries import pending
from tests.support.factories import UserFactory
from tests.unit.notifications.conftest import Notified
from tweets import services
from tweets.models import Tweet

# Posts


@pytest.mark.core
def test_a_mention(alice: User, bob: User, notified: Notified) -> None:
    tweet = services.post_tweet(user_id=bob.id, content="hi @alice")
    assert notified(alice) == ["mention by bob"]
    assert notified(bob) == []
    services.delete_tweet(tweet_id=tweet.id, user_id=bob.id)
    assert notified(alice) == []


@pytest.mark.core
def test_a_reply_that_mentions_the_author_notifies_once(
    alice: User, bob: User, carol: User, tweet: Tweet, notified: Notified
) -> None:
    services.reply(user_id=bob.id, parent_id=tweet.id, content="hi @alice and @carol")
    assert notified(alice) == ["reply by bob"]
    assert notified(carol) == ["mention by bob"]


def test_a_quote_that_mentions_the_author_notifies_once(
    alice: User, bob: User, tweet: Tweet, notified: Notified
) -> None:
    services.post_tweet(user_id=bob.id, content="see @alice", quote_of=tweet.id)
    assert notified(alice) == ["quote by bob"]


def test_a_quote_of_a_deleted_tweet_still_notifies_its_author(
    alice: User, bob: User, tweet: Tweet, notified: Notified
) -> None:
    services.post_tweet(user_id=bob.id, content="look", quote_of=tweet.id)
    services.delete_tweet(tweet_id=tweet.id, user_id=alice.id)
    assert notified(alice) == ["quote by bob"]


@pytest.mark.core
def test_nobody_is_notified_of_their_own_acts(
    alice: User, tweet: Tweet, notified: Notified
) -> None:
    services.reply(user_id=alice.id, parent_id=tweet.id, content="@alice")
    services.post_tweet(user_id=alice.id, content="me", quote_of=tweet.id)
    services.like(user_id=alice.id, tweet_id=tweet.id)
    services.repost(user_id=alice.id, tweet_id=tweet.id)
    services.edit_tweet(user_id=alice.id, tweet_id=tweet.id, content="new")
    assert notified(alice) == []


# Edits


def test_an_edit_notifies_the_newly_mentioned_and_forgets_the_others(
    alice: User, bob: User, carol: User, notified: Notified
) -> None:
    tweet = services.post_tweet(user_id=bob.id, content="hi @alice")
    assert notified(alice) == ["mention by bob"]
    services.edit_tweet(tweet_id=tweet.id, user_id=bob.id, content="hi @carol")
    assert notified(alice) == []
    assert notified(carol) == ["mention by bob"]


def test_an_edit_of_an_old_tweet_notifies_nobody_of_it_again(
    alice: User,
    bob: User,
    carol: User,
    tweet: Tweet,
    notified: Notified,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    answer = services.reply(user_id=bob.id, parent_id=tweet.id, content="hi @carol")
    assert (notified(alice), notified(carol)) == (["reply by bob"], ["mention by bob"])
    monkeypatch.setattr("notifications.services.pruning.NOTIFICATION_RETENTION", timedelta(0))
    assert prune_notifications() == 2

    services.edit_tweet(tweet_id=answer.id, user_id=bob.id, content="hello @carol")
    assert (notified(alice), notified(carol)) == ([], [])


def test_who_reposted_quoted_or_answered_a_tweet_is_notified_of_its_edit(
    alice: User, bob: User, carol: User, tweet: Tweet, notified: Notified
) -> None:
    dora = UserFactory.create(username="dora")
    services.repost(user_id=bob.id, tweet_id=tweet.id)
    services.reply(user_id=carol.id, parent_id=tweet.id, content="hi")
    services.post_tweet(user_id=dora.id, quote_of=tweet.id, content="look")
    for content in ("better", "best"):
        services.edit_tweet(tweet_id=tweet.id, user_id=alice.id, content=content)
    for user in (bob, carol, dora):
        assert notified(user) == ["edited by alice"]


def test_who_is_newly_mentioned_gets_no_second_notification_of_the_edit(
    alice: User, bob: User, tweet: Tweet, notified: Notified
) -> None:
    services.repost(user_id=bob.id, tweet_id=tweet.id)
    services.edit_tweet(tweet_id=tweet.id, user_id=alice.id, content="hi @bob")
    assert notified(bob) == ["mention by alice"]


def test_a_reaction_after_the_edit_does_not_count(
    alice: User, bob: User, tweet: Tweet, notified: Notified
) -> None:
    services.edit_tweet(tweet_id=tweet.id, user_id=alice.id, content="better")
    services.repost(user_id=bob.id, tweet_id=tweet.id)
    assert notified(bob) == []


@pytest.mark.parametrize("react", ["repost", "reply"])
def test_who_takes_back_the_reaction_is_not_notified_of_the_edit(
    react: str, alice: User, bob: User, tweet: Tweet, notified: Notified
) -> None:
    if react == "repost":
        services.repost(user_id=bob.id, tweet_id=tweet.id)
    else:
        answer = services.reply(user_id=bob.id, parent_id=tweet.id, content="hi")
    services.edit_tweet(tweet_id=tweet.id, user_id=alice.id, content="better")
    assert notified(bob) == ["edited by alice"]
    if react == "repost":
        services.undo_repost(user_id=bob.id, tweet_id=tweet.id)
    else:
        services.delete_tweet(user_id=bob.id, tweet_id=answer.id)
    assert notified(bob) == []


# Reactions


@pytest.mark.core
@pytest.mark.parametrize(
    ("do", "undo", "kind"),
    [
        (services.like, services.unlike, "like"),
        (services.repost, services.undo_repost, "repost"),
    ],
)
def test_a_reaction_notifies_once_until_it_is_undone(
    do: Any, undo: Any, kind: str, alice: User, bob: User, tweet: Tweet, notified: Notified
) -> None:
    for _ in range(2):
        do(tweet_id=tweet.id, user_id=bob.id)
        assert notified(alice) == [f"{kind} by bob"]
        undo(tweet_id=tweet.id, user_id=bob.id)
        assert notified(alice) == []
    do(tweet_id=tweet.id, user_id=bob.id)
    services.delete_tweet(tweet_id=tweet.id, user_id=alice.id)
    assert notified(alice) == []


# Follows


@pytest.mark.core
def test_a_follow(alice: User, bob: User, notified: Notified) -> None:
    accounts.follow(follower_id=bob.id, following_id=alice.id)
    assert notified(alice) == ["follow by bob"]
    accounts.unfollow(follower_id=bob.id, following_id=alice.id)
    assert notified(alice) == []


def test_a_request_to_follow_and_its_acceptance(alice: User, bob: User, notified: Notified) -> None:
    accounts.update_profile(user_id=alice.id, locked=True)
    accounts.follow(follower_id=bob.id, following_id=alice.id)
    assert notified(alice) == ["follow_request by bob"]

    accounts.accept_request(user_id=alice.id, target_id=bob.id)
    assert notified(bob) == ["follow_accepted by alice"]
    assert notified(alice) == []  # who accepts knows the new follower

    accounts.unfollow(follower_id=bob.id, following_id=alice.id)
    assert notified(bob) == []


def test_who_accepts_a_request_never_sees_a_notification_of_the_follow(
    alice: User, bob: User
) -> None:
    accounts.update_profile(user_id=alice.id, locked=True)
    accounts.follow(follower_id=bob.id, following_id=alice.id)
    accounts.accept_request(user_id=alice.id, target_id=bob.id)
    for worker, delivery in pending(WORKER):
        assert worker.process([delivery]) == set()
        assert not Notification.objects.filter(kind="follow", state=State.SHOWN).exists()
    assert Notification.objects.filter(kind="follow_accepted", user_id=bob.id).exists()


def test_a_withdrawn_or_refused_request(alice: User, bob: User, notified: Notified) -> None:
    accounts.update_profile(user_id=alice.id, locked=True)
    accounts.follow(follower_id=bob.id, following_id=alice.id)
    accounts.unfollow(follower_id=bob.id, following_id=alice.id)
    assert notified(alice) == []
    accounts.follow(follower_id=bob.id, following_id=alice.id)
    assert notified(alice) == ["follow_request by bob"]
    accounts.refuse_request(user_id=alice.id, target_id=bob.id)
    assert (notified(alice), notified(bob)) == ([], [])
