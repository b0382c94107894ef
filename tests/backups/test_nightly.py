"""Backups are made by themselves, and the administrators learn if they stop."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta
from pathlib import Path

import pytest
from django.core.mail import EmailMessage
from django.utils import timezone
from pytest_django import Settings

from accounts import services
from accounts.models import User
from deploy.local.conditions import wait_until
from tests.backups.conftest import OwnSite
from tests.backups.installations import Installation, list_backups
from tests.backups.test_verifying import change_manifest
from tests.support.factories import UserFactory
from upkeep.backups.alerts import warn_of_old_backup
from upkeep.backups.nightly import is_due

pytestmark = pytest.mark.demo


@pytest.mark.parametrize(
    ("created_at", "now", "expected"),
    [
        ("2027-01-01T03:30Z", "2027-01-02T03:29Z", False),
        ("2027-01-01T03:30Z", "2027-01-02T03:30Z", True),
        ("2027-01-01T23:00Z", "2027-01-02T03:30Z", True),
        ("2027-01-01T03:30Z", "2027-01-02T14:00Z", True),
        ("2027-01-01T03:30Z", "2027-01-02T03:30+01:00", True),
        ("2030-01-01T03:30Z", "2027-01-02T14:00Z", True),
    ],
    ids=["before", "at night", "after one by hand", "missed", "local time", "wrong clock"],
)
def test_a_backup_is_due_if_the_last_night_has_none(
    created_at: str, now: str, expected: bool, site: OwnSite
) -> None:
    change_manifest(site.back_up(), created_at=created_at)

    assert is_due(site.backups, datetime.fromisoformat(now)) is expected


@pytest.mark.long
def test_a_failed_backup_is_tried_again(tmp_path: Path) -> None:
    installation, folder = Installation(tmp_path / "site"), tmp_path / "backups"
    installation.program = (sys.executable, "-m")
    process = installation.start("upkeep.backups.nightly", folder)
    try:
        log = installation.folder / "upkeep.backups.nightly.log"
        wait_until(lambda: "is missing or empty" in log.read_text(), 60)

        installation.unpack()

        wait_until(lambda: list_backups(folder), 120)
    finally:
        process.terminate()
        process.wait()


@pytest.fixture
def administrator(site: OwnSite, settings: Settings, tmp_path: Path) -> str:
    """Returns the address of the only administrator, beside a member and a moderator."""
    settings.BACKUP_DIR, settings.DATA_DIR = site.backups, tmp_path
    UserFactory.create(is_staff=True)
    return User.objects.create_superuser("dora", "dora@example.com", "tea leaves 42").email


@contextmanager
def set_clock(now: datetime) -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(timezone, "now", lambda: now)
        yield


def list_alert_hours(hours: range, outbox: list[EmailMessage]) -> list[int]:
    """Runs the job at each of these hours from now, and returns those at which it sent a mail."""
    start, alert_hours = timezone.now() + timedelta(minutes=1), []
    for hour in hours:
        count = len(outbox)
        with set_clock(start + timedelta(hours=hour)):
            warn_of_old_backup()
            services.send_mails()
        alert_hours += [hour] * (len(outbox) - count)
    return alert_hours


def test_administrators_get_a_mail_a_day_while_the_backup_is_old(
    administrator: str, site: OwnSite, mailoutbox: list[EmailMessage]
) -> None:
    site.back_up()

    assert list_alert_hours(range(80), mailoutbox) == [49, 73]
    assert mailoutbox[0].to == [administrator]
    assert "no recent backup" in mailoutbox[0].subject


@pytest.mark.usefixtures("administrator")
def test_a_site_that_never_makes_a_backup_warns_after_two_days(
    mailoutbox: list[EmailMessage],
) -> None:
    assert list_alert_hours(range(50), mailoutbox) == [48]


@pytest.mark.usefixtures("administrator")
def test_a_server_that_was_off_may_make_up_for_its_backup(
    site: OwnSite, mailoutbox: list[EmailMessage]
) -> None:
    with set_clock(timezone.now() - timedelta(days=5)):
        site.back_up()

    warn_of_old_backup()
    site.back_up()

    assert list_alert_hours(range(3), mailoutbox) == []
