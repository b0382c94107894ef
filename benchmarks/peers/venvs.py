"""A virtual environment for each peer, in var/peers/, and the programs that run in it."""

import os
import shutil
import subprocess
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path

from django.conf import settings

from benchmarks.samples import NotReady

FOLDER = Path(__file__).parent


def make(name: str) -> str:
    """Installs requirements-<name>.txt once, and returns the environment's `bin` folder."""
    requirements = FOLDER / f"requirements-{name}.txt"
    venv = settings.BASE_DIR / "var" / "peers" / name
    installed = venv / requirements.name
    if not installed.exists() or installed.read_text() != requirements.read_text():
        subprocess.run([sys.executable, "-m", "venv", "--clear", venv], check=True)
        pip = [f"{venv}/bin/python", "-m", "pip", "install", "--quiet", "--require-hashes"]
        result = subprocess.run([*pip, "-r", str(requirements)], check=False)
        if result.returncode != 0:
            raise NotReady(f"the packages of {requirements.name} could not be installed")
        shutil.copy(requirements, installed)
    return str(venv / "bin")


@contextmanager
def running(
    command: Sequence[str], *, folder: Path, environment: Mapping[str, str], piped: bool = False
) -> Iterator[subprocess.Popen[bytes]]:
    """Runs the program during the block. Its stderr is not captured."""
    process = subprocess.Popen(
        command,
        cwd=folder,
        env={**os.environ, "PYTHONWARNINGS": "ignore", **environment},
        stdin=subprocess.PIPE if piped else subprocess.DEVNULL,
        stdout=subprocess.PIPE if piped else subprocess.DEVNULL,
    )
    try:
        yield process
    finally:
        process.terminate()
        process.communicate(timeout=30)
