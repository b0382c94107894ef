"""Every route and method answers as `permission_table` and `admin_table` say."""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from itertools import product
from typing import Any

import pytest
from django.urls import URLPattern, URLResolver, get_resolver
from pytest_django import Settings

from accounts import services
from common.http.revocation import revocations
from tests.support.rollback import rolled_back
from tests.unit.access import admin_table, permission_table
from tests.unit.access.permission_table import ROLES
from tests.unit.access.scenario import Scenario

METHODS = ("GET", "POST", "PUT", "PATCH", "DELETE")


@dataclass(frozen=True)
class Row:
    method: str
    route: str
    expected: dict[str, int]  # by role

    def __str__(self) -> str:
        return f"{self.method} {self.route}"


def rows(table: str) -> list[Row]:
    head, *lines = (line.split() for line in table.splitlines() if line)
    assert tuple(head) == ROLES
    return [
        Row(method, route, dict(zip(ROLES, map(int, statuses), strict=True)))
        for method, route, *statuses in lines
    ]


API = rows(permission_table.API)
ADMIN = rows(admin_table.ADMIN)


# Every route has its rows


def routes() -> dict[str, Any]:
    """The view at each route of the API and the admin. The gateways have tables of their own."""
    return {
        f"/{to_readable(address)}": pattern.callback
        for address, pattern in walk_routes(get_resolver(), "")
        if not pattern.callback.__module__.startswith(("web.", "mastodon_api."))
    }


def to_readable(address: str) -> str:
    """Removes converters and regular expressions: /tweet/<tweet_id>."""
    return re.sub(r"<\w+:(\w+)>|\^?\(\?P<(\w+)>.*?\)(/?)\$", r"<\1\2>\3", address)


def walk_routes(resolver: URLResolver, before: str) -> Iterator[tuple[str, URLPattern]]:
    for pattern in resolver.url_patterns:
        address = before + str(pattern.pattern)
        if isinstance(pattern, URLResolver):
            yield from walk_routes(pattern, address)
        else:
            yield address, pattern


def methods(route: str, view: Any) -> set[str]:
    if route.startswith("/admin/"):
        return {"GET", "POST"}
    view_class = getattr(view, "view_class", None)
    return {"GET"} if view_class is None else {m for m in METHODS if hasattr(view_class, m.lower())}


@pytest.mark.core
def test_every_route_and_method_has_a_row_and_every_row_exists() -> None:
    answered = {
        f"{method} {route}" for route, view in routes().items() for method in methods(route, view)
    }
    assert answered == {str(row) for row in API + ADMIN}


# The scenario of the tables


@pytest.fixture
def scenario(db: None, empty_redis: None) -> Scenario:
    return Scenario()


# HTTP


def answers(table: list[Row], ask: Callable[[str, str, str], Any]) -> list[Row]:
    """The table as the system answers it. No cell sees what another one wrote."""

    def status(row: Row, role: str) -> int:
        with rolled_back():
            revoke()
            return ask(row.method, row.route, role).status_code

    return [replace(row, expected={role: status(row, role) for role in ROLES}) for row in table]


def revoke() -> None:
    """Ends the sessions of suspended users: hooks on commit don't run in a test's transaction."""
    services.restore_revocations()
    revocations.reset()


@pytest.mark.core
def test_the_api_answers_as_the_table_says(scenario: Scenario, settings: Settings) -> None:
    settings.ADMIN_TWO_FACTOR = True
    assert answers(API, scenario.ask) == API


def test_the_admin_answers_as_the_table_says(scenario: Scenario) -> None:
    assert answers(ADMIN, scenario.ask_admin) == ADMIN


def test_nobody_reaches_objects_of_a_suspended_user(scenario: Scenario) -> None:
    services.suspend(user_id=scenario.owner.id)
    table = rows(permission_table.OF_THE_SUSPENDED)
    assert answers(table, scenario.ask) == table


@pytest.mark.slow
def test_a_route_refuses_every_other_method_and_names_its_own(scenario: Scenario) -> None:
    revoke()
    for route, role in product({row.route for row in API}, ROLES):
        known = {row.method for row in API if row.route == route}
        allowed = known | ({"HEAD"} if "GET" in known else set())
        statuses = (401, 405) if role in ("nobody", "suspended") else (405,)
        for method in {*METHODS, "OPTIONS", "TRACE", "BREW"} - known:
            refused = scenario.ask(method, route, role)
            assert refused.status_code in statuses, (method, route, role)
            assert set(refused["Allow"].split(", ")) == allowed, route
