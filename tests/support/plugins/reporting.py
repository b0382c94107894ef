"""A pytest plugin that prints each failure at once, and gives `make test` a run's results."""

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


def pytest_configure(config: pytest.Config) -> None:
    if config.getoption("--results") and not hasattr(config, "workerinput"):
        config.pluginmanager.register(_FailurePrinter(config))


class _FailurePrinter:
    """Prints each failure when it happens. pytest itself would wait for the end of the run."""

    def __init__(self, config: pytest.Config) -> None:
        self._config = config

    @pytest.hookimpl(trylast=True)  # after pytest has printed the test's letter
    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if not report.failed:
            return
        writer = self._config.get_terminal_writer()
        writer.line()
        writer.sep("_", f"FAILED {report.nodeid}", red=True, bold=True)
        report.toterminal(writer)
        for title, text in report.sections:
            if report.when == "call" or report.when in title:  # the call's report has the rest
                writer.sep("-", title)
                writer.line(text.rstrip("\n"))
        writer.flush()

    def pytest_collectreport(self, report: pytest.CollectReport) -> None:
        if report.failed:
            self._config.get_terminal_writer().line(f"\n{report.nodeid}: {report.longreprtext}")

    def pytest_sessionfinish(self) -> None:
        """Keeps pytest's summary from printing the failures again."""
        self._config.option.tbstyle = "no"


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
