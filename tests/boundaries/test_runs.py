"""`make test` keeps its budget, and every test belongs to a command and to a part."""

import json
import os
import re
import shlex
import subprocess
import sys
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import yaml
from django.conf import settings

from deploy import test as make_test
from deploy.local.errors import DeployError
from deploy.runs import EMBEDDED, MAX_CORE_TESTS, PARTS, REAL, Backends, Run
from tests.support.commands import ROOT, make_command, run
from tests.support.plugins import distribution

# Without this plugin, pytest lists a test even if neither backend can run it.
NOT_LONG = ["-p", "no:tests.support.plugins.selection", "-m", "not (long or chaos or hosts or api)"]
GUIDE_FILES = ("user_flow", "tweet_flow", "feed_flow", "search_flow", "grpc", "full_flow")
TEST_FILES = [str(file.relative_to(ROOT / "tests")) for file in ROOT.glob("tests/**/test_*.py")]

Tests = dict[str, set[str]]


def list_tests(arguments: Sequence[str]) -> set[str]:
    """Returns the ids of the tests that pytest selects in the shell of a contributor."""
    unset = make_command()
    environment = {name: value for name, value in os.environ.items() if name not in unset}  # noqa: TID251
    command = [sys.executable, "-m", "pytest", "--collect-only", "-q", *arguments]
    result = subprocess.run(
        command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False
    )
    assert result.returncode == 0, result.stdout + result.stderr
    return set(re.findall(r"(?m)^tests/\S+::.+", result.stdout))


def plan(words: str, *, has_servers: bool = True) -> list[Run]:
    return make_test.plan(make_test.parse_arguments(shlex.split(words)), has_servers=has_servers)


@pytest.fixture(scope="module")
def tests() -> Tests:
    [core], [apps], [real, embedded] = plan(""), plan("--app all"), plan("--system")
    selections = {
        "core": core.arguments,
        "apps": apps.arguments,
        "system, real": real.arguments,
        "system, embedded": embedded.arguments,
        "all, real": ["--ds", "settings.test", *NOT_LONG],
        "all, embedded": ["--ds", "settings.test_embedded", *NOT_LONG],
    }
    with ThreadPoolExecutor() as pool:
        return dict(zip(selections, pool.map(list_tests, selections.values()), strict=True))


def test_make_test_keeps_its_budget(tests: Tests) -> None:
    assert len(tests["core"]) <= MAX_CORE_TESTS == 500, "take `core` from a less central test"


@pytest.mark.parametrize("service", [*settings.ALL_SERVICES, "mastodon_api"])
def test_each_service_has_core_tests(tests: Tests, service: str) -> None:
    assert any(test.startswith(f"tests/unit/{service}/") for test in tests["core"])


def test_make_test_runs_the_guides_38_tests_and_no_others_of_their_folders(tests: Tests) -> None:
    of_folders = {test for test in tests["core"] if not test.startswith("tests/unit/")}
    functions = {test.partition("[")[0] for test in of_folders}
    files = {re.sub(r".*/test_(\w+)\.py::.*", r"\1", test) for test in of_folders}

    assert len(functions) == 38
    assert files == set(GUIDE_FILES)


def test_each_file_with_the_marker_core_has_a_test_in_make_test(tests: Tests) -> None:
    """`make test` imports exactly these files. A marker on a long test would have no effect."""
    marked_files = {
        f"tests/{file}"
        for file in TEST_FILES
        if re.search(r"mark\.core\b", (ROOT / "tests" / file).read_text())
    }

    assert marked_files == {test.partition("::")[0] for test in tests["core"]}


def test_a_core_test_needs_no_further_program(tests: Tests) -> None:
    assert tests["core"] <= tests["apps"]


def test_no_test_falls_between_the_runs(tests: Tests) -> None:
    in_a_run = tests["apps"] | tests["system, real"] | tests["system, embedded"]

    assert in_a_run == tests["all, real"] | tests["all, embedded"]


def test_make_test_system_repeats_no_test_on_the_real_servers(tests: Tests) -> None:
    assert tests["apps"] & tests["system, real"] == set()


def test_app_runs_the_slow_tests_of_its_folder_too(tests: Tests) -> None:
    in_folder = {test for test in tests["all, real"] if test.startswith("tests/unit/media/")}
    real, _ = plan("--app media")

    assert list_tests(real.arguments) == in_folder
    assert in_folder & tests["system, real"]


