"""Redis and queues as an earlier version left them, which did not push popular authors."""

import pytest
from django.utils import timezone

from common.database.transactions import atomic
from common.redis.client import redis_client
from feed.repair.upgrading import drop_incomplete_timelines
from feed.storage import reads
from messaging.events import PullEnded
from messaging.outbox import publish
from tests.support.features.timelines import Person, deliver, deliver_all, pending
from tests.support.servers.serving import start

pytestmark = pytest.mark.django_db(transaction=True, databases="__all__")


def post_without_pushing(author: Person) -> int:
    tweet = author.post()
    pending()
    redis_client().hset("pulled", mapping={"version": 1, str(author.id): "pulled"})
    redis_client().lpush(f"authored:{author.id}", tweet)
    return tweet


def test_all_followers_get_the_tweets_that_were_not_pushed(writer, follower, outsider, monkeypatch):
    monkeypatch.setattr("feed.fanout.slices.SLICE_SIZE", 1)
    follower.follow(writer)
    outsider.follow(writer)
    deliver_all()
    tweet = post_without_pushing(writer)
    assert follower.feed_ids() == outsider.feed_ids() == []

    drop_incomplete_timelines()

    assert follower.feed_ids() == outsider.feed_ids() == [tweet]


@pytest.mark.usefixtures("bob_follows_alice")
def test_timelines_are_dropped_once_and_the_old_keys_go(writer, follower, outsider):
    outsider.feed()
    follower.feed()
    tweet = post_without_pushing(writer)
    redis_client().set(f"pulls:{{feed:{follower.id}}}", f"1:{writer.id}")

    drop_incomplete_timelines()

    assert follower.feed_ids() == [tweet]
    assert redis_client().keys("*pull*") == redis_client().keys("authored:*") == []
    drop_incomplete_timelines()
    assert reads.materialised([follower.id, outsider.id]) == [follower.id, outsider.id]


@pytest.mark.real
@pytest.mark.long
def test_an_ordinary_start_does_it(own_redis, settings, tmp_path):
    own_redis.hset("pulled", "7", "pulled")
    server = start("serve", tmp_path, REDIS_URL=settings.REDIS_URL)
    try:
        server.process.wait_until(lambda: not own_redis.exists("pulled"))
    finally:
        server.process.kill_all()


def test_a_queued_end_of_pulling_is_acknowledged():
    with atomic("feed"):
        publish(PullEnded(author_id=1, number=1, after_id=None, at=timezone.now()), service="feed")
    [message] = pending()
    deliver([message])
