"""Writes the description of a commit's interface to `description/`.

    python -m tests.released.make COMMIT

The current `describe_*.py` run in a temporary copy of that commit, with the current packages.
"""

import argparse
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

_HERE = Path(__file__).parent
_WRITE = """
import sys
from pathlib import Path

import django
from django.core.management import call_command

django.setup()
from tests.released import descriptions

call_command("migrate_databases", verbosity=0)
descriptions.write(Path(sys.argv[1]), commit=sys.argv[2])
"""


def _git(*arguments: str) -> bytes:
    return subprocess.check_output(["git", *arguments], cwd=_HERE.parents[1])


def make(commit: str) -> None:
    commit = _git("rev-parse", "--short=8", f"{commit}^{{commit}}").decode().strip()
    with tempfile.TemporaryDirectory() as copy:
        subprocess.run(["tar", "-x", "-C", copy], input=_git("archive", commit), check=True)
        shutil.copytree(_HERE, Path(copy, "tests", "released"), dirs_exist_ok=True)
        # The shell's variables are not inherited, because some, such as SERVICES, would change the
        # description.
        environment = {"DJANGO_SETTINGS_MODULE": "twitter_project.settings.dev"}
        command = [sys.executable, "-c", _WRITE, _HERE / "description", commit]
        subprocess.run(command, cwd=copy, env=environment, check=True)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(
        prog="python -m tests.released.make",
        description="Writes the description of a commit's interface to tests/released/description.",
    )
    parser.add_argument("commit", help="the released commit or its tag")
    make(parser.parse_args().commit)
