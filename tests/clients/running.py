"""Runs a third-party client against a server that is started for it."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from deploy.local import ports
from tests.support.plugins.programs import environment_with
from tests.support.servers.serving import FAST_SIGNUP_ENV, start

PORT_OF_SUITES = 3000  # this port is hard-coded in the tests of toot and Mastodon.py
ONLY_LOOPBACK = Path(__file__).with_name("loopback")  # for PYTHONPATH


@contextmanager
def serving(folder: Path, port: int) -> Iterator[str]:
    if ports.is_taken(port):
        pytest.fail(f"port {port} is taken by {ports.describe_listener(port)}", pytrace=False)
    url = f"http://localhost:{port}"
    settings = {**FAST_SIGNUP_ENV, "OAUTH_PASSWORD_GRANT": "true", "SITE_URL": url}
    server = start(
        "serve", folder, "--no-seed", port=port, PYTHONPATH=str(ONLY_LOOPBACK), **settings
    )
    with server:
        yield url


def run(command: list[str | Path], folder: Path, **variables: str) -> tuple[int, str]:
    """Runs a client with its own home folder, so that it finds none of the user's accounts."""
    environment = {"PATH": environment_with()["PATH"], "HOME": str(folder), "LANG": "C.UTF-8"}
    result = subprocess.run(
        command,
        cwd=folder,
        env=environment | variables,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=1800,
        check=False,
    )
    return result.returncode, result.stdout
