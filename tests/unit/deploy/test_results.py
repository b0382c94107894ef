"""The summary with which `make test` ends."""

from pathlib import Path

import pytest

from deploy import test as make_test
from deploy.local.errors import DeployError
from deploy.results import Results, has_passed, summarise
from deploy.runs import EMBEDDED, Run
from tests.support.commands import run
from tests.support.plugins.reporting import LAST_LINES

EXAMPLES = """
import pytest

def test_passes(): pass

def test_is_skipped(): pytest.skip("haproxy is missing")

@pytest.mark.real
def test_needs_servers(): pass

def test_fails():
    print(*range(4000), sep="\\n")
    assert 1 == 2

@pytest.fixture
def broken():
    yield
    raise OSError("no space left")

def test_fails_at_its_end(broken): pass
"""


@pytest.mark.slow
def test_the_workers_results_become_one_summary(tmp_path: Path) -> None:
    examples, file = tmp_path / "test_examples.py", tmp_path / "results.json"
    examples.write_text(EXAMPLES)
    (tmp_path / "conftest.py").write_text("from tests.conftest import *")

    answer = run(
        *("-m", "pytest", "-c", "pytest.ini", "--rootdir", str(tmp_path)),
        *("-n", "1", f"--results={file}", str(examples)),
    )

    runs = {"here": Results.read(file, status=answer.returncode)}
    assert summarise(runs, without_servers="install Docker") == [
        "1 skipped: haproxy is missing",
        "FAILED here: test_examples.py::test_fails - assert 1 == 2",
        "FAILED here: test_examples.py::test_fails_at_its_end - OSError: no space left",
        "1 tests did not run, because they need PostgreSQL, Redis, RabbitMQ and Elasticsearch. "
        "The others ran on embedded backends only.",
        "Reason: install Docker",
        "1 passed, 2 failed, 2 skipped",
    ]
    assert f"({4000 - LAST_LINES} earlier lines: run this test with -v" in answer.stdout
    assert len(answer.stdout.splitlines()) < 200


@pytest.mark.slow
def test_a_failure_is_printed_once_and_before_the_next_test_runs(tmp_path: Path) -> None:
    examples = tmp_path / "test_examples.py"
    examples.write_text(
        "def test_fails(): assert 6 * 7 == 41\n"
        "def test_is_later(): print('the later test runs', flush=True)\n"
    )
    (tmp_path / "conftest.py").write_text("from tests.conftest import *")

    output = run(
        *("-m", "pytest", "-c", "pytest.ini", "--rootdir", str(tmp_path), "-s", "-rN"),
        *(f"--results={tmp_path / 'results.json'}", str(examples)),
    ).stdout

    before, after = output.split("the later test runs")
    assert "FAILED test_examples.py::test_fails" in before
    assert "assert (6 * 7) == 41" in before
    assert "== 41" not in after


@pytest.mark.parametrize(
    ("passed", "failures", "expected"), [(1, [], True), (1, ["a test"], False), (0, [], False)]
)
def test_a_run_passes_only_if_a_test_passed_and_none_failed(
    tmp_path: Path, passed: int, failures: list[str], expected: bool
) -> None:
    empty = Results.read(tmp_path / "missing.json", status=pytest.ExitCode.NO_TESTS_COLLECTED)

    assert has_passed({"first": Results(passed, failures), "second": empty}) is expected


def test_the_summary_adds_up_all_runs() -> None:
    runs = {"first": Results(passed=2, skips=["why"]), "second": Results(passed=3, skips=["why"])}

    assert summarise(runs) == ["2 skipped: why", "5 passed, 0 failed, 2 skipped"]


def test_notes_stand_before_the_closing_line() -> None:
    runs = {"first": Results(passed=2)}

    assert summarise(runs, notes=["a note"]) == ["a note", "2 passed, 0 failed, 0 skipped"]


def test_a_run_that_crashed_is_a_failure(tmp_path: Path) -> None:
    runs = {"first": Results.read(tmp_path / "missing.json", status=-9)}

    assert summarise(runs) == [
        "FAILED first: pytest ended with exit status -9: see above",
        "0 passed, 1 failed, 0 skipped",
    ]


@pytest.mark.slow
def test_a_server_that_does_not_stop_is_a_failure_after_the_last_run() -> None:
    def stop_servers() -> None:
        raise DeployError("redis does not stop")

    plan = [Run(EMBEDDED, (), ("--version",))]
    runs = make_test.test(plan, has_coverage=False, stop_servers=stop_servers)

    assert runs[EMBEDDED.value].failures == []
    assert summarise(runs) == [
        "FAILED to stop the servers: redis does not stop",
        "0 passed, 1 failed, 0 skipped",
    ]
