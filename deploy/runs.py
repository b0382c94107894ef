"""Divides the tests between `make test`, its variables APP and PART, and `make test-system`."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

from deploy.local.errors import DeployError
from deploy.services.needs import (
    EXTRA_PROGRAMS,
    LONG_TEST_PROGRAMS,
    OTHER_BROWSER_PROGRAMS,
    SERVER_PROGRAMS,
)
from deploy.services.programs import CLIENTS

ROOT = Path(__file__).resolve().parents[1]
# `make test` runs this many tests at most, so that it stays quick as the project grows.
MAX_CORE_TESTS = 500

# All folders in this module are relative to tests/.
UNIT_FOLDERS = tuple(
    sorted(f"unit/{file.parent.name}" for file in ROOT.glob("tests/unit/*/__init__.py"))
)
# `make test APP=all` takes its tests from these folders. All other tests get the marker `system`.
SERVICE_FOLDERS = ("unit", "integration", "e2e")
# These folders test tools for operators and developers rather than services. Their tests get the
# marker `system` too.
TOOL_FOLDERS = tuple(
    f"unit/{name}"
    for name in ("auditing", "benchmarks", "configuration", "deploy", "installation", "monitoring")
)
# The tests in these folders use embedded backends, or start servers of their own.
EMBEDDED_FOLDERS = ("boundaries", "chaos", "clients", "compose", "released")
# Every test in these folders needs the real servers.
REAL_FOLDERS = ("e2e", "integration", "stack")
# APP may name these folders. Each test in the other folders needs a further program.
APP_FOLDERS = {
    folder.removeprefix("unit/"): folder
    for folder in (
        *UNIT_FOLDERS,
        "backups",
        "boundaries",
        "e2e",
        "formats",
        "integration",
        "released",
    )
}

# Every test of this part needs a Docker engine.
DOCKER_PART = "compose"

# A test with one of these markers gets the marker `system`, too.
SYSTEM_MARKERS = ("slow", "demo")
# `make test-system` runs the tests with these markers on embedded backends.
EMBEDDED_MARKERS = "embedded or demo"


class Backends(Enum):
    REAL = "on the real servers"
    EMBEDDED = "on embedded backends"

    def can_run(self, folder: str) -> bool:
        return folder not in (EMBEDDED_FOLDERS if self is Backends.REAL else REAL_FOLDERS)


REAL, EMBEDDED = Backends.REAL, Backends.EMBEDDED
_SETTINGS = {REAL: "settings.test", EMBEDDED: "settings.test_embedded"}


@dataclass(frozen=True)
class Run:
    """One invocation of pytest."""

    backends: Backends
    folders: tuple[str, ...]
    options: tuple[str, ...]
    programs: tuple[str, ...] = ()  # the programs that its tests need beside the four servers
    part: str = ""

    @property
    def name(self) -> str:
        return f"of {self.part} {self.backends.value}" if self.part else self.backends.value

    @property
    def arguments(self) -> list[str]:
        paths = [f"tests/{folder}" for folder in self.folders]
        return ["--ds", _SETTINGS[self.backends], *self.options, *paths]


# Some long tests start servers of their own, so they need these programs even beside Docker.
_LONG_PROGRAMS = (*EXTRA_PROGRAMS, *LONG_TEST_PROGRAMS, *SERVER_PROGRAMS)


@dataclass(frozen=True)
class Part:
    """A part of `make test FULL=1`, which runs on each kind of backend that its tests support.

    It should take half an hour at most on two cores.
    """

    folders: tuple[str, ...]
    programs: tuple[str, ...] = _LONG_PROGRAMS


def _unit(*names: str) -> tuple[str, ...]:
    return tuple(f"unit/{name}" for name in names)


# The tests of `stack`, `chaos` and `clients` wait for many processes within deadlines. They are
# parts of their own, so that other tests do not take the cores from those processes.
PARTS = {
    "writing": Part(
        _unit("accounts", "tweets", "media", "link_previews", "archives", "moderation")
    ),
    "reading": Part(_unit("feed", "search", "notifications", "live", "hydration")),
    "apis": Part(_unit("mastodon_api", "web", "grpc", "http", "operations", "messaging", "common")),
    "federation": Part(_unit("federation")),
    "access": Part(_unit("access", "resilience")),
    "browser": Part(("browser",), programs=(*_LONG_PROGRAMS, *CLIENTS, *OTHER_BROWSER_PROGRAMS)),
    "formats": Part(("formats", "backups", "released")),
    "tools": Part(("boundaries", *TOOL_FOLDERS)),
    "stack": Part(("stack", "integration", "e2e")),
    "chaos": Part(("chaos",)),
    "clients": Part(("clients",), programs=(*_LONG_PROGRAMS, *CLIENTS)),
    DOCKER_PART: Part(("compose",), programs=()),
}


def plan_core(*, has_servers: bool = True) -> list[Run]:
    """Plans `make test`."""
    return [_select_from_services("core", has_servers)]


def plan_all_apps(*, has_servers: bool = True) -> list[Run]:
    """Plans `make test APP=all`."""
    return [_select_from_services("not system", has_servers)]


def _select_from_services(markers: str, has_servers: bool) -> Run:
    options = ("-m", markers, *_ignore(*TOOL_FOLDERS))
    return Run(REAL if has_servers else EMBEDDED, SERVICE_FOLDERS, options)


def plan_apps(
    names: Sequence[str], *, is_full: bool = False, has_servers: bool = True
) -> list[Run]:
    """Plans `make test APP=…`. With `is_full`, the long tests run too, and get their programs."""
    folders = tuple(APP_FOLDERS[name] for name in names)
    if is_full:
        return _plan_part("", Part(folders), has_servers)
    option = "--without-programs"
    if not has_servers:
        return [Run(EMBEDDED, folders, (option,))]
    runs = [
        Run(REAL, _runnable(REAL, folders), (option,)),
        Run(EMBEDDED, _runnable(EMBEDDED, folders), (option, "-m", EMBEDDED_MARKERS)),
    ]
    return [run for run in runs if run.folders]


def plan_system(*, has_servers: bool = True) -> list[Run]:
    """Plans `make test-system`."""
    if not has_servers:
        return [Run(EMBEDDED, (), ("-m", "system"), EXTRA_PROGRAMS)]
    real = ("-m", "system", *_ignore("browser", *EMBEDDED_FOLDERS))
    embedded = ("-m", EMBEDDED_MARKERS, *_ignore("chaos", *REAL_FOLDERS))
    return [Run(REAL, (), real, EXTRA_PROGRAMS), Run(EMBEDDED, (), embedded, EXTRA_PROGRAMS)]


def plan_parts(names: Sequence[str] = (), *, has_servers: bool = True) -> list[Run]:
    """Plans `make test FULL=1` for these parts, or for all parts if `names` is empty."""
    _refuse_unknown("PART", names, list(PARTS))
    runs = [run for name in names or PARTS for run in _plan_part(name, PARTS[name], has_servers)]
    # The servers can stop as soon as the embedded runs begin.
    return sorted(runs, key=lambda run: run.backends is EMBEDDED)


def _plan_part(name: str, part: Part, has_servers: bool) -> list[Run]:
    if not has_servers:  # the summary counts the tests that pytest then leaves out
        return [Run(EMBEDDED, part.folders, ("--full",), part.programs, name)]
    return [
        Run(backends, folders, ("--full",), part.programs, name)
        for backends in Backends
        if (folders := _runnable(backends, part.folders))
    ]


def _runnable(backends: Backends, folders: Sequence[str]) -> tuple[str, ...]:
    return tuple(filter(backends.can_run, folders))


def _ignore(*folders: str) -> list[str]:
    """Returns options that skip unused folders, which each worker would otherwise import."""
    return [f"--ignore=tests/{folder}" for folder in folders]


def check_app_names(names: Sequence[str]) -> None:
    """Raises DeployError unless APP takes each of the names."""
    for name in names:
        if name not in APP_FOLDERS and name in PARTS:
            raise DeployError(
                f"{name} is a part of the long tests; run `make test FULL=1 PART={name}`"
            )
    _refuse_unknown("APP", names, ["all", *sorted(APP_FOLDERS)])


def _refuse_unknown(variable: str, names: Sequence[str], known_names: Sequence[str]) -> None:
    for name in names:
        if name not in known_names:
            raise DeployError(f"{variable}={name} is unknown; choose from {', '.join(known_names)}")
