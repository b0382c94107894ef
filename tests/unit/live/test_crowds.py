"""Many open pages cost little: brief events, and only the counts that have changed."""

import pytest
from django.db import connections
from django.test.utils import CaptureQueriesContext

from accounts.models import User
from common.database.transactions import alias
from common.http.authentication import Session, Viewer
from common.live.log import TWEET, Record
from live.counts import CountChanges
from live.positions import START, EventId
from live.presentation import MatchedRecord, present, present_counts
from live.subscriber import Subscriber
from tests.support.features.live import Client, LiveProcess
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain


def make_subscriber(person: Person, *, is_brief: bool = True) -> Subscriber:
    subscriber = Subscriber(Session(Viewer(id=person.id, username="any"), 0, None, 0), ())
    subscriber.is_brief = is_brief
    return subscriber


def test_a_brief_client_gets_only_what_counts_a_tweet(
    process: LiveProcess, bob: User, writer: Person, follower: Person, drain: Drain
) -> None:
    parent_id = writer.post()
    drain()
    brief, whole = (
        Client(process, bob, subscribe=[f"tweet:{parent_id}"], brief=brief)
        for brief in (True, False)
    )
    brief.next(), whole.next()

    id = writer.reply(parent_id)
    drain()

    author = {"username": "alice"}
    assert brief.next()["data"] == {"id": str(id), "parent_id": str(parent_id), "author": author}
    assert "content" in whole.next()["data"]


@pytest.mark.parametrize(("is_brief", "query_count"), [(True, 0), (False, 1)])
def test_marks_are_read_only_for_whole_tweets(
    writer: Person, follower: Person, is_brief: bool, query_count: int
) -> None:
    record = Record(event=TWEET, subject_id=writer.post(), topics=("public",))
    subscriber = make_subscriber(follower, is_brief=is_brief)
    matches = [MatchedRecord(EventId("", START), record, {subscriber: record.topics})]
    present(matches)  # fills the cache

    with CaptureQueriesContext(connections[alias("tweets")]) as queries:
        assert len(present(matches)) == 1

    assert sum("tweets_like" in query["sql"] for query in queries) == query_count


def test_counts_read_no_marks_and_stop_at_a_block(writer: Person, follower: Person) -> None:
    watchers = {writer.post(): [make_subscriber(follower)]}
    present_counts(watchers)  # fills the cache

    with CaptureQueriesContext(connections[alias("tweets")]) as queries:
        assert len(present_counts(watchers)) == 1
    writer.block(follower)

    assert not any("tweets_like" in query["sql"] for query in queries)
    assert present_counts(watchers) == []


def test_counts_of_a_tweet_for_followers_stop_at_an_unfollow(
    writer: Person, follower: Person
) -> None:
    watchers = {writer.post(visibility="followers"): [make_subscriber(follower)]}
    assert len(present_counts(watchers)) == 1

    follower.unfollow(writer)

    assert present_counts(watchers) == []


def test_a_brief_client_resumes_with_the_changed_counts_only(
    process: LiveProcess, bob: User, writer: Person, follower: Person, drain: Drain
) -> None:
    unchanged, liked_before, liked_later = (writer.post() for _ in range(3))
    drain()
    earlier_page = Client(process, bob, subscribe=["public"])
    position = earlier_page.next()["id"]
    follower.like(liked_before)
    drain()

    watched_ids = [unchanged, liked_before, liked_later]
    page = Client(
        process, bob, subscribe=["public"], watch=watched_ids, resume=position, brief=True
    )
    assert page.next()["event"] == "subscribed"
    assert page.next()["data"]["id"] == str(liked_before)
    follower.like(liked_later)
    drain()

    assert page.next()["data"]["id"] == str(liked_later)


def test_changes_are_kept_for_as_long_as_a_client_can_resume() -> None:
    changes = CountChanges()
    changes.add([1, 2], 1_000_000)
    changes.add([1], 1_300_000)
    assert changes.find_changed([1, 2, 3], since_ms=1_010_000) == {1, 2}
    assert changes.find_changed([1, 2, 3], since_ms=1_200_000) == {1}

    changes.add([], 1_400_000)

    assert changes.find_changed([1, 2, 3], since_ms=1_000_000) == {1}
