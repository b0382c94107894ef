"""Work that grows with an account waits on the queue `feed_bulk`, or is skipped."""

import pytest

from accounts import services as accounts
from feed import handlers
from feed.fanout import removal
from feed.handlers import BULK
from feed.storage import reads
from messaging.worker import Delivery
from tests.support.factories import UserFactory
from tests.support.features.timelines import Person, deliver, deliver_all, pending
from tweets import services as tweets


@pytest.fixture
def fans(writer: Person, monkeypatch: pytest.MonkeyPatch) -> list[Person]:
    """Six followers, of whom one is handled at once, and two by each further message."""
    monkeypatch.setattr(removal, "FIRST_FOLLOWERS", 1)
    monkeypatch.setattr(removal, "SLICE_FOLLOWERS", 2)
    people = [Person(user) for user in UserFactory.create_batch(6)]
    for fan in people:
        fan.follow(writer)
    deliver_all()
    return people


def listed(people: list[Person]) -> list[list[int] | None]:
    return [found and found.ids for found in (reads.peek(person.id) for person in people)]


def deliver_urgent() -> list[Delivery]:
    """Returns the messages that the handlers have published."""
    deliver(pending())
    published = pending()
    assert {one.routing_key for one in published} <= set(BULK.handlers)
    return published


def test_deletions_share_one_pass_over_the_later_followers(
    writer: Person, fans: list[Person]
) -> None:
    first, second, kept = (writer.post() for _ in range(3))
    deliver_all()
    bulk = []
    for id in (first, second):
        writer.delete(id)
        bulk += deliver_urgent()
    assert listed(fans) == [[kept], *[[kept, second, first]] * 5]
    assert all(fan.feed_ids() == [kept] for fan in fans)

    deliver(bulk)
    [following] = pending()
    assert listed(fans) == [*[[kept]] * 3, *[[kept, second, first]] * 3]
    deliver([following, following])
    deliver_all()
    assert listed(fans) == [[kept]] * 6


def test_a_tweet_that_newer_ones_have_pushed_out_needs_no_pass(
    writer: Person, fans: list[Person], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(removal, "MAX_ENTRIES", 2)
    old, _, _, new = (writer.post() for _ in range(4))
    deliver_all()
    for id, further_slices in ((old, 0), (new, 1)):
        writer.delete(id)
        deliver(deliver_urgent())
        assert len(pending()) == further_slices


def test_a_deleted_message_concerns_its_recipients_alone(
    writer: Person, fans: list[Person]
) -> None:
    message = writer.post(recipient_ids=[str(fans[-1].id)])
    deliver_all()
    assert listed(fans[-1:]) == [[message]]
    writer.delete(message)
    assert deliver_urgent() == []
    assert listed(fans) == [[]] * 6


def test_a_deleted_accounts_tweets_need_no_pass(writer: Person, fans: list[Person]) -> None:
    writer.post()
    deliver_all()
    accounts.delete_user(user_id=writer.id)
    tweets.remove_user(writer.id)
    assert deliver_urgent() == []
    accounts.remove_relations(user_id=writer.id)
    deliver_all()
    assert listed(fans) == [None] * 6


def test_many_follows_leave_the_builds_for_later(
    writer: Person, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(handlers, "MAX_BUILDS", 1)
    tweet_id = writer.post()
    people = [Person(user) for user in UserFactory.create_batch(2)]
    for fan in people:
        fan.follow(writer)
    bulk = deliver_urgent()
    assert listed(people) == [None, None]
    deliver(bulk)
    assert listed(people) == [[tweet_id]] * 2


def test_a_few_follows_of_one_user_leave_the_build_for_later(writer: Person) -> None:
    """An import of follows may arrive in small batches, each of which drops the timeline."""
    authors = [Person(user) for user in UserFactory.create_batch(handlers.MAX_MERGES + 1)]
    tweet_id = authors[0].post()
    deliver_all()
    for author in authors:
        writer.follow(author)
    bulk = deliver_urgent()
    assert listed([writer]) == [None]
    deliver(bulk)
    assert listed([writer]) == [[tweet_id]]
