from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from inspect import getclosurevars
from types import SimpleNamespace

import pytest
from django.db import connection, connections
from django.db.backends.base.base import BaseDatabaseWrapper
from django.utils import timezone

from common.database import transactions
from common.errors import Unavailable
from common.ids import new_id
from deploy.local.conditions import wait_until
from messaging import failure_log, loop_health, relay, wakeup, watcher
from messaging.backlog import Backlog
from messaging.broker import Message, broker
from messaging.codec import encode
from messaging.models import OutboxEvent, RefusedMessage
from messaging.outbox import EVENT_RETENTION
from messaging.worker import workers
from tests.support.channels import CLOSED_PORT
from tests.support.publishing import AT, USING, deleted, publish_all
from tests.support.servers.relays import relay_running


@pytest.fixture
def relaying(transactional_db, monkeypatch, empty_queues):
    """A running relay whose poll never comes, so that only a wake-up makes it publish."""
    monkeypatch.setattr(watcher, "POLL_SECONDS", 1e6)
    with relay_running():
        yield


def publish_by(publish, monkeypatch):
    """Puts a function between the relay and the broker."""
    between = SimpleNamespace(declare=broker().declare, close=broker().close, publish=publish)
    monkeypatch.setattr(relay, "broker", lambda: between)


def test_the_relay_publishes_between_two_batches_of_pruning(
    transactional_db, monkeypatch, empty_queues
):
    monkeypatch.setattr(transactions, "PRUNE_BATCH_SIZE", 10)
    monkeypatch.setattr(relay, "PRUNE_BATCH_SECONDS", 0.01)
    publish_all(50)
    OutboxEvent.objects.update(published_at=timezone.now() - EVENT_RETENTION - timedelta(minutes=1))
    old = OutboxEvent.objects.filter(published_at__lt=timezone.now() - EVENT_RETENTION)
    publish_all(relay.BATCH_SIZE + 1)
    left: list[int] = []

    def publish(messages) -> list[Message]:
        """Counts the old events whenever the relay publishes a batch."""
        left.append(old.count())
        return broker().publish(messages)

    publish_by(publish, monkeypatch)
    with relay_running():
        wait_until(lambda: not old.exists())
    assert left == [50, 40]


def test_pruning_does_not_pause_after_a_full_batch(transactional_db, monkeypatch, empty_queues):
    monkeypatch.setattr(transactions, "PRUNE_BATCH_SIZE", relay.FULL_PRUNE_BATCH_SIZE)
    monkeypatch.setattr(relay, "PRUNE_BATCH_SECONDS", 60.0)
    monkeypatch.setattr(watcher, "POLL_SECONDS", 1e6)
    publish_all(relay.FULL_PRUNE_BATCH_SIZE + 1)
    OutboxEvent.objects.update(published_at=timezone.now() - EVENT_RETENTION - timedelta(minutes=1))

    with relay_running():
        wait_until(lambda: not OutboxEvent.objects.exists())


@pytest.mark.real
def test_a_batch_whose_transaction_idles_too_long_is_published_again(
    transactional_db, monkeypatch, empty_queues
):
    """PostgreSQL ends such a session, so that a vanished process keeps no locks."""
    publish_all(1)
    batches: list[list[Message]] = []

    def publish(messages) -> list[Message]:
        batches.append(messages)
        if len(batches) == 1:
            with connections[USING].cursor() as cursor:
                cursor.execute("SET idle_in_transaction_session_timeout = 1")
            wait_until(lambda: not connections[USING].is_silent())
        return broker().publish(messages)

    publish_by(publish, monkeypatch)
    with relay_running():
        wait_until(lambda: not OutboxEvent.objects.pending().exists())

    first, second = batches
    assert first == second


def test_refused_messages_are_published_to_their_queue_only(
    transactional_db, monkeypatch, empty_queues
):
    published: list[tuple[str | None, str]] = []

    def publish(messages) -> list[Message]:
        """The queue search_tweets refuses the first two batches."""
        published.extend((message.queue, message.message_id) for message in messages)
        if len(published) <= 4:
            return [replace(message, queue="search_tweets") for message in messages]
        return broker().publish(messages)

    publish_by(publish, monkeypatch)
    monkeypatch.setattr(relay, "RETRY_REFUSED_SECONDS", 0.01)
    publish_all(2)
    ids = [str(id) for id in OutboxEvent.objects.values_list("id", flat=True).order_by("id")]
    with relay_running():
        wait_until(lambda: len(published) >= 6)
        wait_until(lambda: not RefusedMessage.objects.exists())

    assert published == [(queue, id) for queue in (None, *["search_tweets"] * 2) for id in ids]
    depths = {w.queue: broker().depth(w.queue) for w in workers().values()}
    assert depths == dict.fromkeys(depths, 0) | {"search_tweets": 2}


def test_a_commit_wakes_the_relay(relaying):
    for _ in range(3):  # the relay's start may find the first one
        publish_all(1)
        wait_until(lambda: not OutboxEvent.objects.pending().exists(), seconds=10)


