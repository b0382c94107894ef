"""The embedded broker's work for an event. With the real servers, it runs on PostgreSQL."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from django.db import connection
from django.test import TestCase
from django.utils import timezone

from common.database.transactions import atomic, execute
from deploy.local.conditions import wait_until
from feed.fanout import deliver
from messaging import loop_health, outbox, watcher
from messaging.backends import in_process
from messaging.backends.in_process import InProcessBroker, _Arrivals
from messaging.broker import broker, dead_queue
from messaging.events import TweetCreated, TweetDeleted
from messaging.models import OutboxEvent, QueuedMessage
from messaging.relay import relay_batch
from messaging.worker import BATCH_SIZE, workers
from notifications.services.writing import create_inboxes
from tests.conftest import is_real
from tests.support.publishing import USING, publish_all
from tests.support.races import run_concurrently
from tests.unit.messaging.recording import JUNK, message
from tweets import services

pytestmark = pytest.mark.embedded


@pytest.fixture
def embedded(transactional_db, monkeypatch):
    """No tick ends, so only the broker wakes a consumer."""
    monkeypatch.setattr(in_process, "TICK_SECONDS", 1e6)
    monkeypatch.setattr(watcher, "POLL_SECONDS", 1e6)
    return InProcessBroker() if is_real() else broker()


@contextmanager
def consuming(embedded, worker) -> Iterator[list[str]]:
    """Yields the first word of each statement that the consumer runs after its first batch."""
    verbs, stop = [], threading.Event()

    def record(run, sql, *arguments):
        verbs.append(sql.split()[0])
        return run(sql, *arguments)

    def consume() -> None:
        with connection.execute_wrapper(record):
            embedded.consume(worker, stop)
        connection.close()

    loop_health.mark(worker.queue, up=False)
    thread = threading.Thread(target=consume, daemon=True)
    thread.start()
    try:
        wait_until(lambda: loop_health.is_up(worker.queue))
        verbs.clear()
        yield verbs
        wait_until(lambda: not embedded.depth(worker.queue))
    finally:
        stop.set()
        thread.join(10)
        assert not thread.is_alive()


def handle_all(embedded) -> None:
    relay_batch(USING, embedded)
    for worker in workers().values():
        embedded.run_once(worker)


def test_a_consumer_that_keeps_up_only_deletes_its_message(embedded, recorder):
    with consuming(embedded, recorder.worker) as verbs:
        embedded.publish([message(1)])
    assert recorder.handled == [1]
    assert verbs == ["DELETE"]


def test_a_consumer_handles_more_than_a_batch_in_order_and_once(embedded, recorder):
    ids = list(range(1, 3 * BATCH_SIZE))
    with consuming(embedded, recorder.worker):
        embedded.publish([message(id) for id in ids[:-20]])
        for id in ids[-20:]:
            embedded.publish([message(id)])
    assert recorder.handled == ids


def test_a_message_that_is_read_before_its_announcement_is_handled_once(embedded, recorder):
    with atomic("messaging"), TestCase.captureOnCommitCallbacks() as callbacks:
        embedded.publish([message(1)])
    [announce] = callbacks
    with consuming(embedded, recorder.worker) as verbs:
        announce()
        wait_until(lambda: verbs)
    assert recorder.handled == [1]


def test_a_message_stays_stored_during_an_outage(embedded, recorder):
    with consuming(embedded, recorder.worker):
        recorder.outage = True
        embedded.publish([message(1), JUNK])
        wait_until(lambda: not loop_health.is_up(recorder.worker.queue))
        assert embedded.depth(recorder.worker.queue) == 2
        recorder.outage = False
    assert recorder.handled == [1]
    assert embedded.depth(dead_queue(recorder.worker.queue)) == 1


def test_a_consumer_finds_the_message_of_another_process(embedded, recorder, monkeypatch):
    monkeypatch.setattr(in_process, "TICK_SECONDS", 0.05)
    of_a_command = InProcessBroker()
    with consuming(embedded, recorder.worker):
        for number in (1, 2, 3):  # the first checks may find a message without a wake-up
            of_a_command.publish([message(number)])
            wait_until(lambda: not embedded.depth(recorder.worker.queue))
    assert recorder.handled == [1, 2, 3]


def test_each_bound_queue_gets_the_oldest_events_unchanged(embedded):
    publish_all(3)
    body = '{"content":"Grüße\\n\\\\ 100% 🎉"}'
    OutboxEvent.objects.update(body=body)
    *oldest, newest = OutboxEvent.objects.pending()

    assert relay_batch(USING, embedded, limit=2) == 2

    assert list(OutboxEvent.objects.pending()) == [newest]
    for worker in workers().values():
        rows = QueuedMessage.objects.filter(queue=worker.queue).order_by("id")
        assert [(int(row.message_id), bytes(row.body).decode()) for row in rows] == [
            (event.id, body) for event in oldest if event.routing_key in worker.handlers
        ]


def test_an_event_without_a_queue_counts_as_published(embedded):
    publish_all(1)
    OutboxEvent.objects.update(routing_key="nobody.cares")
    assert [relay_batch(USING, embedded) for _ in range(2)] == [1, 0]
    assert not QueuedMessage.objects.exists()


@pytest.mark.real
def test_a_deletion_erases_the_words_of_its_tweet(embedded):
    now = timezone.now()
    for id in (905226700000000011, 9052267000000000112):  # their bodies begin alike
        created = TweetCreated(id=id, user_id=1, content="hello", parent_id=None, created_at=now)
        outbox.publish_alone(created, service="messaging")
    outbox.publish_alone(TweetDeleted(id=id, user_id=1, deleted_at=now), service="messaging")

    relay_batch(USING, embedded)

    events = OutboxEvent.objects.filter(routing_key="tweet.created").order_by("id")
    assert ["hello" in event.body for event in events] == [True, False]


def test_concurrent_relays_move_each_event_once(embedded):
    publish_all(200)
    counts = run_concurrently(
        [lambda: sum(iter(lambda: relay_batch(USING, embedded, limit=5), 0))] * 4
    )
    assert sum(counts) == embedded.depth("live") == 200


@pytest.mark.real
def test_commits_after_an_acknowledgement_wait_for_the_disk(embedded, recorder):
    execute("messaging", "SET synchronous_commit = on", [])
    embedded.publish([message(1)])
    embedded.run_once(recorder.worker)
    assert execute("messaging", "SHOW synchronous_commit", []) == [("on",)]
    connection.close()


@pytest.mark.real
@pytest.mark.parametrize(
    ("write", "expected"),
    [
        ("like", {"tweet_counters": 1, "notifications": 6, "live": 0}),
        (
            "post",
            {
                "tweet_counters": 1,
                "general_tweets": 1,
                "search_tweets": 2,
                "notifications": 1,  # the bells
                "live": 0,
            },
        ),
    ],
)
def test_the_statements_that_follow_a_write(
    embedded, empty_redis, alice, bob, write, expected, django_assert_num_queries, monkeypatch
):
    monkeypatch.setattr(deliver, "FRESH_SECONDS", 3600)  # a late tweet takes another query
    create_inboxes([alice.id])
    tweet = services.post_tweet(user_id=alice.id, content="Hello")
    if write == "like":
        handle_all(embedded)
        services.like(tweet_id=tweet.id, user_id=bob.id)

    with django_assert_num_queries(1):
        assert relay_batch(USING, embedded) == 1

    reading_and_deleting = 2
    by_queue = {worker.queue: worker for worker in workers().values()}
    for queue, of_handler in expected.items():
        with django_assert_num_queries(of_handler + reading_and_deleting):
            assert embedded.run_once(by_queue[queue]) == 1
    assert not QueuedMessage.objects.exists()


def test_a_consumer_stops_although_another_has_taken_its_wake_up() -> None:
    arrivals, stop = _Arrivals(), threading.Event()
    stop.set()
    arrivals.announce()
    arrivals.take(threading.Event())

    consumer = threading.Thread(target=arrivals.take, args=[stop], daemon=True)
    consumer.start()
    consumer.join(10)

    assert not consumer.is_alive()


@pytest.mark.real
def test_a_batch_is_read_without_sorting_the_backlog(db):
    execute("messaging", "ANALYZE messaging_queuedmessage", [])  # while the table is empty
    QueuedMessage.objects.bulk_create(
        QueuedMessage(queue=f"queue{number % 7}", body=b"{}") for number in range(7000)
    )

    plan = execute("messaging", f"EXPLAIN {in_process._READ_SQL}", ["queue1", "queue1", BATCH_SIZE])

    assert "Index Scan using messaging_queued_order" in str(plan)
    assert "Sort" not in str(plan)
