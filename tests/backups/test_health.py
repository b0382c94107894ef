"""The running site knows the age of its backups, also if it cannot see their folder."""

from datetime import timedelta
from pathlib import Path

import pytest
from pytest_django import Settings

from tests.backups.conftest import OwnSite
from upkeep.doctor import backups
from upkeep.doctor.from_site import find_problems
from upkeep.symptoms import Symptom

pytestmark = pytest.mark.demo


@pytest.fixture(autouse=True)
def _folders(site: OwnSite, settings: Settings, tmp_path: Path) -> None:
    settings.BACKUP_DIR = site.backups
    settings.DATA_DIR = tmp_path


def hide_backups(site: OwnSite) -> None:
    site.backups.rename(site.backups.with_name("unmounted"))


def list_symptoms() -> list[Symptom | None]:
    return [finding.symptom for finding in find_problems()]


def test_a_site_that_never_made_a_backup_says_so() -> None:
    assert list_symptoms() == [Symptom.NO_BACKUP]


@pytest.mark.parametrize("is_hidden", [False, True])
@pytest.mark.parametrize(
    ("max_age", "symptoms"), [(timedelta(days=2), []), (timedelta(0), [Symptom.OLD_BACKUP])]
)
def test_only_an_old_backup_is_a_problem(
    is_hidden: bool,
    max_age: timedelta,
    symptoms: list[Symptom],
    site: OwnSite,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(backups, "MAX_AGE", max_age)
    site.back_up()
    if is_hidden:
        hide_backups(site)

    assert list_symptoms() == symptoms


def test_a_visible_folder_counts_more_than_the_receipt(site: OwnSite) -> None:
    site.back_up()
    hide_backups(site)
    site.backups.mkdir()

    assert list_symptoms() == [Symptom.NO_BACKUP]


def test_a_backup_in_another_folder_does_not_count(
    site: OwnSite, settings: Settings, tmp_path: Path
) -> None:
    settings.BACKUP_DIR = tmp_path / "nightly"

    site.back_up()

    assert list_symptoms() == [Symptom.NO_BACKUP]


def test_a_damaged_receipt_does_not_count(tmp_path: Path) -> None:
    (tmp_path / "newest-backup.json").write_text('{"created_at": "soon", "lost_files": 0}')

    assert list_symptoms() == [Symptom.NO_BACKUP]


def test_a_backup_succeeds_without_its_receipt(site: OwnSite, tmp_path: Path) -> None:
    (tmp_path / "newest-backup.json").mkdir()

    site.back_up()

    assert "may not know of this backup" in site.output.getvalue()
