"""Installs packages of conda-forge, for programs that Debian lacks."""

import shutil
from pathlib import Path
from tempfile import TemporaryDirectory

from deploy.services import install_log, programs, unpacking


def find_installer() -> str | None:
    return shutil.which("micromamba") or shutil.which("conda")


def create(prefix: Path, package: str) -> None:
    """Creates an environment. The installer's cache and state are kept in a temporary folder."""
    with TemporaryDirectory(prefix="microblog-conda-") as home:
        install_log.run(
            *(str(find_installer()), "create", "--yes", "--prefix", str(prefix)),
            *("--override-channels", "--channel", "conda-forge", package),
            HOME=home,
            MAMBA_ROOT_PREFIX=f"{home}/root",
            CONDA_PKGS_DIRS=f"{home}/packages",
        )


def download_program(download: str, *, package: str, program: str) -> None:
    """Extracts one static executable from the package, named as in `programs.DOWNLOADS`."""
    [name] = programs.DOWNLOADS[download]
    with TemporaryDirectory(prefix="microblog-conda-") as temporary:
        prefix = Path(temporary, "environment")
        create(prefix, package)
        with unpacking.atomic_folder(programs.get_folder(download)) as folder:
            (folder / "bin").mkdir()
            shutil.copy(prefix / "bin" / program, folder / "bin" / name)
