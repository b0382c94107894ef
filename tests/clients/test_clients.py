"""Clients that others wrote for Mastodon work with this server, unmodified."""

import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from deploy.local import ports
from tests.support.programs import environment_with, need
from tests.support.serving import QUICK, start

pytestmark = [pytest.mark.long, pytest.mark.demo]

TOOT_PORT = 3000  # its tests have this number in their text
# It expects a preview that was made from an uploaded thumbnail, which this server ignores.
TOOT_FAILURES = ["tests/integration/test_post.py::test_media_thumbnail"]


@contextmanager
def serving(folder: Path, port: int) -> Iterator[str]:
    if ports.is_taken(port):
        pytest.fail(f"port {port} is taken by {ports.describe_listener(port)}", pytrace=False)
    url = f"http://localhost:{port}"
    settings = {**QUICK, "OAUTH_PASSWORD_GRANT": "true", "SITE_URL": url}
    server = start("serve", folder, "--no-seed", port=port, **settings)
    with server:
        yield url


def run(command: list[str | Path], folder: Path, **variables: str) -> tuple[int, str]:
    """With a home of its own, so that the client finds none of the user's accounts."""
    environment = {"PATH": environment_with()["PATH"], "HOME": str(folder), "LANG": "C.UTF-8"}
    ended = subprocess.run(
        command,
        cwd=folder,
        env=environment | variables,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=900,
        check=False,
    )
    return ended.returncode, ended.stdout


def test_toot_passes_its_own_tests(tmp_path: Path) -> None:
    toot = need("toot")
    source = shutil.copytree(toot / "source", tmp_path / "toot")

    with serving(tmp_path, TOOT_PORT) as url:
        _, output = run(
            [sys.executable, "-m", "pytest", "-q", "--tb=short", "tests/integration"],
            source,
            TOOT_TEST_BASE_URL=url,
            PYTHONPATH=str(toot / "lib"),
            PYTEST_DISABLE_PLUGIN_AUTOLOAD="1",
        )

    closing_line = output.splitlines()[-1]
    print(f"\ntoot: {closing_line}")  # noqa: T201
    assert re.findall(r"(?m)^(?:FAILED|ERROR) (\S+)", output) == TOOT_FAILURES, output
    assert closing_line.startswith("1 failed, 113 passed"), output


def test_megalodon_reads_writes_and_streams(tmp_path: Path) -> None:
    command: list[str | Path] = [need("node"), Path(__file__).with_name("megalodon.cjs")]
    modules = need("megalodon") / "node_modules"

    with serving(tmp_path, ports.find_free()) as url:
        status, output = run([*command, url], tmp_path, NODE_PATH=str(modules))

    print(f"\nmegalodon: {output.splitlines()[-1]}")  # noqa: T201
    assert status == 0, output
