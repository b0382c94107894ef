from typing import Any

from django.utils import timezone

from benchmarks import amqp
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.samples import CheckFailed, Sample, wait_until
from benchmarks.server_pids import POSTGRES, RABBITMQ
from benchmarks.testbed import Testbed
from common.ids import new_id, new_ids
from feed.handlers import WORKER
from messaging.broker import EXCHANGE, broker
from messaging.codec import encode
from messaging.events import UserFollowed

EVENTS_PER_ROUND = 6_000
# Only one queue is bound to this event, which keeps the broker's share of the work small.
ROUTING_KEY = UserFollowed.routing_key


def prepare(testbed: Testbed) -> Comparison:
    relay, cursor = testbed.relay(), testbed.sql()

    def ours() -> Sample:
        broker().purge(WORKER.queue)
        ids = new_ids(EVENTS_PER_ROUND)
        with relay.paused():
            cursor.execute("DELETE FROM messaging_outboxevent")
            cursor.execute(
                "INSERT INTO messaging_outboxevent (id, routing_key, body, created_at)"
                " SELECT id, %s, %s, now() FROM unnest(%s) AS id",
                [ROUTING_KEY, _body(), ids],
            )
            cursor.execute("ANALYZE messaging_outboxevent")
            cursor.execute("NOTIFY outbox")
            watch = testbed.start_stopwatch(POSTGRES, RABBITMQ)
        _wait_until_published(cursor, ids[-1])
        sample = watch.stop(EVENTS_PER_ROUND)
        _check_queue({str(id) for id in ids})
        return sample

    def baseline() -> Sample:
        broker().purge(WORKER.queue)
        ids = [str(id) for id in new_ids(EVENTS_PER_ROUND)]
        body = _body().encode()
        messages = [(amqp.properties(id, ROUTING_KEY), body) for id in ids]
        watch = testbed.start_stopwatch(RABBITMQ, include_self=True)
        amqp.publish(EXCHANGE, ROUTING_KEY, messages)
        sample = watch.stop(EVENTS_PER_ROUND)
        _check_queue(set(ids))
        return sample

    def check() -> None:
        cursor.execute("SELECT count(*) FROM messaging_outboxevent WHERE published_at IS NULL")
        if cursor.fetchone() != (0,):
            raise CheckFailed("events are left in the outbox")
        broker().purge(WORKER.queue)

    return Comparison(ours=ours, baseline=baseline, check=check, pid=relay.pid)


def _body() -> str:
    return encode(UserFollowed(follower_id=new_id(), following_id=new_id(), at=timezone.now()))


def _wait_until_published(cursor: Any, last_id: int) -> None:
    """Waits for the last event only, because the relay publishes in order of id."""

    def is_published() -> bool:
        cursor.execute("SELECT published_at FROM messaging_outboxevent WHERE id = %s", [last_id])
        return bool(cursor.fetchone() != (None,))

    wait_until(is_published, problem="the relay did not finish", poll_seconds=0.005)


def _check_queue(expected: set[str]) -> None:
    seen_ids = amqp.consume(WORKER.queue, EVENTS_PER_ROUND)
    if seen_ids != expected or broker().depth(WORKER.queue):
        raise CheckFailed("the queue does not hold each event once")


ROW = Row(
    name="relay",
    quantity="outbox relay",
    baseline="pika, batches of 500 confirmed together",
    unit="events/s",
    criterion=Criterion.MIN_RATIO,
    goal=0.90,
    prepare=prepare,
    rounds=11,
)
