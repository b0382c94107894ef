"""The relay deletes old rows."""

from datetime import timedelta

import pytest
from django.contrib.sessions.models import Session
from django.utils import timezone

from accounts.models import Mute, Revocation, SpentRefresh, TweetCount
from common.jobs import collect_jobs
from deploy.local.conditions import wait_until
from tests.support.servers.relays import relay_running
from tweets.models import IdempotencyKey

pytestmark = pytest.mark.embedded

LONG_AGO = timezone.now() - timedelta(days=365)


def fail() -> int:
    raise ZeroDivisionError


@pytest.fixture
def old_rows(transactional_db: None) -> list[type]:
    """Models with one row each, which is old enough to be pruned."""
    SpentRefresh.objects.create(jti="old", expires_at=LONG_AGO)
    Revocation.objects.create(member="5:1", expires_at=LONG_AGO)
    TweetCount.objects.create(key="old", user_id=1, delta=1, at=LONG_AGO)
    Session.objects.create(session_key="old", expire_date=LONG_AGO)
    Mute.objects.create(id=1, user_id=1, target_id=2, until=LONG_AGO)
    IdempotencyKey.objects.create(user_id=1, tweet_id=1, key="old", created_at=LONG_AGO)
    return [SpentRefresh, Revocation, TweetCount, Session, Mute, IdempotencyKey]


def run_relay_until_pruned(models: list[type]) -> None:
    with relay_running():
        wait_until(lambda: not any(model.objects.exists() for model in models))  # type: ignore[attr-defined]


def test_the_relay_deletes_the_old_rows_of_every_service(
    old_rows: list[type], empty_queues: None
) -> None:
    run_relay_until_pruned(old_rows)


def test_a_failing_prune_function_stops_neither_the_relay_nor_the_others(
    old_rows: list[type], empty_queues: None, monkeypatch: pytest.MonkeyPatch
) -> None:
    jobs = collect_jobs("accounts")
    jobs.prunes.insert(0, f"{__name__}.fail")
    monkeypatch.setattr("accounts.jobs.list_jobs", lambda: jobs)

    run_relay_until_pruned(old_rows)
