"""`make test` and `make test-system` together run every test that is not long."""

import os
import re
from contextlib import ExitStack
from pathlib import Path

import pytest

from deploy.runs import EMBEDDED, REAL, Run, collect_in_background, plan
from deploy.test import describe_system_tests
from tests.support.commands import ROOT, make_command, run

# Without this plugin, pytest lists a test even if neither backend can run it.
NOT_LONG = ["-p", "no:tests.support.plugins.selection", "-m", "not (long or chaos or hosts or api)"]
GUIDE_FILES = ("user_flow", "tweet_flow", "feed_flow", "search_flow", "grpc", "full_flow")

Tests = dict[str, set[str]]


def make_environment() -> dict[str, str]:
    """Lacks the variables that this run has set, as the shell of a contributor does."""
    unset = make_command()
    return {name: value for name, value in os.environ.items() if name not in unset}  # noqa: TID251


@pytest.fixture(scope="module")
def tests() -> Tests:
    selections = {
        "quick": plan(Run.QUICK)[REAL],
        "system, real": plan(Run.SYSTEM)[REAL],
        "system, embedded": plan(Run.SYSTEM)[EMBEDDED],
        "all, real": ["--ds", "settings.test", *NOT_LONG],
        "all, embedded": ["--ds", "settings.test_embedded", *NOT_LONG],
    }
    with ExitStack() as stack:
        collections = {
            name: stack.enter_context(collect_in_background(arguments, make_environment()))
            for name, arguments in selections.items()
        }
        return {name: set(collection.list_tests()) for name, collection in collections.items()}


def test_no_test_falls_between_the_runs(tests: Tests) -> None:
    in_a_run = tests["quick"] | tests["system, real"] | tests["system, embedded"]

    assert in_a_run == tests["all, real"] | tests["all, embedded"]


def test_no_test_runs_twice_on_the_real_servers(tests: Tests) -> None:
    assert tests["quick"] & tests["system, real"] == set()


def test_make_test_runs_the_guides_38_tests_and_no_others_of_their_folders(tests: Tests) -> None:
    of_folders = {test for test in tests["quick"] if not test.startswith("tests/unit/")}
    functions = {test.partition("[")[0] for test in of_folders}
    files = {re.sub(r".*/test_(\w+)\.py::.*", r"\1", test) for test in of_folders}

    assert len(functions) == 38
    assert files == set(GUIDE_FILES)


def test_make_test_says_how_many_tests_the_other_run_has() -> None:
    with (
        collect_in_background(
            ["tests/boundaries/test_runs.py", "-k", "falls or twice"], make_environment()
        ) as two,
        collect_in_background(
            ["tests/boundaries/test_runs.py", "-k", "guides"],
            make_environment() | {"PYTEST_ADDOPTS": "-v"},
        ) as one,
    ):
        assert describe_system_tests([two, one]).startswith("`make test-system` has 3 more tests")


def test_make_test_says_why_the_other_run_cannot_start() -> None:
    with collect_in_background(["tests/nowhere"], make_environment()) as collection:
        assert describe_system_tests([collection]) == (
            "`make test-system` will fail, because pytest cannot list the tests: "
            "ERROR: file or directory not found: tests/nowhere"
        )


def test_a_test_that_needs_a_program_must_have_the_marker_system(tmp_path: Path) -> None:
    (tmp_path / "test_sample.py").write_text(
        "import pytest\n"
        "from tests.support.plugins.programs import require_program\n"
        "def test_unmarked(): require_program('sh')\n"
        "@pytest.mark.system\n"
        "def test_marked(): require_program('sh')\n"
    )

    result = run("-m", "pytest", "-c", str(ROOT / "pytest.ini"), str(tmp_path))

    assert "`make test` does not get sh: mark this test `system`" in result.stdout
    assert "1 failed, 1 passed" in result.stdout
