"""Live updates wait for a part that is down, and their connections go on."""

from typing import Any

import pytest

from accounts import services
from accounts.models import User
from common.live import keys
from common.live.log import HOME, TWEET, Record, append
from common.redis.client import redis_client
from deploy.local.conditions import wait_until
from tests.support.channels import outage_of
from tests.support.features.live import Client, Closed, LiveProcess
from tests.support.features.timelines import Person


def test_sessions_end_while_counts_cannot_be_read(
    process: LiveProcess, alice: User, writer: Person
) -> None:
    client = Client(process, alice, watch=[writer.post()])
    assert [client.next()["event"] for _ in range(2)] == ["subscribed", "counts"]
    redis_client().delete(keys.COUNTED)
    redis_client().set(keys.COUNTED, "not a sorted set")

    services.set_password(user_id=alice.id, new_password="pass1234")

    with pytest.raises(Closed) as closed:
        client.next()
    assert closed.value.code == 4401


def test_counts_wait_for_tweets(
    process: LiveProcess,
    alice: User,
    writer: Person,
    settings: Any,
    caplog: pytest.LogCaptureFixture,
) -> None:
    tweet_id = writer.post()
    with outage_of("tweets", settings):
        client = Client(process, alice, watch=[tweet_id])
        assert client.next()["event"] == "subscribed"
        wait_until(lambda: "wait for a service" in caplog.text)

    assert client.next()["data"]["id"] == str(tweet_id)


def test_tweets_wait_for_accounts(
    process: LiveProcess,
    bob: User,
    writer: Person,
    follower: Person,
    settings: Any,
    caplog: pytest.LogCaptureFixture,
) -> None:
    """Only accounts knows whether bob follows alice, and whom he blocks."""
    client = Client(process, bob)
    assert client.next()["event"] == "subscribed"
    tweet_id = writer.post(visibility="followers")
    with outage_of("accounts", settings):
        append([Record(event=TWEET, subject_id=tweet_id, topics=(HOME,), user_ids=[bob.id])])
        wait_until(lambda: "wait for a service" in caplog.text)

    event = client.next()
    assert (event["data"]["id"], event["data"]["author"]["username"]) == (str(tweet_id), "alice")
