"""A tweet of data format 1, whose event still waits in the outbox at the upgrade."""

import pytest
from django.db import connections
from django.utils import timezone

from accounts.models import User
from common.database.transactions import alias
from common.ids import new_id
from common.times import format_time
from messaging.models import OutboxEvent
from search.index import index
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain

pytestmark = pytest.mark.embedded


def write_as_before(user: Person, content: str, parent_id: int) -> int:
    """Writes a reply and its event with the columns and fields of format 1."""
    id, now = new_id(), timezone.now()
    connection = connections[alias("tweets")]
    with connection.cursor() as cursor:
        cursor.execute(
            "INSERT INTO tweets_tweet (id, user_id, content, parent_id, num_likes, num_replies, "
            "num_reposts, created_at) VALUES (%s, %s, %s, %s, 0, 0, 0, %s)",
            [id, user.id, content, parent_id, connection.ops.adapt_datetimefield_value(now)],
        )
    OutboxEvent.objects.using(alias("tweets")).create(
        id=new_id(),
        routing_key="tweet.created",
        body=f'{{"id":"{id}","user_id":"{user.id}","content":"{content}",'
        f'"parent_id":"{parent_id}","created_at":"{format_time(now)}"}}',
        created_at=now,
    )
    return id


def test_a_tweet_of_format_1_is_public_and_reaches_everything(
    alice: User, bob: User, carol: User, drain: Drain
) -> None:
    writer, follower, outsider = Person(alice), Person(bob), Person(carol)
    follower.follow(writer)
    follower.feed()
    parent = outsider.post()
    outsider.client.post("/tags/stripes/follow")
    drain()
    outsider.feed()

    reply = write_as_before(writer, "a zebra crossing #stripes", parent)
    drain()

    assert follower.feed_ids() == [reply]
    assert outsider.feed_ids() == [reply, parent]
    index().refresh()
    found = outsider.client.get("/search", {"q": "zebra"}).json()["results"]
    assert [int(tweet["id"]) for tweet in found] == [reply]
    thread = outsider.client.get(f"/tweet/{reply}").json()
    assert thread["tweet"]["visibility"] == "public"
    assert [int(tweet["id"]) for tweet in thread["ancestors"]] == [parent]
    assert outsider.client.post(f"/tweet/{reply}/mute").json()["tweet"]["muted"]
    assert outsider.client.post(f"/tweet/{reply}/like").status_code == 200
    writer.edit(reply, "a zebra")
