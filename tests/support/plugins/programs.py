"""Finds the programs that tests need. A missing program skips a test, or fails it in CI.

As a pytest plugin, it also keeps `make test` and `make test APP=…` from needing any program.
"""

import os
import subprocess
from collections.abc import Generator
from contextvars import ContextVar
from pathlib import Path
from typing import NoReturn

import pytest

from deploy.services import programs
from deploy.services.needs import SERVICES
from tests.support.commands import ROOT

_is_quick_test = ContextVar("is_quick_test", default=False)
_skips_programs = ContextVar("skips_programs", default=False)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--without-programs",
        action="store_true",
        help="skip the tests that need a program other than the four servers",
    )


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Generator[None, object, object]:
    _is_quick_test.set(not any(map(item.get_closest_marker, ("system", "long"))))
    _skips_programs.set(item.config.getoption("--without-programs"))
    return (yield)


def require_program(name: str) -> Path:
    """Returns the program's path, or skips the test. See `deploy/services/programs.py:find`."""
    if _is_quick_test.get():
        pytest.fail(f"`make test` does not get {name}: mark this test `system`", pytrace=False)
    if _skips_programs.get():
        pytest.skip(f"{name} is a further program, so `make test-system` runs its tests")
    return programs.find(name) or _give_up(programs.describe_missing(name))


def need_proc() -> None:
    if not Path("/proc/self/stat").exists():
        _give_up("/proc is missing: run this test on Linux")


def need_commit(commit: str) -> None:
    if subprocess.run(["git", "cat-file", "-e", commit], cwd=ROOT, check=False).returncode:
        _give_up(f"the commit {commit} is missing: run `git fetch --unshallow`")


def need_default_servers() -> None:
    """Skips the test unless it runs on the servers of `make services`."""
    for service in SERVICES:
        if service.is_replaced:
            _give_up(f"this test needs the servers of `make services`: unset {service.variable}")


def environment_with(*names: str) -> dict[str, str]:
    """Returns this process's environment, with these programs on PATH, for a shell script."""
    environment = dict(os.environ)  # noqa: TID251 the child inherits it
    folders = [str(require_program(name).parent) for name in names]
    return environment | {"PATH": os.pathsep.join([*folders, environment["PATH"]])}


def _give_up(reason: str) -> NoReturn:
    if programs.is_ci():
        pytest.fail(f"{reason} (CI=true skips no test)", pytrace=False)
    pytest.skip(reason, allow_module_level=True)
