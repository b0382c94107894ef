"""Downloads Patroni from PyPI, and the libraries that it needs from Debian.

Debian 12 has Patroni 3.0.2, which loses writes: see docs/operations/several-hosts.md.
"""

import shlex
import sys
from collections.abc import Iterable
from pathlib import Path

from deploy.services import install_log, programs, unpacking

_PINS_FILE = Path(__file__).with_name("patroni.txt")
_PACKAGES_DIR = "root/usr/lib/python3/dist-packages"


def download(libraries: Iterable[Path]) -> None:
    """Installs Patroni for the system's Python, because PostgreSQL's user can't read `.venv`."""
    folder = programs.get_folder("patroni")
    with unpacking.atomic_folder(folder) as staging_dir:
        for package in libraries:
            install_log.run("dpkg-deb", "--extract", package, staging_dir / "root")
        install_log.run(
            *(sys.executable, "-m", "pip", "install", "--no-deps", "--require-hashes"),
            *("--requirement", _PINS_FILE, "--target", staging_dir / _PACKAGES_DIR),
        )
        path = shlex.quote(str(folder / _PACKAGES_DIR))
        (staging_dir / "bin").mkdir()
        wrapper = staging_dir / "bin/patroni"
        wrapper.write_text(f'#!/bin/sh\nPYTHONPATH={path} exec /usr/bin/python3 -m patroni "$@"\n')
        wrapper.chmod(0o755)
