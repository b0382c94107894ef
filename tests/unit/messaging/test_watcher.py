"""A loop sleeps until it has work. A lost wake-up may delay the work, and never loses it."""

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from datetime import timedelta

import pytest
from django.conf import settings as site_settings
from django.db import connections
from django.db.models import Func, QuerySet
from django.utils import timezone
from pytest_django import Settings

from accounts import services as accounts
from accounts.models import User
from common.database.transactions import atomic, execute
from deploy.local.conditions import wait_until
from messaging import periodic, wakeup, watcher
from messaging.watches import FAST_TICK_SECONDS, Now, Watch
from tests.support.commands import run
from tests.support.factories import UserFactory
from tests.support.publishing import USING
from tests.support.servers.poolers import pgbouncer_running
from tweets.models import OpenPoll, Recount

pytestmark = pytest.mark.embedded

DUE_POLLS = OpenPoll.objects.filter(expires_at__lte=Now()).order_by("expires_at")
_WRITE_AND_EXIT = """
from django.utils import timezone
from tweets.models import OpenPoll
OpenPoll.objects.create(tweet_id=1, expires_at=timezone.now())
"""
_END_LISTENERS_SQL = """
SELECT pg_terminate_backend(pid) FROM pg_stat_activity
WHERE datname = current_database() AND query LIKE 'EXECUTE tweets%%'
"""

calls: list[int] = []


@periodic.high_frequency
@periodic.when(lambda now: DUE_POLLS)
def count_polls() -> None:
    calls.append(OpenPoll.objects.count())


@pytest.fixture
def stop(transactional_db: None, monkeypatch: pytest.MonkeyPatch) -> Iterator[threading.Event]:
    """The poll never comes, so a test shows that something else wakes the loop."""
    monkeypatch.setattr(watcher, "POLL_SECONDS", 1e6)
    others, stop = set(threading.enumerate()), threading.Event()
    yield stop
    stop.set()
    wait_until(lambda: all(t in others or t.name == "wakeups" for t in threading.enumerate()))


@contextmanager
def sleeping(rows: QuerySet, stop: threading.Event) -> Iterator[threading.Event]:
    """Yields the event of a loop whose first checks have found nothing."""
    woken, probe = threading.Event(), threading.Semaphore(0)
    always = Watch(Recount.objects.all())
    Recount.objects.create(due_at=timezone.now())
    with watcher.watching(Watch(rows), woken.set, stop, tick_seconds=FAST_TICK_SECONDS):
        with watcher.watching(always, probe.release, stop, tick_seconds=FAST_TICK_SECONDS):
            assert all(probe.acquire(timeout=30) for _ in range(3))
        woken.clear()  # a busy machine makes checks slow, which wakes all loops
        yield woken


def add_poll(seconds: float = 0) -> None:
    OpenPoll.objects.create(tweet_id=1, expires_at=timezone.now() + timedelta(seconds=seconds))


def add_poll_by_sql() -> None:
    execute("tweets", "\nINSERT INTO tweets_openpoll VALUES (1, '2020-01-01 00:00:00')", [])


def add_poll_in_a_transaction() -> None:
    with atomic("tweets"):
        add_poll(3600)
        OpenPoll.objects.update(expires_at=timezone.now())


@pytest.mark.parametrize("write", [add_poll, add_poll_by_sql, add_poll_in_a_transaction])
def test_each_kind_of_write_sends_the_tables_wake_up(
    write: Callable[[], None], transactional_db: None
) -> None:
    in_transaction = []

    def receive() -> None:
        in_transaction.append(connections[USING].in_atomic_block)

    with wakeup.receiving(USING, "tweets_openpoll", receive):
        write()

    assert set(in_transaction) == {False}


def test_reads_and_rollbacks_wake_nobody(transactional_db: None) -> None:
    woken = threading.Event()
    with (
        wakeup.receiving(USING, "tweets_openpoll", woken.set),
        suppress(ZeroDivisionError),
        atomic("tweets"),
    ):
        list(OpenPoll.objects.select_for_update())
        add_poll()
        raise ZeroDivisionError

    assert not woken.is_set()


def test_unlocking_an_account_sends_a_wake_up(transactional_db: None) -> None:
    alice, woken = UserFactory(locked=True), threading.Event()

    with wakeup.receiving(USING, User._meta.db_table, woken.set):
        accounts.update_profile(user_id=alice.id, locked=False)

    assert woken.is_set()


