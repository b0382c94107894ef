"""Every route of the gateway responds as `permission_table` says."""

import ast
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest

import mastodon_api
from accounts import services
from common.http.revocation import revocations
from common.tokens.scopes import SUBJECTS, covers
from operations.declaring import Operation
from tests.support.rollback import rolled_back
from tests.support.visitors.third_party import AppClient, app_of
from tests.unit.mastodon_api.permission_table import TABLE
from tests.unit.mastodon_api.scenario import ENDPOINTS, Scenario

FINE_SCOPES = [f"{kind}:{subject}" for kind in ("read", "write") for subject in SUBJECTS]


def read_table() -> tuple[dict[str, str], dict[str, dict[str, int]]]:
    """By route: its scope, and its status for each role."""
    roles, *lines = (line for line in TABLE.splitlines() if line[:1] not in ("", "#"))
    scopes, statuses, cells = {}, {}, ""
    for line in lines:
        if line.startswith(" "):
            method, path, scope = line.split()
            scopes[row := f"{method} {path}"] = scope
            statuses[row] = dict(zip(roles.split(), map(int, cells.split()), strict=True))
        else:
            cells = line
    return scopes, statuses


SCOPES, STATUSES = read_table()


@pytest.fixture
def scenario(db: None) -> Scenario:
    return Scenario()


@pytest.mark.core
def test_every_route_has_a_row_and_every_row_exists() -> None:
    assert set(SCOPES) == set(ENDPOINTS)


@pytest.mark.core
def test_each_role_gets_the_status_of_the_table(scenario: Scenario) -> None:
    users = {"app": None, "owner": scenario.owner, "other": scenario.other}
    scopes = {row: "push" if scope in ("-", "any") else scope for row, scope in SCOPES.items()}
    apps = {
        scope: {"guest": AppClient()} | {role: app_of(user, scope) for role, user in users.items()}
        for scope in set(scopes.values())
    }

    def ask(app: AppClient, row: str) -> int:
        with rolled_back():
            return scenario.send_request(app, row).status_code

    found = {
        row: {role: ask(app, row) for role, app in apps[scope].items()}
        for row, scope in scopes.items()
    }

    assert {row: cells for row, cells in found.items() if cells != STATUSES[row]} == {}


@pytest.mark.core
def test_all_other_scopes_together_are_too_few(scenario: Scenario) -> None:
    @cache
    def app_without(scope: str) -> AppClient:
        others = [one for one in (*FINE_SCOPES, "follow", "push") if not covers([one], scope)]
        return app_of(scenario.owner, " ".join(others))

    found = {
        row: scenario.send_request(app_without(scope), row).status_code
        for row, scope in SCOPES.items()
        if scope not in ("-", "any")
    }

    assert found == dict.fromkeys(found, 403)


@pytest.mark.core
def test_a_revoked_token_is_refused(
    scenario: Scenario, django_capture_on_commit_callbacks: Any
) -> None:
    with django_capture_on_commit_callbacks(execute=True):
        services.revoke_app_token(scenario.app.token)
    revocations.reset()

    found = {row: scenario.send_request(scenario.app, row).status_code for row in SCOPES}

    assert found == {row: 200 if scope == "-" else 401 for row, scope in SCOPES.items()}


def test_the_only_operations_without_a_scope_that_it_calls_are_those_of_oauth() -> None:
    """So no app can change a password, read an e-mail address, or delete or export an account."""
    called = set()
    for file in Path(mastodon_api.__file__).parent.rglob("*.py"):
        nodes = list(ast.walk(ast.parse(file.read_text())))
        modules = {
            name.asname or name.name: import_module(f"{node.module}.operations")
            for node in nodes
            if isinstance(node, ast.ImportFrom)
            for name in node.names
            if name.name == "operations"
        }
        called |= {
            getattr(modules[node.value.id], node.attr, None)
            for node in nodes
            if isinstance(node, ast.Attribute) and getattr(node.value, "id", "") in modules
        }
    operations = [one for one in called if isinstance(one, Operation)]

    assert len(operations) > 80
    assert {one.name for one in operations if "scope" not in one.options} == {
        *("register_app", "issue_app_token", "revoke_app_token", "open_app_session"),
        "register_by_app",
    }
