"""Divides the tests between `make test`, `make test-system` and `make test FULL=1`."""

import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from enum import Enum
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO

from deploy.local.errors import DeployError

ROOT = Path(__file__).resolve().parents[1]
REAL, EMBEDDED = "on the real servers", "on embedded backends"
# `make test` takes its tests from these folders of tests/. All other tests get the marker `system`.
QUICK_FOLDERS = ("unit", "integration", "e2e")
# These folders test tools for operators and developers rather than services. Their tests get the
# marker `system` too.
TOOL_FOLDERS = tuple(
    f"unit/{name}"
    for name in ("auditing", "benchmarks", "configuration", "deploy", "installation", "monitoring")
)
# A test with one of these markers gets the marker `system`, too.
SYSTEM_MARKERS = ("slow", "demo")
# `make test-system` runs the tests with these markers on embedded backends.
EMBEDDED_MARKERS = "embedded or demo"


class Run(Enum):
    QUICK = "make test"
    SYSTEM = "make test-system"
    FULL = "make test FULL=1"


def plan(run: Run, *, has_servers: bool = True) -> dict[str, list[str]]:
    """Returns the arguments of each pytest invocation, by the backends that it uses."""
    real, embedded = ["--ds", "settings.test"], ["--ds", "settings.test_embedded"]
    if run is Run.QUICK:
        folders = [f"tests/{folder}" for folder in QUICK_FOLDERS]
        selection = ["-m", "not system", *folders, *_ignore(*TOOL_FOLDERS)]
        return {REAL: real + selection} if has_servers else {EMBEDDED: embedded + selection}

    real += _ignore("boundaries", "clients", "released")
    if run is Run.FULL:
        real.append("--full")
        embedded.append("--full")
    elif has_servers:
        real += ["-m", "system", *_ignore("browser", "chaos")]
        embedded += ["-m", EMBEDDED_MARKERS, *_ignore("chaos", "e2e", "integration", "stack")]
    else:
        embedded += ["-m", "system"]
    return {REAL: real, EMBEDDED: embedded} if has_servers else {EMBEDDED: embedded}


def _ignore(*folders: str) -> list[str]:
    """Returns options that skip unused folders, which each worker would otherwise import."""
    return [f"--ignore=tests/{folder}" for folder in folders]


class Collection:
    """A pytest process that lists the tests that its arguments select. It needs no server."""

    def __init__(self, process: subprocess.Popen[bytes], output: IO[str]) -> None:
        self._process, self._output = process, output

    def list_tests(self) -> list[str]:
        """Waits for pytest, and returns the test ids. Raises DeployError if collection failed."""
        status = self._process.wait()
        self._output.seek(0)
        lines = self._output.read().splitlines()
        if status != 0:
            errors = [line for line in lines if line.startswith("ERROR")] or lines[-1:]
            raise DeployError(f"pytest cannot list the tests: {'; '.join(errors)}")
        return [line for line in lines if line.startswith("tests/") and "::" in line]


@contextmanager
def collect_in_background(
    arguments: Sequence[str], environment: dict[str, str] | None = None
) -> Iterator[Collection]:
    """Lists tests in the background."""
    # A `-v` in PYTEST_ADDOPTS would cancel `-q`, and change the format of the list.
    command = [sys.executable, "-m", "pytest", "--collect-only", "--verbosity=-1"]
    with (
        TemporaryFile("w+") as output,
        subprocess.Popen(
            [*command, *arguments], cwd=ROOT, env=environment, stdout=output, stderr=output
        ) as process,
    ):
        try:
            yield Collection(process, output)
        finally:
            process.kill()
