"""Whatever an app sends, it gets a response in Mastodon's form, and never a server error."""

import inspect
import re
import sys
from typing import Any

import pytest

from tests.support.rollback import rolled_back
from tests.unit.mastodon_api.scenario import ENDPOINTS, Scenario

ODD_VALUES: list[Any] = [
    *("", " ", "0", "-1", "1", "9" * 19, "9" * 5000, "²", "@", "#", "a\0b", "%", "(", "x" * 3000),
    *(True, 1.5, [], [""], ["0", "9" * 19], [["a"]], [{}], {"a": 1}, "0001-01-01T00:00:00+23:59"),
]
ODD_IN_PATH = ["0", "9" * 19, "%00", "%20", "ungrouped-0", "follow-0", "favourite-", "x" * 300]
OF_PAGING = ["limit", "max_id", "min_id", "since_id"]


def list_names(row: str) -> list[str]:
    """Of the parameters that the endpoint's module reads."""
    function = ENDPOINTS[row].function
    source = inspect.getsource(sys.modules[getattr(function, "func", function).__module__])
    names = re.findall(r'(?:params|part|poll)\.\w+\(\s*"(\w+)"', source)
    return sorted({*names, *(OF_PAGING if row.startswith("GET") else ())})


def find_server_errors(scenario: Scenario, row: str, tries: list[dict[str, Any]]) -> list[Any]:
    failed = []
    for changes in tries:
        with rolled_back():
            if scenario.send_request(scenario.app, row, **changes).status_code >= 500:
                failed.append((row, changes))
    return failed


def test_odd_values_in_paths(db: None) -> None:
    scenario, statuses = Scenario(), {}

    for row in (row for row in ENDPOINTS if "<" in row):
        method, route = row.split()
        for value in ODD_IN_PATH[: 2 if "<id>" in row else None]:
            path = scenario.build_path(route, lambda _, value=value: value)
            response = scenario.app.ask(method, path, **scenario.params_of(row))
            statuses[method, path] = response.status_code

    assert [request for request, status in statuses.items() if status >= 500] == []


@pytest.mark.long
@pytest.mark.parametrize("row", ENDPOINTS)
def test_odd_values_in_each_parameter(row: str, db: None) -> None:
    scenario = Scenario()
    names = {*list_names(row), *scenario.params_of(row)}

    tries = [{name: value} for name in sorted(names) for value in ODD_VALUES]

    assert find_server_errors(scenario, row, tries) == []
