"""Tweets of earlier versions get the hashtags, mentions and threads that these did not store."""

import pytest
from django.utils import timezone
from rest_framework.test import APIClient

from accounts.models import User
from tests.support.factories import UserFactory
from tests.support.features.tweets import write
from tests.support.responses import published
from tweets.models import Completion, ThreadMute, Tweet, TweetTag
from tweets.services import backfill, complete_old_tweets

pytestmark = pytest.mark.embedded


@pytest.fixture(autouse=True)
def _one_page_a_call(monkeypatch: pytest.MonkeyPatch) -> None:
    """Pages of two tweets."""
    monkeypatch.setattr(backfill, "PAGE_SIZE", 2)
    monkeypatch.setattr(backfill, "STEP_SECONDS", 0)


def tags() -> dict[str, int]:
    return dict(TweetTag.objects.values_list("tag", "tweet_id"))


def test_an_old_tweet_gets_what_new_ones_have(
    alice: User, bob: User, carol: User, as_bob: APIClient
) -> None:
    first = write(alice, "first")
    reply = write(bob, "Hi @Carol and @dave #Snow", parent_id=first.id)
    answer = write(alice, "so it is", parent_id=reply.id, parent_user_id=bob.id, root_id=reply.id)
    UserFactory.create(username="dave")  # after the tweet, which means somebody else
    ThreadMute.objects.create(id=1, user_id=bob.id, tweet_id=reply.id)

    for _ in range(3):
        complete_old_tweets()

    shown = as_bob.get(f"/tweet/{reply.id}").json()["tweet"]
    assert [one["user_id"] for one in shown["entities"]["mentions"]] == [str(carol.id)]
    assert shown["parent_user_id"] == str(alice.id)
    assert shown["muted"]
    assert as_bob.get(f"/tweet/{answer.id}").json()["tweet"]["muted"]
    found = as_bob.get("/tags/snow/tweets").json()["tweets"]
    assert [one["id"] for one in found] == [str(reply.id)]
    assert set(published()) == {"tweet.amended"}  # so nobody is notified


def test_names_of_blocked_people_stay_text(alice: User, bob: User, as_bob: APIClient) -> None:
    tweet = write(alice, "Hi @bob")
    as_bob.post("/users/alice/block")

    complete_old_tweets()

    assert Tweet.objects.get(id=tweet.id).mentions == ""


def test_the_newest_tweets_come_first_and_a_killed_process_loses_one_page(
    alice: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    ids = [write(alice, f"#tag{number}").id for number in range(5)]
    complete_old_tweets()
    assert tags() == {"tag4": ids[4], "tag3": ids[3]}

    with monkeypatch.context() as patch:
        patch.setattr(backfill, "replace_tags", _be_killed)
        with pytest.raises(KeyboardInterrupt):
            complete_old_tweets()
    Completion.objects.update(claimed_until=timezone.now() + backfill.LEASE_DURATION)
    complete_old_tweets()
    assert len(tags()) == 2  # the killed process might still work

    Completion.objects.update(claimed_until=timezone.now())
    for number in (4, 5, 5):
        complete_old_tweets()
        assert len(tags()) == number


def _be_killed(_: object) -> None:
    raise KeyboardInterrupt
