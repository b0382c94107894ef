"""Runs the commands of an installation, with their output in one log."""

import os
import shlex
import subprocess
from pathlib import Path

from deploy.local.errors import DeployError

LOG = Path(__file__).resolve().parents[2] / ".services/log/install.log"


def run(*command: str | Path, folder: Path | None = None, **environment: str) -> str:
    """Runs the command, and logs and returns its output. Raises DeployError if it fails."""
    result = subprocess.run(
        command,
        cwd=folder,
        env={**os.environ, "LC_ALL": "C.UTF-8", **environment},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        errors="replace",
        check=False,
    )
    LOG.parent.mkdir(parents=True, exist_ok=True)
    with LOG.open("a") as log:
        log.write(f"$ {shlex.join(map(str, command))}\n{result.stdout}")
    if result.returncode != 0:
        raise DeployError(f"{Path(command[0]).name} failed: see {LOG}")
    return result.stdout
