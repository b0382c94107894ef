"""A site whose clock is ahead does no harm to the tests that run beside it."""

import time
from pathlib import Path

import pytest

from media import files
from tests.support.commands import run

pytestmark = pytest.mark.embedded

YEAR_SECONDS = 365 * 24 * 3600
PRUNE = (
    "from media import files; from media.services.pruning import ABANDONED_AFTER; "
    "files.delete_work_folders(ABANDONED_AFTER)"
)


def test_it_keeps_the_work_folders_of_other_processes(tmp_path: Path) -> None:
    work_folder = tmp_path / f"{files._WORK_PREFIX}of-another-process"
    work_folder.mkdir()

    result = run(
        *("-m", "tests.formats.clock", str(time.time() + YEAR_SECONDS), "shell", "-c", PRUNE),
        environment={"TMPDIR": str(tmp_path), "DATA_DIR": str(tmp_path / "var"), "ENV_FILE": ""},
    )

    assert result.returncode == 0, result.stderr
    assert work_folder.is_dir()
