"""Runs a release, by default the previous one, on the database and the cache of the tests.

Its modules have the paths of that commit, which may differ from today's.
"""

import json
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import httpx
from django.conf import settings

from accounts.auth import tokens
from accounts.models import User
from deploy.local import ports
from deploy.local.probes import responds
from deploy.local.processes import Process
from tests.formats.stored import RELEASES, SIDE_BY_SIDE_VERSION
from tests.formats.variables import NO_OUTGOING_REQUESTS
from tests.support.commands import ROOT
from tests.support.plugins.programs import environment_with, need_commit

_PREVIOUS = RELEASES[SIDE_BY_SIDE_VERSION].commit
# Without RabbitMQ, a web process runs the relay and the workers in threads. They would take the
# events that a test wants to handle itself.
_SERVING = """
from django.conf import settings
from django.core.servers import basehttp

settings.BACKGROUND_THREADS = []
basehttp.run("127.0.0.1", {port}, basehttp.get_internal_wsgi_application(), threading=True)
"""


def unpack_code(commit: str, folder: Path) -> None:
    need_commit(commit)
    archive = subprocess.run(["git", "archive", commit], cwd=ROOT, capture_output=True, check=True)
    subprocess.run(["tar", "-xf", "-"], input=archive.stdout, cwd=folder, check=True)


def run_released(folder: Path, code: str, *, commit: str = _PREVIOUS, **variables: str) -> Any:
    """Runs the code in the release's shell, and returns the JSON that it printed last."""
    command = [*_install(commit, folder, variables), "shell", "-c", code]
    ended = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    assert ended.returncode == 0, ended.stderr
    return json.loads(ended.stdout.splitlines()[-1])


@contextmanager
def serve_released(folder: Path, **variables: str) -> Iterator[httpx.Client]:
    """Serves the release's routes, and yields a client that keeps cookies as a browser does."""
    port, program = ports.find_free(), _install(_PREVIOUS, folder, variables)
    address, code = f"http://127.0.0.1:{port}", _SERVING.format(port=port)
    process = Process(folder / "serve.log", "shell", "-c", code, program=program, cwd=str(folder))
    try:
        process.wait_until(lambda: responds(f"{address}/health"))
        with httpx.Client(base_url=address, headers={"Host": "localhost"}, timeout=60) as client:
            yield client
    finally:
        process.kill()
        process.wait()


def authorize(released: httpx.Client, user: User) -> None:
    """Lets the client send its next requests as the user."""
    released.headers["Authorization"] = f"Bearer {tokens.issue(user).token}"


def _install(commit: str, folder: Path, variables: dict[str, str]) -> list[str]:
    """Unpacks the release, and returns the command that starts its `manage.py`."""
    unpack_code(commit, folder)
    (folder / "var").mkdir(exist_ok=True)
    # Both versions of a site sign their tokens with the same keys.
    shutil.copy(settings.DATA_DIR / "test_keys.json", folder / "var/keys.json")
    environment = {
        "PATH": environment_with()["PATH"],
        "DATA_DIR": str(folder / "var"),
        "DATABASE_URL": settings.DATABASE_URL,
        "REDIS_URL": settings.REDIS_URL,
        "MEDIA_DIR": str(settings.MEDIA_ROOT),
        **NO_OUTGOING_REQUESTS,
        **variables,
    }
    assignments = (f"{name}={value}" for name, value in environment.items())
    return ["env", "-i", *assignments, sys.executable, "manage.py"]
