from collections.abc import Iterator

import pytest
from django.core.management.base import CommandError
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder

from common.database import newer_databases
from upkeep.doctor.databases import check_database

pytestmark = pytest.mark.embedded

BREAKING = "0099_breaking_change"


@pytest.fixture(params=["0099_anything", BREAKING])
def newer(request: pytest.FixtureRequest, transactional_db: None) -> Iterator[str]:
    """The name of an applied migration that this code lacks."""
    row = MigrationRecorder.Migration.objects.create(app="tweets", name=request.param)
    connection.close()
    yield row.name
    row.delete()


@pytest.fixture
def new_process(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    with monkeypatch.context() as patch:
        patch.setattr(newer_databases, "_checked_aliases", set())
        yield


def test_a_running_process_connects_to_a_newer_database(newer: str) -> None:
    connection.ensure_connection()


def test_a_new_process_refuses_it_unless_newer_processes_may_run_beside_it(
    newer: str, new_process: None
) -> None:
    if connection.vendor == "sqlite" or newer == BREAKING:
        with pytest.raises(CommandError, match=f"newer version, which added tweets.{newer}"):
            connection.ensure_connection()
    else:
        connection.ensure_connection()


@pytest.mark.parametrize("newer", [BREAKING], indirect=True)
def test_the_doctor_says_what_to_do(newer: str, new_process: None) -> None:
    [finding] = check_database("default")

    assert finding.text.endswith(newer)
    assert finding.remedy.startswith("upgrade")