@pytest.mark.parametrize("backends", Backends)
def test_each_test_file_is_in_exactly_one_part_for_each_backend(backends: Backends) -> None:
    """A part runs whole folders with `--full`, so this covers each long test."""
    folders = [
        folder for part in plan("--full") if part.backends is backends for folder in part.folders
    ]
    counts = {
        file: sum(file.startswith(f"{folder}/") for folder in folders)
        for file in TEST_FILES
        if backends.can_run(file.partition("/")[0])
    }

    assert {file: count for file, count in counts.items() if count != 1} == {}


@pytest.mark.parametrize("path", [*distribution.SLOWEST, *distribution.DIVIDED_FILES])
def test_the_order_of_slow_tests_names_files_that_exist(path: str) -> None:
    assert (ROOT / "tests" / path).exists()


def test_the_parts_together_are_the_full_run() -> None:
    of_parts = [part_run for name in PARTS for part_run in plan(f"--full --part {name}")]

    assert sorted(of_parts, key=str) == sorted(plan("--full"), key=str)
    assert {part_run.options for part_run in of_parts} == {("--full",)}


def test_the_nightly_workflow_has_a_job_for_each_part() -> None:
    workflow = yaml.safe_load((ROOT / ".github/workflows/nightly.yml").read_text())

    assert workflow["jobs"]["part"]["strategy"]["matrix"]["part"] == list(PARTS)


def test_the_nightly_workflow_has_the_node_of_the_clients() -> None:
    workflow = yaml.safe_load((ROOT / ".github/workflows/nightly.yml").read_text())
    options = [step.get("with", {}) for step in workflow["jobs"]["part"]["steps"]]
    [version] = [option["node-version"] for option in options if "node-version" in option]

    for file in ROOT.glob("deploy/services/clients/*/package.json"):
        assert json.loads(file.read_text())["engines"]["node"] == f">={version}"


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        (
            "--app tweets,feed",
            [(REAL, "unit/tweets unit/feed"), (EMBEDDED, "unit/tweets unit/feed")],
        ),
        ("--app released", [(EMBEDDED, "released")]),
        ("--app e2e --full", [(REAL, "e2e")]),
        ("--part 'chaos stack'", [(REAL, "stack integration e2e"), (EMBEDDED, "chaos")]),
    ],
)
def test_names_choose_folders_and_backends(words: str, expected: list[object]) -> None:
    assert [(planned.backends, " ".join(planned.folders)) for planned in plan(words)] == expected


def test_without_docker_the_part_compose_says_so_and_is_skipped(tmp_path: Path) -> None:
    environment = {"PATH": str(tmp_path)}

    result = run("-m", "deploy.test", "--full", "--part", "compose", environment=environment)

    assert result.stdout.startswith("make test: skipped: no Docker engine answers")
    assert result.returncode == 0


def test_full_runs_everything_even_with_app_all() -> None:
    assert plan("--full --app all") == plan("--full")


def test_without_servers_each_folder_runs_once_on_embedded_backends() -> None:
    planned_runs = plan("--full", has_servers=False)
    folders = [folder for planned in planned_runs for folder in planned.folders]

    assert {planned.backends for planned in planned_runs} == {EMBEDDED}
    assert sorted(folders) == sorted(folder for part in PARTS.values() for folder in part.folders)


@pytest.mark.parametrize(
    ("words", "message"),
    [
        (
            "--app tweet",
            r"APP=tweet is unknown; choose from all, access, accounts, .*, tweets, web",
        ),
        ("--app all,nope", "APP=nope is unknown"),
        ("--app browser", "run `make test FULL=1 PART=browser`"),
        ("--full --part all", r"PART=all is unknown; choose from writing, .*, compose"),
        ("--app feed --part browser", "give either APP or PART"),
    ],
)
def test_a_wrong_name_gets_the_list_of_names(words: str, message: str) -> None:
    with pytest.raises(DeployError, match=message):
        plan(words)


@pytest.mark.parametrize(
    ("options", "outcome"),
    [([], "1 failed, 1 passed"), (["--without-programs"], "1 failed, 1 skipped")],
)
def test_a_test_that_needs_a_program_must_have_the_marker_system(
    tmp_path: Path, options: list[str], outcome: str
) -> None:
    (tmp_path / "test_sample.py").write_text(
        "import pytest\n"
        "from tests.support.plugins.programs import require_program\n"
        "def test_unmarked(): require_program('sh')\n"
        "@pytest.mark.system\n"
        "def test_marked(): require_program('sh')\n"
    )

    result = run("-m", "pytest", "-c", str(ROOT / "pytest.ini"), *options, str(tmp_path))

    assert "`make test` does not get sh: mark this test `system`" in result.stdout
    assert outcome in result.stdout
