"""Gets the third-party clients of Mastodon's API that `make test-clients` runs."""

from __future__ import annotations

import shutil
import sys
import tarfile
from pathlib import Path

from deploy.services import install_log, programs, unpacking

_PINNED = Path(__file__).with_name("clients")
_PIP = (sys.executable, "-m", "pip")
_EXACTLY = ("--no-deps", "--require-hashes", "--requirement")


def download_from_pypi(name: str) -> None:
    """`source/` is its source distribution, which has its tests. `lib/` has its dependencies."""
    with unpacking.making(programs.get_folder(name)) as made:
        dependencies, source = _PINNED / f"{name}-lib.txt", _PINNED / f"{name}.txt"
        install_log.run(*_PIP, "install", "--target", made / "lib", *_EXACTLY, dependencies)
        install_log.run(*_PIP, "download", "--no-binary", name, "--dest", made, *_EXACTLY, source)
        [file] = made.glob(f"{name}-*.tar.gz")
        with tarfile.open(file) as archive:
            archive.extractall(made)  # its hash is pinned
        (made / file.name.removesuffix(".tar.gz")).rename(made / "source")


def download_from_npm(package: str) -> None:
    with unpacking.making(programs.get_folder(package)) as made:
        for name in ("package.json", "package-lock.json"):
            shutil.copy(_PINNED / package / name, made)
        install_log.run(programs.get("npm"), "ci", "--ignore-scripts", "--prefix", made)
