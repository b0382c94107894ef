"""`SESSION_DAYS` sets how long a session and its pushes last without a visit."""

import time
from collections.abc import Callable
from datetime import datetime, timedelta, tzinfo
from pathlib import Path

import pytest
from django.core.cache import caches
from django.test import Client
from pytest_django import Settings
from rest_framework.test import APIClient
from rest_framework_simplejwt.tokens import RefreshToken

from accounts.models import SpentRefresh, User
from accounts.services.auth.sessions import prune_logins, prune_spent_refreshes
from notifications import services
from notifications.models import Subscription
from tests.support.commands import run
from tests.support.features.push import Device, PushService
from tests.support.features.sessions import log_in, log_out, refresh
from tests.support.visitors.third_party import AppClient
from tests.unit.notifications.push.conftest import MENTIONED, PAGE
from web.visitors import prune_sessions

# These constants are computed at import. The first test checks them in a new process.
PRINT_LIFETIMES = """
from rest_framework_simplejwt.tokens import RefreshToken
from notifications.push.selectors import BROWSER_LIFETIME
from web.visitors import SESSION_LIFETIME
print(RefreshToken.lifetime.days, SESSION_LIFETIME.days, BROWSER_LIFETIME.days)
"""


@pytest.fixture(autouse=True)
def set_days(settings: Settings, monkeypatch: pytest.MonkeyPatch) -> Callable[[int], None]:
    """Begins with 90 days. Calling it is like a restart with another value."""

    def set_days(days: int) -> None:
        lifetime = timedelta(days=days)
        settings.SESSION_DAYS = days
        monkeypatch.setitem(settings.SIMPLE_JWT, "REFRESH_TOKEN_LIFETIME", lifetime)
        monkeypatch.setattr(RefreshToken, "lifetime", lifetime)
        monkeypatch.setattr("web.visitors.SESSION_LIFETIME", lifetime)
        monkeypatch.setattr("notifications.push.selectors.BROWSER_LIFETIME", timedelta(days - 1))

    set_days(90)
    return set_days


@pytest.fixture(autouse=True)
def go_to_day(db: None, monkeypatch: pytest.MonkeyPatch) -> Callable[[int], None]:
    """Sets the clock, and runs the jobs that remove expired sessions and pushes.

    Day 80 is today. Ids follow the real clock, so a notification would look stale on a later day.
    """
    real_time = time.time

    class Clock(datetime):
        @classmethod
        def now(cls, tz: tzinfo | None = None) -> datetime:
            return datetime.fromtimestamp(time.time(), tz)

    def go_to_day(day: int) -> None:
        monkeypatch.setattr(time, "time", lambda: real_time() + (day - 80) * 24 * 3600)
        for module in ("django.utils.timezone", "jwt.api_jwt", "rest_framework_simplejwt.utils"):
            monkeypatch.setattr(f"{module}.datetime", Clock)
        caches["process"].clear()
        for job in (
            prune_spent_refreshes,
            prune_logins,
            prune_sessions,
            services.check_subscriptions,
        ):
            job()

    go_to_day(0)
    return go_to_day


@pytest.mark.slow
def test_the_variable_sets_the_lifetimes_of_tokens_sessions_and_pushes(tmp_path: Path) -> None:
    environment = {"SESSION_DAYS": "90", "DATA_DIR": str(tmp_path)}

    result = run("manage.py", "shell", "-c", PRINT_LIFETIMES, environment=environment)

    assert result.stdout.splitlines()[-1] == "90 90 89"


@pytest.mark.slow
@pytest.mark.parametrize("value", ["13", "181", "long"])
def test_another_value_stops_the_start(value: str, tmp_path: Path) -> None:
    environment = {"SESSION_DAYS": value, "DATA_DIR": str(tmp_path)}

    result = run("manage.py", "check", environment=environment)

    assert result.returncode == 1
    assert "SESSION_DAYS" in result.stderr
    assert "Traceback" not in result.stderr


def test_a_session_and_its_pushes_work_on_day_80(
    browser: Client,
    device: Device,
    bobs: AppClient,
    push_service: PushService,
    go_to_day: Callable[[int], None],
) -> None:
    go_to_day(80)

    bobs.post("statuses", status="@alice Tea?")

    assert push_service.titles(device) == [MENTIONED]
    assert "after 89 days without a visit" in browser.get(PAGE).text


@pytest.mark.usefixtures("device")
def test_an_unused_session_and_its_pushes_are_over_on_day_91(
    api: APIClient, browser: Client, go_to_day: Callable[[int], None]
) -> None:
    token = log_in(api).json()["refresh"]

    go_to_day(91)

    assert not Subscription.objects.exists()
    assert browser.get("/home")["Location"].startswith("/login")
    assert refresh(api, token).status_code == 401


def test_an_ended_session_stays_ended_after_lowering_and_pruning(
    api: APIClient, alice: User, set_days: Callable[[int], None], go_to_day: Callable[[int], None]
) -> None:
    set_days(180)
    ended_token, living_token = (log_in(api).json()["refresh"] for _ in range(2))
    set_days(14)
    log_out(api, ended_token)

    go_to_day(179)

    assert refresh(api, ended_token).status_code == 401
    assert refresh(api, living_token).status_code == 200

    go_to_day(181)

    assert not SpentRefresh.objects.exists()
