"""Databases of earlier versions open by the ordinary start, and the old API answers as before.

The clock starts at the time of the old responses, so nothing has expired yet.
"""

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import pytest
from django.conf import settings

from tests.formats import postgresql
from tests.formats.opening import assert_opens_intact, mark_long
from tests.formats.stored import COMMITS, WITH_CLUB, unpack
from tests.formats.using_club import assert_club_opens_intact
from tests.support.commands import run

# Format 1 goes through every migration that format 2 needs.
ON_SQLITE = mark_long(COMMITS, also={2})
# Every new migration runs on the newer formats, too.
ON_POSTGRESQL = mark_long(COMMITS, also={1, 2})


@pytest.mark.slow
@pytest.mark.demo
@pytest.mark.parametrize("format", ON_SQLITE)
def test_sqlite_answers_as_before(format: int, tmp_path: Path) -> None:
    unpack(format, "sqlite", tmp_path / "var")

    assert_opens_intact(tmp_path, format, "sqlite")


@pytest.mark.slow
@pytest.mark.demo
@pytest.mark.parametrize("format", mark_long(WITH_CLUB))
def test_the_club_opens_on_sqlite(format: int, tmp_path: Path) -> None:
    unpack(format, "sqlite", tmp_path / "var", club=True)

    assert_club_opens_intact(tmp_path, format, "sqlite")


@pytest.mark.slow
@pytest.mark.real
@pytest.mark.long
@pytest.mark.parametrize("format", WITH_CLUB)
def test_the_club_opens_on_postgresql(format: int, tmp_path: Path) -> None:
    unpack(format, "postgresql", tmp_path / "var", club=True)
    with postgresql.create("club") as url:
        postgresql.load(url, tmp_path / "var")

        assert_club_opens_intact(tmp_path, format, "postgresql", url=url)


class Migrated(NamedTuple):
    """A PostgreSQL database of an earlier format, after the migrations."""

    format: int
    folder: Path
    url: str


@pytest.fixture(scope="module", params=ON_POSTGRESQL)
def migrated(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[Migrated]:
    folder = tmp_path_factory.mktemp("format")
    unpack(request.param, "postgresql", folder / "var")
    with postgresql.create("opened") as url:
        postgresql.load(url, folder / "var")
        environment = {"DATABASE_URL": url, "DATA_DIR": str(folder / "var")}
        migration = run("manage.py", "migrate_databases", environment=environment)
        assert migration.returncode == 0, migration.stderr
        yield Migrated(request.param, folder, url)


@pytest.mark.slow
@pytest.mark.real
def test_postgresql_answers_as_before(migrated: Migrated) -> None:
    assert_opens_intact(migrated.folder, migrated.format, "postgresql", url=migrated.url)


@pytest.mark.slow
@pytest.mark.real
def test_an_old_database_gets_the_schema_of_a_new_one(migrated: Migrated, db: None) -> None:
    new = postgresql.read_schema(settings.DATABASE_URL)

    assert postgresql.read_schema(migrated.url) == new