def test_the_poll_finds_an_event_without_a_wake_up(transactional_db, monkeypatch, empty_queues):
    monkeypatch.setattr(watcher, "POLL_SECONDS", 0.2)
    with relay_running():
        for _ in range(3):  # the relay's start may find the first one
            OutboxEvent.objects.create(
                id=new_id(), routing_key="tweet.deleted", body=encode(deleted()), created_at=AT
            )
            wait_until(lambda: not OutboxEvent.objects.pending().exists(), seconds=10)


def test_a_deferred_wake_up_survives_an_error(relaying):
    for _ in range(3):
        with suppress(ZeroDivisionError), wakeup.deferred():
            publish_all(1)
            raise ZeroDivisionError
        wait_until(lambda: not OutboxEvent.objects.pending().exists(), seconds=10)


def test_the_relay_stops_while_events_keep_coming(transactional_db, monkeypatch, empty_queues):

    def publish(messages) -> list[Message]:
        """Another event is written meanwhile."""
        publish_all(1)
        return broker().publish(messages)

    publish_by(publish, monkeypatch)
    publish_all(1)
    with relay_running():
        wait_until(lambda: OutboxEvent.objects.count() > 5)


@pytest.mark.real
def test_wake_ups_continue_after_the_notifying_connection_is_closed(relaying):
    def publish_elsewhere() -> None:
        OutboxEvent.objects.create(
            id=new_id(), routing_key="tweet.deleted", body=encode(deleted()), created_at=AT
        )
        wakeup._notifier.add((USING, wakeup.OUTBOX))  # without the wake-up within this process

    def cut() -> bool:
        with connection.cursor() as cursor:
            cursor.execute(
                "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity"
                " WHERE query = 'NOTIFY outbox' AND datname = current_database()"
            )
            return bool(cursor.fetchone()[0])

    publish_elsewhere()
    wait_until(cut)
    wait_until(lambda: not OutboxEvent.objects.pending().exists(), seconds=10)

    publish_elsewhere()

    wait_until(lambda: not OutboxEvent.objects.pending().exists(), seconds=10)


def test_the_relay_retries_after_an_outage_and_logs_its_beginning_and_end(
    transactional_db, monkeypatch, caplog, empty_queues
):
    attempts: list[int] = []

    def publish(messages) -> list[Message]:
        attempts.append(len(messages))
        if len(attempts) < 4:
            raise Unavailable("RabbitMQ: connection refused")
        return broker().publish(messages)

    publish_by(publish, monkeypatch)
    publish_all(1)
    with relay_running():
        wait_until(lambda: not OutboxEvent.objects.pending().exists())
    lines = [r for r in caplog.records if r.name == "messaging.failure_log"]
    assert len(lines) == 2
    assert "connection refused" in lines[0].message
    assert "works again" in lines[1].message
    assert all(record.exc_info is None for record in lines)


@pytest.fixture
def database_down(transactional_db, monkeypatch, settings):
    """A database of accounts' own that is down and comes first."""
    using = "a_database_that_is_down"
    connections.settings[using] = connections.settings[USING] | {
        "NAME": "/nowhere/test.sqlite3",
        "HOST": "127.0.0.1",
        "PORT": str(CLOSED_PORT),
    }
    settings.SERVICE_DATABASES = settings.SERVICE_DATABASES | {"accounts": using}
    # Django's test case refuses connections to databases that it doesn't list
    test_case = getclosurevars(BaseDatabaseWrapper.ensure_connection).nonlocals["cls"]
    with monkeypatch.context() as patch:
        patch.setattr(test_case, "databases", test_case.databases | {using})
        yield using
    del connections.settings[using]


def test_a_database_that_is_down_does_not_stop_the_relay_of_the_others(
    monkeypatch, caplog, empty_queues, database_down
):
    monkeypatch.setattr(watcher, "POLL_SECONDS", 1e6)
    monkeypatch.setattr(failure_log, "REMINDER_SECONDS", 0)
    with relay_running():
        for _ in range(3):
            publish_all(1)
            wait_until(lambda: not OutboxEvent.objects.pending().exists(), seconds=10)
        wait_until(lambda: caplog.text.count(database_down) >= 2)  # it is retried
        assert not loop_health.is_up(loop_health.RELAY)


def test_a_database_that_is_down_does_not_hide_the_backlog_of_the_others(
    empty_queues, database_down
):
    publish_all(2)
    found = {family.name: family.samples for family in Backlog().collect()}
    assert [(sample.labels, sample.value) for sample in found["microblog_outbox_pending"]] == [
        ({"database": USING}, 2)
    ]
    assert {sample.labels["part"]: sample.value for sample in found["microblog_backlog_known"]} == {
        "outbox": 0,
        "queues": 1,
    }


def test_the_relay_survives_an_unexpected_error(transactional_db, monkeypatch, empty_queues):
    is_broken = True

    def publish(messages) -> list[Message]:
        if is_broken:
            raise ZeroDivisionError
        return broker().publish(messages)

    publish_by(publish, monkeypatch)
    publish_all(1)
    with relay_running():
        wait_until(lambda: failure_log.list_broken_loops() == [f"relay-{USING}"])
        assert not loop_health.is_up(loop_health.RELAY)

        is_broken = False

        wait_until(lambda: not OutboxEvent.objects.pending().exists())
        wait_until(lambda: not failure_log.list_broken_loops())
