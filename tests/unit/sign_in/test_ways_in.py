"""A thief has the password, the mailbox and an earlier session, and tries every way in.

Each way must work for an account without a factor, and fail for an account with one.
"""

import ast
import re
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from django.test import Client
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts import mails, services
from accounts.models import User
from accounts.services.recovery import make_link
from tests.support.factories import PASSWORD
from tests.support.factors import PasskeyDevice, client_of, enrol
from tests.support.sessions import log_in, refresh
from tests.support.third_party import AppClient, app_of, authorize_url, register_app
from tests.unit.sign_in.steps import (
    CREDENTIALS,
    begin_login,
    is_signed_in,
)

ROOT = Path(__file__).parents[3]


class Thief:
    """Each `by_` method returns whether the thief got in."""

    def __init__(self, user: User) -> None:
        self.user, self.api = user, APIClient()
        self.session, self.browser = log_in(self.api).json(), begin_login()
        self.app, self.registration = app_of(user), register_app()
        consent = self.browser.post(authorize_url(self.registration), {"allow": ""})
        [self.app_code] = re.findall(r"code=([\w-]+)", consent["Location"])

    def by_api(self) -> bool:
        return log_in(self.api).status_code == 200

    def by_page(self) -> bool:
        browser = begin_login()
        browser.post("/login/code", {"code": "", "passkey": ""})
        PasskeyDevice().use_in(browser, "/login/code")
        PasskeyDevice().use_in(browser)
        return is_signed_in(browser)

    def by_api_while_suspended(self) -> bool:
        services.suspend(user_id=self.user.id)
        return self.api.post("/users/login/suspended", CREDENTIALS).status_code == 200

    def by_page_while_suspended(self) -> bool:
        services.suspend(user_id=self.user.id)
        return begin_login().get("/suspended").status_code == 200

    def by_reset_link(self) -> bool:
        form = {"link": make_link(self.user), "new_password": "another one"}
        self.api.post("/users/reset", form)
        Client().post("/forgot", form)
        return User.objects.get(id=self.user.id).check_password("another one")

    def by_refresh(self) -> bool:
        return refresh(self.api, self.session["refresh"]).status_code == 200

    def by_confirming_the_address(self) -> bool:
        User.objects.update(email_state="unconfirmed")
        form = {"link": mails.make_link(self.user.id, self.user.email)}
        return client_of(self.session).post("/users/me/email/confirm", form).status_code == 200

    def by_adding_a_factor(self) -> bool:
        return (
            client_of(self.session).post("/users/me/factors/authenticator/key").status_code == 200
        )

    def by_app_token(self) -> bool:
        return self.app.ask("GET", "/api/v1/accounts/verify_credentials").status_code == 200

    def by_consent(self) -> bool:
        return (
            "code="
            in self.browser.post(authorize_url(self.registration), {"allow": ""})["Location"]
        )

    def by_earlier_consent(self) -> bool:
        uri = self.registration["redirect_uris"][0]
        return self._ask_oauth(
            grant_type="authorization_code", code=self.app_code, redirect_uri=uri
        )

    def by_password_grant(self) -> bool:
        return self._ask_oauth(grant_type="password", username="alice", password=PASSWORD)

    def by_admin_form(self) -> bool:
        return self._open_admin({"username": "alice", "password": PASSWORD})

    def by_admin_button(self) -> bool:
        return self._open_admin({"continue": str(self.user.id)})

    def _ask_oauth(self, **form: str) -> bool:
        form |= {name: self.registration[name] for name in ("client_id", "client_secret")}
        body = AppClient().ask("POST", "/oauth/token", **form).json()
        assert body.get("error") in (None, "invalid_grant")
        return "access_token" in body

    def _open_admin(self, form: dict[str, str]) -> bool:
        User.objects.update(is_staff=True)
        self.browser.post("/admin/login/", form)
        return self.browser.get("/admin/").status_code == 200


# The functions that hand out access, their callers, and the attempt that tries each caller.
# None marks a caller that only creates accounts, or whose own callers are listed.
WAYS_IN: dict[str, dict[str, Callable[[Thief], bool] | None]] = {
    "issue": {
        "sessions.start_session": None,
        "sessions.refresh_session": Thief.by_refresh,
        "apps.open_app_session": Thief.by_app_token,
    },
    "start_session": {
        "logging_in.log_in": Thief.by_api,
        "logging_in._admit": None,
        "recovery.reset_password": Thief.by_reset_link,
        "emails.confirm_email": Thief.by_confirming_the_address,
        "factors._activate": Thief.by_adding_a_factor,
        "registration.register": None,
    },
    "_admit": {
        "logging_in.finish_login": Thief.by_page,
        "logging_in.log_in_by_passkey": Thief.by_page,
    },
    "issue_token": {
        "logging_in.log_in_suspended": Thief.by_api_while_suspended,
        "logging_in._admit": Thief.by_page_while_suspended,
        "oauth_server.generate_token": Thief.by_earlier_consent,
        "oauth_server._generate_token": Thief.by_password_grant,
        "apps.register_by_app": None,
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
