"""A thief has the password, the mailbox and an earlier session, and tries every way in.

Each way must work for an account without a factor, and fail for an account with one.
"""

import ast
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from pytest_django import Settings

from accounts.models import User
from tests.support.features.factors import enrol
from tests.unit.accounts.auth.factors.thief import Thief

ROOT = Path(__file__).parents[5]


# The functions that hand out access, their callers, and the attempt that tries each caller.
# None marks a caller that only creates accounts, or whose own callers are listed.
WAYS_IN: dict[str, dict[str, Callable[[Thief], bool] | None]] = {
    "issue": {
        "sessions.start_session": None,
        "sessions.refresh_session": Thief.by_refresh,
        "renaming.change_username": Thief.by_renaming,
        "apps.open_app_session": Thief.by_app_token,
    },
    "start_session": {
        "logging_in.log_in": Thief.by_api,
        "logging_in.admit_user": None,
        "password_reset.reset_password": Thief.by_reset_link,
        "emails.confirm_email": Thief.by_confirming_the_address,
        "factors._activate": Thief.by_adding_a_factor,
        "registration.register": None,
        "new_identities.register_identity": None,
    },
    "admit_user": {
        "logging_in.finish_login": Thief.by_page,
        "logging_in.log_in_by_passkey": Thief.by_page,
        "single_sign_on.finish_sso": Thief.by_provider,
        "new_identities.link_by_password": Thief.by_linking,
        "new_identities.link_by_mail": Thief.by_linking_with_the_mailbox,
    },
    "issue_token": {
        "logging_in.log_in_suspended": Thief.by_api_while_suspended,
        "logging_in.admit_user": Thief.by_page_while_suspended,
        "oauth_server.generate_token": Thief.by_earlier_consent,
        "oauth_server._generate_token": Thief.by_password_grant,
        "apps.register_by_app": None,
    },
    "_insert_grant": {
        "apps.create_grant": None,
        "apps.make_bot_token": Thief.by_making_a_token,
        "apps.write": None,  # the transaction of each
    },
    "create_grant": {"oauth_server.issue_token": None},
    "create_authorization_response": {"oauth_server.decide": Thief.by_consent},
    "login": {
        "admin_site.login": Thief.by_admin_form,
        "admin_login.continue_from_pages": Thief.by_admin_button,
    },
}
ATTEMPTS = list(
    dict.fromkeys(
        attempt for callers in WAYS_IN.values() for attempt in callers.values() if attempt
    )
)


@pytest.mark.parametrize("has_factor", [False, True])
@pytest.mark.parametrize("attempt", ATTEMPTS)
def test_the_factor_closes_each_way_in(
    alice: User, settings: Settings, attempt: Callable[[Thief], bool], has_factor: bool
) -> None:
    settings.OAUTH_PASSWORD_GRANT = True
    thief = Thief(alice)
    if has_factor:
        enrol(alice)
    assert attempt(thief) is not has_factor


def test_every_way_in_is_listed() -> None:
    # The import contracts keep all other packages of the site from calling these functions.
    paths = [
        path
        for name in ("accounts", "twitter_project", "upkeep")
        for path in (ROOT / name).rglob("*.py")
    ]
    callers: dict[str, set[str]] = {name: set() for name in WAYS_IN}
    for path in paths:
        for caller, name in find_calls(path):
            if name in callers:
                callers[name].add(f"{path.stem}.{caller}")
    assert callers == {name: set(listed) for name, listed in WAYS_IN.items()}


def find_calls(path: Path) -> Iterator[tuple[str, str]]:
    """Yields the names of the caller and the called function, for each call in the file."""
    for function in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(function, ast.FunctionDef | ast.AsyncFunctionDef):
            for node in ast.walk(function):
                if isinstance(node, ast.Call):
                    yield function.name, getattr(node.func, "attr", getattr(node.func, "id", ""))
