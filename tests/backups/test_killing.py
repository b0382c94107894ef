"""Both commands are killed midway, and run again."""

from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from tests.backups.installations import Installation, kill_at, list_backups, owned_database

pytestmark = [pytest.mark.slow, pytest.mark.long]

NAMES = "SELECT username FROM accounts_user"
RENAME = "UPDATE accounts_user SET username = 'later' WHERE username = 'alice'"


@pytest.fixture(
    params=[
        pytest.param("sqlite", marks=pytest.mark.demo),
        pytest.param("postgresql", marks=pytest.mark.real),
    ]
)
def installation(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Installation]:
    with ExitStack() as stack:
        installation = Installation(tmp_path / "site")
        if request.param == "postgresql":
            installation.variables["DATABASE_URL"] = stack.enter_context(owned_database("killed"))
        installation.unpack()
        yield installation


@pytest.mark.demo
def test_a_killed_backup_leaves_only_whole_backups(source: Installation, tmp_path: Path) -> None:
    folder = tmp_path / "backups"
    source.succeed("backup", folder)
    [first] = list_backups(folder)

    kill_at(source, "open", "unfinished-backup/databases", "backup", folder, "--keep=1")
    assert list_backups(folder) == [first]
    kill_at(source, "os.remove", "manifest.json", "backup", folder, "--keep=1")  # while it prunes
    [second] = list_backups(folder)

    assert str(second) in source.succeed("restore", folder, "--check")
    source.succeed("backup", folder)
    assert not (folder / ".unfinished-backup").exists()


def test_a_killed_restore_keeps_the_old_data_or_can_be_finished(
    installation: Installation, tmp_path: Path
) -> None:
    folder, files = tmp_path / "backups", installation.list_files()
    installation.succeed("backup", folder)
    installation.query(RENAME)

    # Everything is loaded, and nothing is committed.
    kill_at(installation, "open", "restoring.json.new", "restore", folder, "--replace")
    assert ("later",) in installation.query(NAMES)
    assert installation.list_files() == files

    # The database is new, the old media files have gone, and the new ones have not arrived.
    kill_at(installation, "os.rename", ".restoring/files", "restore", folder, "--replace")
    assert "was interrupted" in installation.fail("serve", "--port=0")
    assert "was interrupted" in installation.fail("backup", folder)

    installation.succeed("restore", folder)
    assert ("alice",) in installation.query(NAMES)
    assert installation.list_files() == files
    assert not [*installation.data.rglob("*restoring*"), *installation.data.rglob("replaced-*")]
