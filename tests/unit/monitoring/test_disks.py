"""A disk that takes no files, in /ready and `doctor`."""

import errno
import os
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from django.db import OperationalError
from django.test import Client
from pytest_django import Settings

from tests.support.disks import fill_disk, mount_read_only, use_up_inodes
from upkeep import probes
from upkeep.doctor.findings import Finding
from upkeep.doctor.runner import run_check
from upkeep.doctor.search_index import check_search_index
from upkeep.doctor.storage import check_storage

Fault = Callable[[pytest.MonkeyPatch], None]


@pytest.fixture(autouse=True)
def _own_folder(
    settings: Settings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[None]:
    settings.MEDIA_ROOT = tmp_path / "media"
    monkeypatch.setattr(probes, "DEADLINE_SECONDS", 30.0)
    probes.reset()
    yield
    probes.reset()


def report(error: Exception) -> Finding:
    def check() -> Iterator[Finding]:
        raise error

    [finding] = run_check("default database", check)
    return finding


@pytest.mark.parametrize("fault", [fill_disk, use_up_inodes, mount_read_only])
def test_ready_is_degraded(
    fault: Fault, db: None, settings: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    fault(monkeypatch)

    response = Client().get("/ready")

    assert (response.status_code, response.json()["status"]) == (200, "degraded")
    assert response.json()["parts"]["storage"] == "down"
    assert response.json()["parts"]["search"] == ("ok" if settings.ELASTICSEARCH_URL else "down")


def test_the_probe_writes_nothing(db: None, tmp_path: Path) -> None:
    changed_at = tmp_path.stat().st_mtime_ns

    assert Client().get("/ready").json()["parts"]["storage"] == "ok"

    assert tmp_path.stat().st_mtime_ns == changed_at


def test_ready_sees_a_file_in_place_of_the_folder(db: None, settings: Settings) -> None:
    settings.MEDIA_ROOT.touch()

    assert Client().get("/ready").json()["parts"]["storage"] == "down"


@pytest.mark.parametrize(
    ("code", "remedy"),
    [
        (errno.ENOSPC, "free space"),
        (errno.EDQUOT, "free space"),
        (errno.EROFS, "mount the disk"),
        (errno.EACCES, "correct MEDIA_DIR and its owner"),
    ],
)
def test_doctor_says_why_the_storage_takes_no_files(
    code: int, remedy: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refuse(*args: object, **options: object) -> None:
        raise OSError(code, os.strerror(code))

    with monkeypatch.context() as disk:
        disk.setattr(os, "makedirs", refuse)
        [problem] = check_storage()

    assert problem.remedy.startswith(remedy)


@pytest.mark.parametrize(
    "text",
    ['could not write init file "base/1": No space left on device', "database or disk is full"],
)
def test_doctor_says_to_free_the_disk_of_the_database(text: str) -> None:
    finding = report(OperationalError(text))

    assert finding.text == f"has no disk space: {text}"
    assert finding.remedy == "free space on its disk"


def test_doctor_names_a_full_disk_beside_a_server_that_is_down(
    settings: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    fill_disk(monkeypatch)

    finding = report(OperationalError("Connection refused"))

    assert finding.remedy.startswith(f"free space on the disk of {settings.DATA_DIR}")


def test_doctor_names_the_full_disk_of_the_index(
    settings: Settings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    settings.SEARCH_INDEX = {"path": str(tmp_path / "search.sqlite3")}
    fill_disk(monkeypatch)

    [problem] = check_search_index()

    assert problem.remedy == f"free space on the disk of {tmp_path}"
