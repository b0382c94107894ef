"""Timelines that get a tweet by a hashtag or a mention, also after the tweet was edited."""

import pytest
from django.db import connections
from django.test.utils import CaptureQueriesContext

from accounts import services
from common.database.transactions import alias
from feed.repair.differences import compare
from feed.storage import writes
from tests.support.features.redis_lists import raw
from tests.support.features.timelines import Person, deliver, deliver_all, expected_entries, pending

# real commits, because the cache is invalidated after them
pytestmark = pytest.mark.django_db(transaction=True)


def expect_feed(reader: Person, *tweet_ids: int) -> None:
    assert reader.feed_ids() == list(tweet_ids) == expected_entries(reader.id)
    assert not compare(reader.id)


@pytest.fixture
def carol_follows_cats(outsider: Person) -> None:
    outsider.follow_tag("cats")
    deliver_all()
    outsider.feed()


@pytest.fixture
def carol_followed_alice(writer: Person, outsider: Person, carol_follows_cats: None) -> None:
    outsider.follow(writer)
    deliver_all()
    outsider.unfollow(writer)
    deliver_all()
    outsider.feed()


class TestHashtags:
    def test_a_sign_may_be_full_width(self, writer, outsider, carol_follows_cats):
        tweet = writer.post("＃Cats")  # noqa: RUF001
        deliver_all()
        assert outsider.feed_ids() == [tweet]

    @pytest.mark.parametrize("fresh_seconds", [2.0, 0.0])
    def test_they_bring_an_author_whom_the_reader_has_just_unfollowed(
        self, writer, outsider, carol_followed_alice, monkeypatch, fresh_seconds: float
    ):
        monkeypatch.setattr("feed.fanout.deliver.FRESH_SECONDS", fresh_seconds)
        tweet = writer.post("#cats")
        writer.post("dogs")
        deliver_all()
        expect_feed(outsider, tweet)

    def test_an_unfollow_of_the_author_keeps_them(self, writer, outsider, carol_follows_cats):
        outsider.follow(writer)
        tweet = writer.post("#cats")
        writer.post("dogs")
        deliver_all()
        outsider.unfollow(writer)
        deliver_all()
        expect_feed(outsider, tweet)

    def test_an_edit_adds_and_removes_the_tweet(
        self, writer, follower, outsider, bob_follows_alice, carol_follows_cats
    ):
        follower.follow_tag("cats")
        deliver_all()
        tweet = writer.post("dogs")
        deliver_all()
        for reader in (follower, outsider):
            reader.feed()
        for content, is_shown in [("#cats", True), ("#cats #dogs", True), ("#dogs", False)]:
            writer.edit(tweet, content)
            deliver_all()
            expect_feed(outsider, *[tweet][:is_shown])
            expect_feed(follower, tweet)

    def test_an_edit_keeps_the_tweet_for_followers_of_another_hashtag(
        self, writer, outsider, carol_follows_cats
    ):
        outsider.follow_tag("dogs")
        deliver_all()
        tweet = writer.post("#cats #dogs")
        deliver_all()
        outsider.feed()
        writer.edit(tweet, "#dogs")
        deliver_all()
        expect_feed(outsider, tweet)

    def test_a_change_of_hashtags_may_be_undone_before_it_is_handled(
        self, writer, outsider, carol_follows_cats
    ):
        outsider.follow_tag("dogs")
        deliver_all()
        tweet = writer.post("hello")
        deliver_all()
        outsider.feed()
        writer.edit(tweet, "#cats")
        first = pending()
        writer.edit(tweet, "#cats #dogs")
        deliver(pending())
        expect_feed(outsider, tweet)
        deliver(first)
        expect_feed(outsider, tweet)

    def test_an_edit_may_be_handled_before_the_tweet(self, writer, outsider, carol_follows_cats):
        tweet = writer.post("#cats")
        created = pending()
        writer.edit(tweet, "dogs")
        deliver_all()
        deliver(created)
        expect_feed(outsider)

    def test_a_follow_brings_earlier_tweets_until_the_unfollow(self, writer, outsider):
        kept, edited, deleted = (writer.post("#cats") for _ in range(3))
        writer.post("#cats", visibility="unlisted")
        deliver_all()
        expect_feed(outsider)
        outsider.follow_tag("cats")
        deliver_all()
        expect_feed(outsider, deleted, edited, kept)
        writer.edit(edited, "dogs")
        writer.delete(deleted)
        deliver_all()
        assert raw(outsider.id) == [kept, 0]
        outsider.unfollow_tag("cats")
        deliver_all()
        expect_feed(outsider)

    @pytest.mark.in_process  # counts queries
    def test_the_followers_are_read_once_for_a_batch(self, writer, outsider, carol_follows_cats):
        tweets = [writer.post(f"#cats #dogs{number % 3}") for number in range(6)]
        created = pending()
        with CaptureQueriesContext(connections[alias("accounts")]) as queries:
            deliver(created)
        asked = [query for query in queries if "accounts_tagfollow" in query["sql"]]
        assert len(asked) == 2
        assert raw(outsider.id) == [*reversed(tweets), 0]

    def test_a_deletion_removes_the_tweet(self, writer, outsider, carol_follows_cats):
        tweet = writer.post("#cats")
        deliver_all()
        assert raw(outsider.id) == [tweet, 0]
        writer.delete(tweet)
        deliver_all()
        assert raw(outsider.id) == [0]


class TestMentions:
    @pytest.mark.parametrize("is_late", [False, True])
    def test_an_edit_delivers_a_tweet_for_the_mentioned_to_the_new_ones(
        self, writer, follower, bob_follows_alice, is_late: bool
    ):
        tweet = writer.post("hello", visibility="mentioned")
        created = pending()
        if not is_late:
            deliver(created)
        follower.feed()
        writer.edit(tweet, f"hello @{follower.username}")
        deliver_all()
        if is_late:
            deliver(created)
        expect_feed(follower, tweet)
        writer.edit(tweet, "hello")
        deliver_all()
        expect_feed(follower)

    def test_they_return_with_a_restored_author(self, writer, follower, bob_follows_alice):
        tweet = writer.post(f"hello @{follower.username}", visibility="mentioned")
        deliver_all()
        services.suspend(user_id=writer.id)
        deliver_all()
        writes.drop_timeline(follower.id)
        expect_feed(follower)
        services.restore(user_id=writer.id)
        deliver_all()
        expect_feed(follower, tweet)
