"""The Dockerfile's steps in a plain folder, with this environment in place of /venv."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

from tests.support.commands import ROOT
from tests.support.plugins.programs import require_program

DOCKERFILE = (ROOT / "Dockerfile").read_text().replace("\\\n", " ")
USER = int(re.findall(r"(?m)^USER (\d+)", DOCKERFILE)[0])
OWN_FOLDERS = re.findall(r"install -d -o app (.*)", DOCKERFILE)[0].split()  # USER can write these


def relocate(text: str, root: Path) -> str:
    return text.replace("/venv/bin/python", sys.executable).replace("=/data", f"={root}/data")


def build(root: Path, clone: Path = ROOT) -> None:
    """Builds from files with the modes of a clone on a hardened server."""
    stage = DOCKERFILE.split("\nFROM ")[1]
    (root / "app").mkdir()
    for name in re.findall(r"(?m)^COPY (\S+) ", stage):
        subprocess.run(["cp", "-R", clone / name, root / "app"], umask=0o077, check=True)
    for command in re.findall(r"(?m)^RUN (chmod .*|.*/venv/bin/python .*)", stage):
        script = ["/bin/sh", "-c", relocate(command, root)]
        subprocess.run(script, cwd=root / "app", env={}, umask=0o022, check=True)


def become_user(root: Path) -> list[str]:
    """The start of a command that runs as a user who does not own the collected files.

    Only root can change its user. For other users, the test of the modes has to suffice.
    """
    if os.geteuid() != 0:
        return []
    switch = [
        str(require_program("setpriv")),
        f"--reuid={USER}",
        f"--regid={USER}",
        "--clear-groups",
        "env",
    ]
    probe = subprocess.run([*switch, sys.executable, "-c", "import django"], check=False)
    if probe.returncode == 0:
        for folder in ("data", "data/media"):  # SQLite, in place of PostgreSQL, has a lock there
            shutil.chown(root / folder, USER)
        return switch
    # Python is in root's home. So the two users swap places, and root gives up its privileges.
    subprocess.run(
        ["chown", "-R", f"{USER}:{USER}", root / "app", root / "data/static"], check=True
    )
    return [switch[0], "--bounding-set=-all", "--inh-caps=-all"]


def read_environment(root: Path) -> dict[str, str]:
    """Returns the image's variables, without PATH."""
    words = relocate(re.findall(r"(?m)^ENV PATH=\S+ (.*)", DOCKERFILE)[0], root).split()
    return dict(word.split("=") for word in words)
