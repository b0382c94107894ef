"""A pytest plugin that leaves out the tests that a run can't or shouldn't run, and says so."""

from collections import Counter
from pathlib import Path
from typing import Any

import pytest
from django.conf import settings

from deploy.runs import EMBEDDED_MARKERS, ROOT, SERVICE_FOLDERS, SYSTEM_MARKERS, TOOL_FOLDERS
from tests.support.plugins.backend_choice import REAL_MARKS

_UNIT = ROOT / "tests/unit"
_SERVICES = tuple(f"{ROOT}/tests/{folder}/" for folder in SERVICE_FOLDERS)
_TOOLS = tuple(f"{ROOT}/tests/{folder}/" for folder in TOOL_FOLDERS)
# The markers by which a test matches each expression of `make test` and `make test-system`.
_MARKERS_OF = {
    "core": ("core",),
    "system": ("system", *SYSTEM_MARKERS),
    EMBEDDED_MARKERS: ("embedded", "demo"),
}

NEED_SERVERS = "the real servers (`make services`, --ds settings.test)"
# How many tests were left out, by what they need.
LEFT_OUT = pytest.StashKey[dict[str, int]]()


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Skips importing the test files that lack the markers which the run selects."""
    expression = config.getoption("markexpr")
    if expression not in _MARKERS_OF or not collection_path.match("test_*.py"):
        return None
    # Outside tests/unit, a test gets every marker but `core` from its folder.
    if expression != "core" and not collection_path.is_relative_to(_UNIT):
        return None
    if expression == "system" and str(collection_path).startswith(_TOOLS):
        return None
    source = collection_path.read_text()
    return all(f"mark.{name}" not in source for name in _MARKERS_OF[expression]) or None


def pytest_itemcollected(item: pytest.Item) -> None:
    path = str(item.path)
    is_in_service_folder = path.startswith(_SERVICES) and not path.startswith(_TOOLS)
    if not is_in_service_folder or any(map(item.get_closest_marker, SYSTEM_MARKERS)):
        item.add_marker("system")


@pytest.hookimpl(trylast=True)  # after -k and -m, so that the report counts only what they select
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    reasons = _list_reasons(config)
    selected_items, deselected_items, counts = [], [], Counter[str]()
    for item in items:
        reason = next((reasons[mark] for mark in reasons if item.get_closest_marker(mark)), None)
        if reason is None:
            selected_items.append(item)
        else:
            deselected_items.append(item)
            counts[reason] += 1
    items[:] = selected_items
    config.hook.pytest_deselected(items=deselected_items)
    config.stash[LEFT_OUT] = getattr(config, "workeroutput", {})["left_out"] = dict(counts)


def _list_reasons(config: pytest.Config) -> dict[str, str]:
    """Returns the markers of the tests to leave out, each with what its tests need."""
    reasons = {}
    if not config.getoption("--api"):
        reasons["api"] = "minutes (--ds settings.test --api)"
    if not config.getoption("--chaos-hosts"):
        reasons["hosts"] = "three hosts (make chaos HOSTS=3)"
    if not config.getoption("--full"):
        reasons |= dict.fromkeys(("chaos", "long"), "minutes (--full)")
    if settings.RABBITMQ_URL:
        embedded = "embedded backends (--ds settings.test_embedded)"
        return dict.fromkeys(("chaos", "demo"), embedded) | reasons
    return reasons | dict.fromkeys(REAL_MARKS, NEED_SERVERS)


@pytest.hookimpl(optionalhook=True)
def pytest_testnodedown(node: Any) -> None:
    """Copies the counts of deselected tests from an xdist worker.

    All workers have the same counts, but a crashed worker does not report any.
    """
    if counts := getattr(node, "workeroutput", {}).get("left_out"):
        node.config.stash[LEFT_OUT] = counts


def pytest_terminal_summary(
    terminalreporter: pytest.TerminalReporter, config: pytest.Config
) -> None:
    for reason, count in config.stash.get(LEFT_OUT, {}).items():
        terminalreporter.write_line(f"left out because they need {reason}: {count}")
