"""Databases of earlier versions open by the ordinary start, and the old API answers as before.

The clock starts at the time of the old responses, so nothing has expired yet.
"""

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import pytest
from django.conf import settings

from deploy.local.conditions import wait_until
from tests.formats import postgresql
from tests.formats.answers import find_losses
from tests.formats.people import Site
from tests.formats.reading import Read
from tests.formats.starting import serve
from tests.formats.stored import find_time, unpack
from tests.formats.writing_3 import import_from_x
from tests.support.commands import run

FORMATS = [1, 2, 3]
# Format 1 goes through every migration that format 2 needs.
ON_SQLITE = [1, pytest.param(2, marks=pytest.mark.long), 3]
# Every new migration runs on the newest format, too.
ON_POSTGRESQL = [*(pytest.param(old, marks=pytest.mark.long) for old in FORMATS[:-1]), FORMATS[-1]]


@pytest.mark.slow
@pytest.mark.demo
@pytest.mark.parametrize("format", ON_SQLITE)
def test_sqlite_answers_as_before(format: int, tmp_path: Path) -> None:
    before = unpack(format, "sqlite", tmp_path / "var")

    with serve(tmp_path, at=find_time(format, "sqlite")) as site:
        assert find_losses(site, before, format=format) == []
        # format 1 stored no hashtags: the process writes them beside the requests
        wait_until(lambda: site.do("", "GET", "/tags/snow/tweets")["tweets"])
        if format >= 3:
            assert_old_rows_are_usable(site)


def assert_old_rows_are_usable(site: Site) -> None:
    """No response shows which uploads a draft holds, or which tweets were imported before."""
    [draft] = site.do("bob", "GET", "/users/me/drafts")["drafts"]
    first, second = site.do("bob", "POST", f"/users/me/drafts/{draft['id']}/publish")["tweets"]
    assert [image["id"] for image in first["media"]] == draft["parts"][0]["media_ids"]
    assert [option["text"] for option in second["poll"]["options"]] == ["yes", "no"]

    tweets = site.do("carol", "GET", "/tweet")["tweets"]
    import_from_x(site)
    assert site.do("carol", "GET", "/tweet")["tweets"] == tweets


class Migrated(NamedTuple):
    """A PostgreSQL database of an earlier format, after the migrations."""

    format: int
    folder: Path
    url: str
    answers: list[Read]  # of the old code
    old_files: set[tuple[str, int]]


@pytest.fixture(scope="module", params=ON_POSTGRESQL)
def migrated(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[Migrated]:
    folder = tmp_path_factory.mktemp("format")
    answers = unpack(request.param, "postgresql", folder / "var")
    with postgresql.create("opened") as url:
        postgresql.load(url, folder / "var")
        old_files = postgresql.find_files(url)
        environment = {"DATABASE_URL": url, "DATA_DIR": str(folder / "var")}
        migration = run("manage.py", "migrate_databases", environment=environment)
        assert migration.returncode == 0, migration.stderr
        yield Migrated(request.param, folder, url, answers, old_files)


@pytest.mark.slow
@pytest.mark.real
def test_postgresql_answers_as_before(migrated: Migrated) -> None:
    has_index = migrated.format >= 3  # earlier archives hold the database alone
    before = [old for old in migrated.answers if has_index or "/search" not in old.path]
    written_at = find_time(migrated.format, "postgresql")

    with serve(migrated.folder, at=written_at, DATABASE_URL=migrated.url) as site:
        assert find_losses(site, before, format=migrated.format) == []
        if migrated.format >= 3:
            assert_old_rows_are_usable(site)


@pytest.mark.slow
@pytest.mark.real
def test_an_old_database_gets_the_schema_of_a_new_one(migrated: Migrated, db: None) -> None:
    new = postgresql.read_schema(settings.DATABASE_URL)

    assert postgresql.read_schema(migrated.url) == new


@pytest.mark.slow
@pytest.mark.real
def test_no_table_is_rewritten(migrated: Migrated) -> None:
    """That would block a large one for minutes."""
    assert migrated.old_files <= postgresql.find_files(migrated.url)
