"""Unpacks the code of a release. Its modules may have other paths than today's."""

import subprocess
from pathlib import Path

from tests.support.commands import ROOT
from tests.support.plugins.programs import need_commit


def unpack_code(commit: str, folder: Path) -> None:
    need_commit(commit)
    archive = subprocess.run(["git", "archive", commit], cwd=ROOT, capture_output=True, check=True)
    subprocess.run(["tar", "-xf", "-"], input=archive.stdout, cwd=folder, check=True)
