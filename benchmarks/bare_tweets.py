"""Posts and processes tweets without our code: the baseline of `post` and `tweet_cpu`.

It writes to its own tables, queues and Redis lists, which are modelled on ours.
"""

from collections.abc import Sequence
from typing import Any

import orjson
import redis

from accounts.models import User
from benchmarks import amqp
from benchmarks.samples import CheckFailed
from benchmarks.testbed import Testbed
from hydration.shapes.tweets import TWEET_EXAMPLE

_EXCHANGE = "bare"
_QUEUES = ("bare_feed", "bare_tweets", "bare_search")
_TIMELINE_LENGTH = 800  # in entries

_TABLE_COPIES = {
    "bare_tweet": "tweets_tweet",
    "bare_event": "messaging_outboxevent",
    "bare_count": "accounts_tweetcount",
    "bare_user": "accounts_user",
}
_PENDING_EVENTS_SQL = """
SELECT id, routing_key, body, created_at, traceparent FROM bare_event
WHERE published_at IS NULL ORDER BY id LIMIT %s FOR UPDATE SKIP LOCKED
"""
_COUNT_TWEETS_SQL = """
WITH counted AS (
    INSERT INTO bare_count (key, user_id, delta, at)
    SELECT 'tweet.created:' || id, user_id, 1, now() FROM unnest(%s, %s) AS tweet (id, user_id)
    RETURNING user_id
)
UPDATE bare_user SET num_tweets = num_tweets + number
FROM (SELECT user_id, count(*) AS number FROM counted GROUP BY user_id) AS numbers
WHERE id = user_id
"""
_FOLLOWERS_SQL = (
    "SELECT following_id, follower_id FROM accounts_follow WHERE following_id = ANY(%s)"
)


def make_tables(testbed: Testbed, authors: Sequence[User]) -> None:
    """Makes the tables and keys that `benchmarks.baseline_urls.post` uses."""
    sql = testbed.sql()
    for copy, table in _TABLE_COPIES.items():
        sql.execute(f"CREATE TABLE {copy} (LIKE {table} INCLUDING ALL)")
        testbed.defer(sql.execute, f"DROP TABLE {copy}")
    ids = [author.id for author in authors]
    sql.execute("INSERT INTO bare_user SELECT * FROM accounts_user WHERE id = ANY(%s)", [ids])
    for id in ids:
        testbed.redis.set(f"bare:author:{id}", orjson.dumps(TWEET_EXAMPLE["author"]))
        testbed.redis.rpush(f"bare:feed:{id}", 0)


def make_queues() -> None:
    with amqp.open_channel() as channel:
        channel.exchange_declare(_EXCHANGE, exchange_type="topic", durable=True)
        for queue in _QUEUES:
            channel.queue_declare(queue, durable=True, arguments={"x-queue-type": "quorum"})
            channel.queue_bind(queue, _EXCHANGE, "tweet.created")


def handle_events(sql: Any, client: redis.Redis, *, batch_size: int) -> int:
    """Does the work of the relay and the workers. Returns the number of tweets."""
    tweet_count = 0
    with amqp.open_channel() as publisher:
        publisher.tx_select()  # a commit confirms the whole batch
        channels = {queue: publisher.connection.channel() for queue in _QUEUES}
        while ids := _publish(sql, publisher, batch_size):
            for queue, channel in channels.items():
                rows = _consume(channel, queue, ids)
            user_ids = [row["user_id"] for row in rows]
            sql.execute(_FOLLOWERS_SQL, [list(set(user_ids))])
            pushes = client.pipeline(transaction=False)
            for row in rows:
                pushes.lpushx(f"bare:feed:{row['user_id']}", row["id"])
                pushes.ltrim(f"bare:feed:{row['user_id']}", 0, _TIMELINE_LENGTH)
            pushes.execute()
            sql.execute(_COUNT_TWEETS_SQL, [ids, user_ids])
            tweet_count += len(ids)
    return tweet_count


def _publish(sql: Any, channel: Any, batch_size: int) -> list[int]:
    """Publishes one batch, as the relay does. Returns its ids."""
    sql.execute("BEGIN")
    sql.execute(_PENDING_EVENTS_SQL, [batch_size])
    ids = []
    for id, key, body, *_ in sql.fetchall():
        channel.basic_publish(_EXCHANGE, key, body, amqp.properties(str(id), key))
        ids.append(id)
    channel.tx_commit()
    sql.execute("UPDATE bare_event SET published_at = now() WHERE id = ANY(%s)", [ids])
    sql.execute("COMMIT")
    return ids


def _consume(channel: Any, queue: str, ids: list[int]) -> list[dict[str, Any]]:
    """Reads and acknowledges the events with these ids."""
    messages = channel.consume(queue, inactivity_timeout=30)
    rows = []
    for id, (method, _, body) in zip(ids, messages, strict=False):
        if method is None or (row := orjson.loads(body))["id"] != id:
            raise CheckFailed("a bare queue does not hold each event once")
        rows.append(row)
    channel.basic_ack(method.delivery_tag, multiple=True)
    return rows
