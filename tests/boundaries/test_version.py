"""The commands show the version, and its data format agrees with the migrations and the manual."""

import re
import sqlite3
from contextlib import closing
from pathlib import Path

import django
import pytest

from tests.formats.stored import unpack
from tests.support.commands import ROOT, run
from upkeep.version import DATA_FORMAT, VERSION

SHOWN = f"{VERSION} (data format {DATA_FORMAT})"
MANUAL = (ROOT / "docs/operations/upgrading.md").read_text()
RELEASED_FORMATS = sorted(
    int(archive.name.partition("_")[0]) for archive in ROOT.glob("tests/formats/*_sqlite.tar.xz")
)


def read_migrations(format: int, folder: Path) -> set[tuple[str, str]]:
    """Returns the app and the name of each migration that the release of this format applied."""
    unpack(format, "sqlite", folder)
    with closing(sqlite3.connect(folder / "db.sqlite3")) as database:
        return set(database.execute("SELECT app, name FROM django_migrations"))


def test_the_installed_command_prints_our_version(tmp_path: Path) -> None:
    command = tmp_path / "microblog"
    command.symlink_to(ROOT / "manage.py")

    assert run(str(command), "--version").stdout == f"{SHOWN}\n"


def test_manage_py_prints_the_version_of_django() -> None:
    assert run("manage.py", "--version").stdout == f"{django.get_version()}\n"


def test_doctor_prints_the_version_first_even_if_the_database_is_down(tmp_path: Path) -> None:
    environment = {"DATA_DIR": str(tmp_path), "DATABASE_URL": "postgres://127.0.0.1:1/microblog"}

    result = run("manage.py", "doctor", environment=environment)

    assert result.stdout.splitlines()[0] == f"ok       version: {SHOWN}"
    assert result.returncode == 1


def test_the_first_migration_after_a_release_raises_the_data_format(tmp_path: Path) -> None:
    released = RELEASED_FORMATS[-1]
    current = {(file.parents[1].name, file.stem) for file in ROOT.glob("*/migrations/0*.py")}

    added = current - read_migrations(released, tmp_path)

    # A change to Redis or to the search index can raise the format without a migration.
    allowed = {released + 1} if added else {released, released + 1}
    assert DATA_FORMAT in allowed, f"set DATA_FORMAT in upkeep/version.py to {released + 1}"


def test_the_manual_lists_this_version_with_its_format() -> None:
    assert f"\n| {VERSION} | {DATA_FORMAT} |" in MANUAL


@pytest.mark.parametrize("format", RELEASED_FORMATS)
def test_the_manual_tells_a_format_by_its_last_migration(format: int, tmp_path: Path) -> None:
    last = max(name for app, name in read_migrations(format, tmp_path) if app == "tweets")

    assert re.search(rf"(?m)^\| [^|]+ \| {format} \| `{last}` \|", MANUAL)
