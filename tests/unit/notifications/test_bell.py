"""The bell: a follower is notified of an author's new tweets."""

import pytest

from accounts import services as accounts
from accounts.rpcs import relations
from notifications import audit
from notifications.services import bells
from tests.support.factories import UserFactory
from tests.support.features.timelines import Person
from tests.support.features.tweets import write
from tests.support.visitors.third_party import app_of
from tweets import services as tweets


def switch_on(follower, author):
    accounts.follow(follower_id=follower.id, following_id=author.id)
    accounts.change_follow(user_id=follower.id, target_id=author.id, notifies=True)


@pytest.fixture(autouse=True)
def _bobs_bell(alice, bob):
    switch_on(bob, alice)


@pytest.mark.core
def test_a_tweet_notifies_only_followers_with_the_bell(alice, bob, carol, notified):
    accounts.follow(follower_id=carol.id, following_id=alice.id)
    tweet = tweets.post_tweet(user_id=alice.id, content="Snow")
    assert (notified(bob), notified(carol)) == (["post by alice"], [])
    assert [item["type"] for item in app_of(bob).get("notifications")] == ["status"]

    tweets.delete_tweet(tweet_id=tweet.id, user_id=alice.id)
    assert notified(bob) == []


def test_replies_reposts_and_messages_do_not_ring(alice, as_alice, bob, carol, notified):
    tweet = write(carol)
    tweets.reply(user_id=alice.id, parent_id=tweet.id, content="Yes")
    assert as_alice.post(f"/tweet/{tweet.id}/repost").status_code == 200
    tweets.post_tweet(user_id=alice.id, content="@carol Tea?", visibility="mentioned")
    assert notified(bob) == []


def test_a_mention_takes_precedence(alice, bob, notified):
    tweets.post_tweet(user_id=alice.id, content="Snow, @bob")
    assert notified(bob) == ["mention by alice"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [("Hail", []), ("@bob", ["mention by alice"]), ("Rain", ["post by alice"])],
)
def test_an_edit_is_checked_for_muted_words_and_mentions(
    alice, as_alice, bob, sign_in, notified, text, expected
):
    sign_in(bob).post("/users/me/filters", {"phrase": "hail", "action": "hide"})
    tweet = tweets.post_tweet(user_id=alice.id, content="Snow")
    assert notified(bob) == ["post by alice"]
    as_alice.patch(f"/tweet/{tweet.id}", {"content": text})
    assert notified(bob) == expected


def test_an_unfollow_hides_only_tweets_for_followers(alice, bob, notified):
    tweets.post_tweet(user_id=alice.id, content="Snow")
    tweets.post_tweet(user_id=alice.id, content="Rain", visibility="followers")
    assert notified(bob) == ["post by alice"] * 2
    accounts.unfollow(follower_id=bob.id, following_id=alice.id)
    assert notified(bob) == ["post by alice"]


@pytest.mark.parametrize("has_rung", [False, True])
@pytest.mark.parametrize("change", ["blocks", "is blocked", "mutes", "suspension", "deletion"])
def test_a_hidden_author_leaves_no_notification(alice, bob, notified, change, has_rung):
    changes = {
        "blocks": lambda: accounts.block(user_id=bob.id, target_id=alice.id),
        "is blocked": lambda: accounts.block(user_id=alice.id, target_id=bob.id),
        "mutes": lambda: Person(bob).client.post("/users/alice/mute"),
        "suspension": lambda: accounts.suspend(user_id=alice.id),
        "deletion": lambda: accounts.delete_user(user_id=alice.id),
    }
    tweets.post_tweet(user_id=alice.id, content="Snow")
    if has_rung:
        assert notified(bob) == ["post by alice"]

    changes[change]()

    assert notified(bob) == []


def test_switching_changes_no_earlier_notification(alice, bob, carol, drain, notified):
    tweets.post_tweet(user_id=alice.id, content="Snow")
    drain()
    accounts.change_follow(user_id=bob.id, target_id=alice.id, notifies=False)
    switch_on(carol, alice)
    assert (notified(bob), notified(carol)) == (["post by alice"], [])
    assert not any(map(audit.find_wrong, [*audit.iter_stored(), *audit.iter_recent()]))


def test_slices_reach_every_follower_of_every_author(alice, carol, notified, monkeypatch):
    monkeypatch.setattr(bells, "MAX_BELLS", 2)
    monkeypatch.setattr(relations, "MAX_BELLS", 2)
    fans = UserFactory.create_batch(3)
    for fan in fans:
        switch_on(fan, alice)
        switch_on(fan, carol)
    for author in (alice, alice, carol):
        tweets.post_tweet(user_id=author.id, content="Snow")

    expected = ["post by alice", "post by alice", "post by carol"]
    assert [sorted(notified(fan)) for fan in fans] == [expected] * 3
