"""Downloads the third-party clients, ActivityPub peers and OpenID provider that tests run."""

import shutil
import sys
import tarfile

from deploy.services import install_log, programs, unpacking
from deploy.services.programs import CLIENT_PINS_DIR

_PIP = (sys.executable, "-m", "pip")
_PINNED_OPTIONS = ("--no-deps", "--require-hashes", "--requirement")


def download_from_pypi(name: str) -> None:
    """Downloads a client's source and tests into `source/`, and its dependencies into `lib/`."""
    with unpacking.atomic_folder(programs.get_folder(name)) as staging_dir:
        dependencies, source = CLIENT_PINS_DIR / f"{name}-lib.txt", CLIENT_PINS_DIR / f"{name}.txt"
        install_log.run(
            *_PIP, "install", "--target", staging_dir / "lib", *_PINNED_OPTIONS, dependencies
        )
        install_log.run(
            *_PIP, "download", "--no-binary", name, "--dest", staging_dir, *_PINNED_OPTIONS, source
        )
        [file] = staging_dir.glob(f"{name}-*.tar.gz")
        with tarfile.open(file) as archive:
            archive.extractall(staging_dir, filter="data")
        (staging_dir / file.name.removesuffix(".tar.gz")).rename(staging_dir / "source")


def download_into_venv(name: str) -> None:
    """Installs packages that conflict with ours. Only the venv's `bin/python` survives the move."""
    with unpacking.atomic_folder(programs.get_folder(name)) as staging_dir:
        install_log.run(sys.executable, "-m", "venv", "--without-pip", staging_dir)
        pip = (*_PIP, "--python", staging_dir / "bin/python")
        install_log.run(
            *pip, "install", "--no-compile", *_PINNED_OPTIONS, CLIENT_PINS_DIR / f"{name}.txt"
        )


def download_from_npm(package: str) -> None:
    with unpacking.atomic_folder(programs.get_folder(package)) as staging_dir:
        for name in ("package.json", "package-lock.json"):
            shutil.copy(CLIENT_PINS_DIR / package / name, staging_dir)
        install_log.run(programs.get("npm"), "ci", "--ignore-scripts", "--prefix", staging_dir)
