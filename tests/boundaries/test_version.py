"""The commands show the version, which agrees with the migrations, the changelog and the manual."""

import re
import sqlite3
import subprocess
from contextlib import closing
from pathlib import Path

import django
import pytest

from tests.formats.stored import (
    COMMITS,
    LAST_RELEASE,
    NUM_RELEASED_MIGRATIONS,
    RELEASES,
    unpack,
)
from tests.support.commands import ROOT, run
from tests.support.plugins.programs import require_program
from upkeep.version import DATA_FORMAT, VERSION

SHOWN = f"{VERSION} (data format {DATA_FORMAT})"
MANUAL = (ROOT / "docs/operations/upgrading.md").read_text()
NEXT_VERSION = VERSION.removesuffix(".dev0")
IS_RELEASE = VERSION == NEXT_VERSION
STORE_DATA = "see docs/releasing.md#store-the-releases-data"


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


def test_the_first_migration_after_a_release_raises_the_data_format() -> None:
    released = LAST_RELEASE.format
    has_changed = len(list(ROOT.glob("*/migrations/0*.py"))) != NUM_RELEASED_MIGRATIONS

    # A change to Redis or to the search index can raise the format without a migration.
    allowed = {released + 1} if has_changed else {released, released + 1}
    assert DATA_FORMAT in allowed, f"set DATA_FORMAT in upkeep/version.py to {released + 1}"


def test_the_number_of_released_migrations_agrees_with_the_archives(tmp_path: Path) -> None:
    current = {(file.parents[1].name, file.stem) for file in ROOT.glob("*/migrations/0*.py")}
    newest = max(COMMITS)

    num_stored = len(current & read_migrations(newest, tmp_path))

    if newest == LAST_RELEASE.format:
        assert num_stored == NUM_RELEASED_MIGRATIONS
    else:  # the last release's archives are not made yet
        assert num_stored <= NUM_RELEASED_MIGRATIONS <= len(current)


def test_a_format_is_stored_before_the_next_format_or_release() -> None:
    assert set(range(1, DATA_FORMAT)) <= set(COMMITS), STORE_DATA
    if IS_RELEASE:
        assert LAST_RELEASE.format in COMMITS, STORE_DATA


def test_the_version_is_newer_than_every_recorded_release() -> None:
    versions = [tuple(map(int, version.split("."))) for version in [*RELEASES, NEXT_VERSION]]

    assert versions == sorted(set(versions))
    assert re.fullmatch(r"\d+\.\d+\.\d+", NEXT_VERSION)


def test_the_table_of_versions_agrees_with_the_recorded_releases() -> None:
    rows = re.findall(r"(?m)^\| (\d\S+) \| (.+?) \| (\d+) \|", MANUAL)

    expected = [(name, f"`{commit}`", str(format)) for name, (commit, format) in RELEASES.items()]
    # This version's row is added shortly before its release, whose hash is not known yet.
    if IS_RELEASE or len(rows) > len(expected):
        expected.append((NEXT_VERSION, "not recorded yet", str(DATA_FORMAT)))
    assert rows == expected[::-1]


def test_the_changelog_has_a_dated_section_for_each_release() -> None:
    headings = re.findall(r"(?m)^## (.+)", (ROOT / "CHANGELOG.md").read_text())

    shown = [re.sub(r"\(\d{4}-\d\d-\d\d\)$", "(date)", heading) for heading in headings]

    newest = f"{VERSION} (date)" if IS_RELEASE else "Unreleased"
    assert shown == [newest, *(f"{version} (date)" for version in reversed(RELEASES))]


def test_each_version_after_the_first_links_to_its_notes() -> None:
    *rows, _first = re.findall(r"(?m)^\| (\d+\.\d+)\S* \|.*\| (.+) \|$", MANUAL)

    assert rows
    for series, notes in rows:
        assert notes.endswith(f"(../releases/{series}.md)")
        assert (ROOT / f"docs/releases/{series}.md").exists()


@pytest.mark.parametrize("version", ["0.1", "0.2", "0.3", "0.4", "0.5.0"])
def test_the_notes_tell_an_early_version_by_its_last_migration(
    version: str, tmp_path: Path
) -> None:
    migrations = read_migrations(RELEASES[version].format, tmp_path)

    last = max(name for app, name in migrations if app == "tweets")

    assert f"\n| {version} | `{last}` |" in (ROOT / "docs/releases/0.5.md").read_text()


def test_the_manuals_commands_install_the_newest_release_and_nothing_later(tmp_path: Path) -> None:
    blocks = re.findall(r"(?s)```sh\n(.*?)```", MANUAL)
    [find] = [block for block in blocks if block.startswith("git fetch")]
    [install] = [block for block in blocks if block.startswith("git merge")]
    origin, clone = tmp_path / "origin", tmp_path / "clone"
    run_git_script("git init -q --initial-branch main origin", tmp_path)
    commit_empty("release: publish 1.0.0", origin)
    run_git_script("git clone -q origin clone", tmp_path)
    commit_empty("release: publish 1.1.0", origin)
    commit_empty("release: publish 1.2.0", origin)
    commit_empty("release: record 1.2.0", origin)
    commit_empty("docs: explain the subject release: publish 1.3.0", origin)

    commit, subject = run_git_script(find, clone).split(maxsplit=1)
    run_git_script(install.replace("COMMIT", commit), clone)

    assert subject == "release: publish 1.2.0\n"
    assert run_git_script("git log -1 --format=%s", clone) == subject


def commit_empty(subject: str, folder: Path) -> None:
    author = "-c user.name=alice -c user.email=alice@example.com"
    run_git_script(f"git {author} commit -q --allow-empty -m '{subject}'", folder)


def run_git_script(script: str, folder: Path) -> str:
    """Runs the script without the user's git settings, and returns its output."""
    environment = {"PATH": str(require_program("git").parent), "HOME": str(folder)}
    command = ["/bin/sh", "-ec", script]
    return subprocess.check_output(command, cwd=folder, env=environment, text=True)
