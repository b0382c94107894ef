"""A folder that the site's user may not enter is reported as such, and not as missing."""

import os
from pathlib import Path

import pytest

from tests.backups.conftest import OwnSite
from tests.backups.installations import Installation
from tests.support.plugins.programs import require_program

pytestmark = [pytest.mark.demo, pytest.mark.slow]


@pytest.fixture
def installation(tmp_path: Path) -> Installation:
    """Its commands obey the modes of files, even if root runs the tests."""
    installation = Installation(tmp_path / "site")
    if os.geteuid() == 0:
        options = "--bounding-set=-all", "--inh-caps=-all"
        installation.program = (str(require_program("setpriv")), *options, *installation.program)
    return installation


@pytest.mark.parametrize("closed", ["home", "home/backups/*/media", "home/backups/*/secrets"])
def test_restore_does_not_call_an_unreadable_backup_damaged(
    closed: str, site: OwnSite, installation: Installation, tmp_path: Path
) -> None:
    site.backups = tmp_path / "home/backups"
    site.add_image()
    site.back_up()
    [folder] = tmp_path.glob(closed)

    folder.chmod(0)
    error = installation.fail("restore", site.backups, "--check")
    folder.chmod(0o700)

    assert "Permission denied; run this command as the site's user" in error


@pytest.mark.parametrize(
    "check",
    [
        "list(upkeep.doctor.backups.check_backups())",
        "upkeep.backups.sqlite.Sqlite('default', closed / 'db.sqlite3').snapshot().__enter__()",
        "twitter_project.installing.existing.check_no_data(closed, closed / 'media')",
    ],
    ids=["doctor", "SQLite", "init"],
)
def test_a_closed_folder_is_not_taken_for_an_empty_one(
    check: str, installation: Installation, tmp_path: Path
) -> None:
    closed = tmp_path / "closed"
    closed.mkdir(mode=0)
    imports = "upkeep.doctor.backups, upkeep.backups.sqlite"
    script = (
        f"import pathlib, {imports}, twitter_project.installing.existing; "
        f"closed = pathlib.Path('{closed}'); print({check})"
    )

    result = installation.run("shell", "-c", script, BACKUP_DIR=str(closed / "backups"))
    closed.chmod(0o700)

    assert "Permission denied" in result.stdout + result.stderr
