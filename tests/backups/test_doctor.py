"""The report of `doctor` on the newest backup."""

from datetime import timedelta

import pytest
from django.conf import settings as django_settings
from django.utils import timezone
from pytest_django import Settings

from tests.backups.conftest import OwnSite
from tests.backups.test_verifying import change_manifest
from upkeep.doctor.backups import check_backups

pytestmark = pytest.mark.demo


@pytest.fixture(autouse=True)
def backup_folder(site: OwnSite, settings: Settings) -> None:
    settings.BACKUP_DIR = site.backups


def test_a_site_without_a_backup_folder_gets_no_finding(settings: Settings) -> None:
    settings.BACKUP_DIR = None

    assert list(check_backups()) == []


def test_a_site_without_a_backup_gets_a_warning() -> None:
    [finding] = check_backups()

    assert finding.text.endswith("has no backup of this site")
    assert finding.is_warning
    assert f"`manage.py backup {django_settings.BACKUP_DIR}`" in finding.remedy


@pytest.mark.parametrize(
    ("hours", "age", "is_problem"), [(23, "23 hours", False), (75, "3 days", True)]
)
def test_the_age_is_reported(site: OwnSite, hours: int, age: str, is_problem: bool) -> None:
    created_at = timezone.now() - timedelta(hours=hours)
    change_manifest(site.back_up(), created_at=created_at.isoformat())

    [finding] = check_backups()

    assert finding.text == f"the newest in {site.backups} is {age} old"
    assert finding.is_problem == is_problem


@pytest.mark.parametrize(
    ("change", "text"),
    [
        ({"identity": {"site_id": "another", "migrated_at": "2026"}}, "backups of another site"),
        ({"lost_files": 2}, "lacks 2 media files"),
    ],
)
def test_a_backup_that_fails_every_night_is_a_problem(
    site: OwnSite, change: dict[str, object], text: str
) -> None:
    change_manifest(site.back_up(), **change)

    [problem] = [finding for finding in check_backups() if finding.is_problem]

    assert text in problem.text
