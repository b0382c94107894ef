"""Loops learn of their work by one statement."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest
from django.apps import apps
from django.conf import settings
from django.utils import timezone

from common.jobs import collect_jobs
from messaging import periodic
from messaging.watches import Now, State, Watch, check
from tests.support.commands import run
from tweets.models import OpenPoll

pytestmark = pytest.mark.embedded

DUE_POLLS = OpenPoll.objects.filter(expires_at__lte=Now()).order_by("expires_at")
_LIST_WATCHED_TABLES = """
from django.conf import settings
from common.jobs import collect_jobs
from messaging import periodic
jobs = collect_jobs(*settings.SERVICES)
paths = jobs.relay + jobs.worker
print(*{rows.model._meta.db_table for path in paths for rows in periodic.list_work(path)})
"""
_EVERY_JOB = {"FEDERATION": "open", "SITE_URL": "https://club.example"}


def test_the_watches_of_a_check_share_one_statement(
    db: None, django_assert_num_queries: Callable[..., Any]
) -> None:
    OpenPoll.objects.create(tweet_id=1, expires_at=timezone.now())
    first, second = OpenPoll.objects.filter(tweet_id=1), OpenPoll.objects.filter(tweet_id=2)
    watches = [Watch(first), Watch(second), Watch(second, DUE_POLLS), Watch(second, first)]

    with django_assert_num_queries(1):
        states = check(watches, ahead_seconds=30)

    assert [state.has_work for state in states] == [True, False, True, True]


def test_now_is_the_time_of_each_check(db: None) -> None:
    watch = Watch(OpenPoll.objects.filter(expires_at__lte=Now() - timedelta(hours=1)))
    OpenPoll.objects.create(tweet_id=1, expires_at=timezone.now() - timedelta(minutes=59))
    assert not watch.has_work()

    OpenPoll.objects.update(expires_at=timezone.now() - timedelta(hours=1))

    assert watch.has_work()


def test_a_check_sees_when_the_next_row_is_due(db: None) -> None:
    for hours in (2, 1):
        OpenPoll.objects.create(tweet_id=hours, expires_at=timezone.now() + timedelta(hours=hours))

    [near], [far] = (check([Watch(DUE_POLLS)], ahead_seconds=seconds) for seconds in (30, 9000))

    assert near == State(has_work=False, due_in_seconds=None)
    assert far == State(has_work=False, due_in_seconds=pytest.approx(3600, abs=60))


def test_a_row_that_must_age_first_is_not_due_at_its_own_time(db: None) -> None:
    """Otherwise the watcher would check without a pause until the row is old enough."""
    old_polls = OpenPoll.objects.filter(expires_at__lte=Now() - timedelta(hours=1))
    OpenPoll.objects.create(tweet_id=1, expires_at=timezone.now() - timedelta(minutes=50))

    states = check([Watch(old_polls.order_by("expires_at"))], ahead_seconds=3600)

    assert states == [State(has_work=False, due_in_seconds=None)]


def test_no_job_has_work_on_an_empty_site(db: None) -> None:
    jobs = collect_jobs(*settings.SERVICES)
    unwatched = []
    for path in jobs.relay + jobs.worker:
        if work := periodic.list_work(path):
            assert not Watch(*work).has_work(), path
        else:
            unwatched.append(path.rpartition(".")[2])
    assert sorted(unwatched) == ["drop_incomplete_timelines", "rewrite_outdated"]  # they ask Redis


@pytest.mark.system
def test_only_work_that_can_wait_depends_on_the_poll() -> None:
    command = ("manage.py", "shell", "--no-imports", "-c", _LIST_WATCHED_TABLES)

    watched_tables = set(run(*command, environment=_EVERY_JOB).stdout.split())

    assert {model._meta.db_table for model in apps.get_models()} >= settings.WORK_TABLES
    assert watched_tables - settings.WORK_TABLES == {
        "accounts_user",  # `update_profile` sends this wake-up itself
        # Their work is due minutes or days after the write.
        "federation_actor",
        "notifications_mailsetting",
        "tweets_remotetweet",
        # Only earlier releases leave work in these.
        "media_linkuse",
        "notifications_notification",
        "tweets_completion",
    }
