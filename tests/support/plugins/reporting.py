"""A pytest plugin that keeps reports of failures short, and gives `make test` a run's results."""

from collections.abc import Generator
from pathlib import Path

import pytest

from deploy.results import Results
from tests.support.plugins.selection import LEFT_OUT, NEED_SERVERS

# Reports keep this many lines of each output and log of a failed test. With -v, they keep all.
LAST_LINES = 30
_MESSAGE_CHARACTERS = 160


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--results", type=Path, help="write the counts and the failures to this file")


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(
    item: pytest.Item,
) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    report = yield
    if item.config.get_verbosity() < 1:
        report.sections = [(title, _shorten(text)) for title, text in report.sections]
    return report


def _shorten(text: str) -> str:
    lines = text.splitlines()
    if len(lines) <= LAST_LINES:
        return text
    note = f"({len(lines) - LAST_LINES} earlier lines: run this test with -v to see them)"
    return "\n".join([note, *lines[-LAST_LINES:]])


def pytest_terminal_summary(
    terminalreporter: pytest.TerminalReporter, config: pytest.Config
) -> None:
    file = config.getoption("--results")
    if file is None or hasattr(config, "workerinput"):
        return
    reports = terminalreporter.stats
    failures: dict[str, str] = {}
    for report in (*reports.get("failed", []), *reports.get("error", [])):
        failures.setdefault(report.nodeid, _find_message(report))  # its teardown may fail, too
    Results(
        passed=sum(report.nodeid not in failures for report in reports.get("passed", [])),
        failures=[f"{test} - {message}" for test, message in failures.items()],
        skips=[
            report.longrepr[2].removeprefix("Skipped: ") for report in reports.get("skipped", [])
        ],
        need_servers=config.stash.get(LEFT_OUT, {}).get(NEED_SERVERS, 0),
    ).write(file)


def _find_message(report: pytest.TestReport) -> str:
    crash = getattr(report.longrepr, "reprcrash", None)
    line = crash.message.partition("\n")[0] if crash else report.longreprtext.rpartition("\n")[2]
    return line[:_MESSAGE_CHARACTERS]