def test_the_only_process_sends_no_notify(stop: threading.Event, settings: Settings) -> None:
    settings.BACKGROUND_THREADS = ["messaging.background_threads.start"]
    with sleeping(DUE_POLLS, stop) as woken:
        wakeup._notifier.finish()
        with wakeup._notifier._changed:  # the thread cannot take a pending wake-up meanwhile
            add_poll()
            assert not wakeup._notifier._pending
        wait_until(woken.is_set)


def test_work_that_is_due_later_wakes_the_loop_then(stop: threading.Event) -> None:
    with sleeping(DUE_POLLS, stop) as woken:
        add_poll(seconds=1.2)
        wait_until(woken.is_set)
        assert DUE_POLLS.model.objects.get().expires_at <= timezone.now()


@pytest.mark.system
def test_a_command_that_exits_at_once_wakes_the_loop(stop: threading.Event) -> None:
    environment = {
        "DJANGO_SETTINGS_MODULE": "twitter_project.settings.test",
        "DATABASE_URL": site_settings.DATABASE_URL,
    }
    with sleeping(DUE_POLLS, stop) as woken:
        result = run("manage.py", "shell", "-c", _WRITE_AND_EXIT, environment=environment)
        assert result.returncode == 0, result.stderr
        wait_until(woken.is_set)


def test_the_poll_finds_work_whose_wake_up_was_lost(
    stop: threading.Event, settings: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    settings.WORK_TABLES = set()
    monkeypatch.setattr(watcher, "POLL_SECONDS", 0.7)
    with sleeping(DUE_POLLS, stop) as woken:
        add_poll()
        wait_until(woken.is_set)


@pytest.mark.real
def test_a_new_listening_connection_finds_what_the_lost_one_missed(
    stop: threading.Event, settings: Settings
) -> None:
    with sleeping(DUE_POLLS, stop) as woken:
        settings.WORK_TABLES = set()
        add_poll()
        assert execute("tweets", _END_LISTENERS_SQL, [])
        wait_until(woken.is_set)
        OpenPoll.objects.all().delete()

    with sleeping(DUE_POLLS, stop) as woken:
        add_poll()
        execute("tweets", "NOTIFY tweets_openpoll", [])
        wait_until(woken.is_set)


@pytest.mark.real
@pytest.mark.system
def test_behind_a_pooler_the_watcher_ticks_and_does_not_listen(
    stop: threading.Event, settings: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    settings.WORK_TABLES = set()  # as for the writes of another process
    with pgbouncer_running() as port, monkeypatch.context() as patch:
        patch.setitem(connections.settings, USING, connections.settings[USING] | {"PORT": port})
        with sleeping(DUE_POLLS, stop) as woken:
            add_poll()
            wait_until(woken.is_set)
        stop.set()

        pooled = connections.create_connection(USING)
        with pooled.cursor() as cursor:
            cursor.execute("SELECT pg_listening_channels()")
            assert cursor.fetchall() == []
        pooled.close()


def test_a_loop_without_work_is_woken_only_to_stop(stop: threading.Event) -> None:
    with sleeping(OpenPoll.objects.filter(tweet_id=2), stop) as idle:
        with sleeping(DUE_POLLS, stop) as busy:
            idle.clear()
            add_poll()
            wait_until(busy.is_set)
        assert not idle.is_set()

        stop.set()
        wait_until(idle.is_set)


def test_a_job_is_called_at_first_while_it_has_work_and_once_after(stop: threading.Event) -> None:
    calls.clear()
    threading.Thread(target=periodic.run, args=(f"{__name__}.count_polls", stop)).start()
    wait_until(lambda: calls == [0])

    add_poll()
    wait_until(lambda: calls.count(1) > 1)

    OpenPoll.objects.all().delete()
    wait_until(lambda: calls[-1] == 0)


def test_a_failing_statement_wakes_the_loops(stop: threading.Event) -> None:
    woken = threading.Event()
    failing = OpenPoll.objects.filter(tweet_id=Func("tweet_id", function="no_such_function"))
    with watcher.watching(Watch(failing), woken.set, stop, tick_seconds=FAST_TICK_SECONDS):
        wait_until(woken.is_set)


@pytest.mark.real
def test_a_locked_table_wakes_the_loops(stop: threading.Event) -> None:
    woken = threading.Event()
    with atomic("tweets"):
        execute("tweets", "LOCK TABLE tweets_openpoll", [])
        with watcher.watching(Watch(DUE_POLLS), woken.set, stop, tick_seconds=0.05):
            wait_until(woken.is_set)
