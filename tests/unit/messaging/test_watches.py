"""Loops learn of their work by one statement."""

import threading
from collections.abc import Callable, Iterator
from datetime import timedelta
from typing import Any

import pytest
from django.db.models import Func
from django.utils import timezone

from common.database.transactions import atomic, execute
from deploy.local.conditions import wait_until
from messaging import periodic
from messaging.watches import FAST_TICK_SECONDS, TICK_SECONDS, Now, watching
from messaging.worker import workers
from tweets.models import OpenPoll

pytestmark = pytest.mark.embedded

LONG = 1e9  # seconds of a tick that never ends
SHORT = 1e-6

calls: list[int] = []


@periodic.when(lambda now: OpenPoll.objects.filter(expires_at__lte=now))
def count_polls() -> None:
    calls.append(OpenPoll.objects.count())


def test_the_watches_of_a_tick_share_one_statement(
    db: None, django_assert_num_queries: Callable[..., Any]
) -> None:
    OpenPoll.objects.create(tweet_id=1, expires_at=timezone.now())
    first, second = OpenPoll.objects.filter(tweet_id=1), OpenPoll.objects.filter(tweet_id=2)
    with (
        watching(first, seconds=LONG) as with_rows,
        watching(second, seconds=LONG) as without,
        watching(second, first, seconds=LONG) as either,
        django_assert_num_queries(1),
    ):
        assert [one.has_work() for one in (with_rows, without, either)] == [True, False, True]


def test_now_is_the_time_of_each_tick(db: None) -> None:
    due = OpenPoll.objects.filter(expires_at__lte=Now() - timedelta(hours=1))
    with watching(due, seconds=SHORT) as watch:
        OpenPoll.objects.create(tweet_id=1, expires_at=timezone.now() - timedelta(minutes=59))
        assert not watch.has_work()
        OpenPoll.objects.update(expires_at=timezone.now() - timedelta(hours=1))
        assert watch.has_work()


def test_no_job_has_work_on_an_empty_site(db: None) -> None:
    paths = [*periodic.paths(), *(path for one in workers().values() for path in one.periodic)]
    unwatched = []
    for path in paths:
        if work := periodic.list_work(path):
            with watching(*work, seconds=SHORT) as watch:
                assert not watch.has_work(), path
        else:
            unwatched.append(path.rpartition(".")[2])
    assert sorted(unwatched) == ["drop_incomplete_timelines", "rewrite_outdated"]  # they ask Redis


def test_a_job_is_called_at_first_while_it_has_work_and_once_after(
    transactional_db: None,
) -> None:
    calls.clear()
    path = f"{__name__}.count_polls"
    with watching(*periodic.list_work(path), seconds=SHORT) as watch:
        job = periodic.Job(path, watch)
        for change in (
            lambda: None,
            lambda: OpenPoll.objects.create(tweet_id=1, expires_at=timezone.now()),
            OpenPoll.objects.all().delete,
        ):
            change()
            job.run_once()
            job.run_once()
    assert calls == [0, 1, 1, 0]


@pytest.fixture
def stop(transactional_db: None) -> Iterator[threading.Event]:
    others, stop = set(threading.enumerate()), threading.Event()
    yield stop
    stop.set()
    wait_until(lambda: set(threading.enumerate()) <= others)


def test_a_loop_without_work_is_woken_only_to_stop(stop: threading.Event) -> None:
    idle, busy = threading.Event(), threading.Event()
    OpenPoll.objects.create(tweet_id=1, expires_at=timezone.now())
    with (
        watching(OpenPoll.objects.filter(tweet_id=2), seconds=TICK_SECONDS) as without,
        watching(OpenPoll.objects.filter(tweet_id=1), seconds=TICK_SECONDS) as with_rows,
    ):
        without.subscribe(idle.set, stop)
        with_rows.subscribe(busy.set, stop)
        wait_until(busy.is_set)
        assert not idle.is_set()

        stop.set()
        wait_until(idle.is_set)


def test_an_idle_job_is_woken_for_its_work(
    stop: threading.Event, monkeypatch: pytest.MonkeyPatch
) -> None:
    calls.clear()
    monkeypatch.setattr(periodic, "TICK_SECONDS", 0.05)
    monkeypatch.setattr(periodic, "IDLE_SECONDS", 3600)
    threading.Thread(target=periodic.run, args=(f"{__name__}.count_polls", stop)).start()
    wait_until(lambda: calls)

    OpenPoll.objects.create(tweet_id=1, expires_at=timezone.now())

    wait_until(lambda: 1 in calls)


def test_a_failing_statement_wakes_the_loops(stop: threading.Event) -> None:
    woken = threading.Event()
    failing = OpenPoll.objects.filter(tweet_id=Func("tweet_id", function="no_such_function"))
    with watching(failing, seconds=FAST_TICK_SECONDS) as watch:
        watch.subscribe(woken.set, stop)
        wait_until(woken.is_set)


@pytest.mark.real
def test_a_locked_table_wakes_the_loops(stop: threading.Event) -> None:
    woken = threading.Event()
    with watching(OpenPoll.objects.all(), seconds=0.05) as watch, atomic("tweets"):
        execute("tweets", "LOCK TABLE tweets_openpoll", [])
        watch.subscribe(woken.set, stop)
        wait_until(woken.is_set)
