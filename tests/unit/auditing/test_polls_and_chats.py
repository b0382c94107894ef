"""The audit's checks `polls` and `chats`."""

import pytest

from accounts.models import User
from tests.support.features.audit import Audit
from tests.support.features.polls import ask, read_poll, totals, vote
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tweets.models import ChatTweet, OpenPoll, Tweet, Vote

pytestmark = pytest.mark.embedded


def test_damaged_polls_are_found_and_repaired(
    alice: User, bob: User, audit: Audit, drain: Drain
) -> None:
    author = Person(alice)
    kept, deleted = ask(author), ask(author)
    for id in (kept, deleted):
        vote(Person(bob), id, 0)
    drain()
    Vote.objects.update(choices="1")
    OpenPoll.objects.all().delete()
    Tweet.objects.filter(id=deleted).delete()

    assert audit(only=["polls"]) == [
        f"polls: poll {kept} has other numbers than its votes",
        f"polls: poll {kept} will not end at its time",
        f"polls: poll {deleted} is deleted but has votes",
    ]
    assert totals(read_poll(author, kept)) == [0, 1, 0]


@pytest.mark.usefixtures("bob")
def test_misfiled_tweets_are_found_and_repaired(alice: User, audit: Audit, drain: Drain) -> None:
    lost, deleted = (Person(alice).post("@bob hello", visibility="mentioned") for _ in range(2))
    drain()
    ChatTweet.objects.filter(id=lost).delete()
    Tweet.objects.filter(id=deleted).delete()

    assert len(audit(only=["chats"])) == 2
    assert ChatTweet.objects.get().id == lost
