"""A fresh log-in at the provider stands in for the password of an account that has none."""

import re
import time
from collections.abc import Callable
from typing import Any

import pytest
from django.test import Client
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts.models import (
    Identity,
    User,
)
from archives.models import Job
from tests.support.features.factors import client_of, code_of, next_code_of
from tests.support.features.sessions import log_in
from tests.support.servers.small_provider import SmallProvider
from tests.unit.accounts.auth.factors.steps import age_logins
from tests.unit.accounts.auth.single_sign_on.steps import (
    arrive,
    is_signed_in,
    join,
    link,
)

EFFECTS: dict[str, Callable[[], bool]] = {
    "/settings/delete": lambda: not (User.objects.exists() or Identity.objects.exists()),
    "/settings/data": lambda: Job.objects.exists(),
    "/settings/email": lambda: User.objects.get().new_email == "new@example.com",
}


def is_confirmed(browser: Client) -> bool:
    return browser.get("/settings/security/app").status_code == 200


def add_app(provider: SmallProvider, browser: Client) -> str:
    """Adds an authenticator app, and returns an unused code."""
    provider.visit(browser, "confirm=1", groups=["teachers"])
    [key] = re.findall(r"secret=(\w+)", browser.get("/settings/security/app").text)
    browser.post("/settings/security/app", {"code": code_of(key)})
    return next_code_of(key)


def test_a_bots_token_needs_a_fresh_login(provider: SmallProvider, dora: Client) -> None:
    path, form = "/settings/apps/token", {"name": "Bot", "scopes": "read", "key": "1"}
    assert "Confirm with" in dora.get(path).text
    assert dora.post(path, form).status_code == 422

    provider.visit(dora, "confirm=1")

    assert 'name="password"' not in dora.get(path).text
    assert 'id="token"' in dora.post(path, form).text


@pytest.mark.parametrize("path", EFFECTS)
@pytest.mark.usefixtures("each_provider")
def test_an_irreversible_action_needs_a_fresh_login(
    provider: SmallProvider, dora: Client, path: str
) -> None:
    form = {"email": "new@example.com"}
    provider.visit(dora)
    assert dora.post(path, form).status_code == 422
    assert not EFFECTS[path]()
    assert provider.visit(dora, f"confirm=1&next={path}")["Location"] == path
    assert dora.post(path, form).status_code == 302
    assert EFFECTS[path]()


@pytest.mark.parametrize(
    ("method", "path", "body"),
    [
        ("delete", "/users/me", {}),
        ("post", "/users/me/export", {}),
        ("post", "/users/me/email", {"email": "new@example.com"}),
        ("post", "/users/me/confirm", {"code": "123456"}),
    ],
)
def test_the_api_names_the_missing_proof(
    provider: SmallProvider, alice: User, method: str, path: str, body: dict[str, str]
) -> None:
    send = getattr(client_of(log_in(APIClient()).json()), method)
    response = send(path, body)
    assert (response.status_code, "password: is required" in response.text) == (400, True)
    User.objects.update(password="!")
    age_logins(minutes=11)
    response = send(path, body)
    assert (response.status_code, "session: is not confirmed" in response.text) == (403, True)


@pytest.mark.usefixtures("each_provider")
def test_a_confirmation_holds_for_one_session_and_ten_minutes(
    provider: SmallProvider, dora: Client
) -> None:
    assert "max_age=60&prompt=login" in dora.get("/login/sso?confirm=1")["Location"]
    provider.visit(dora, "confirm=1")
    assert provider.has_asked
    assert is_confirmed(dora)
    assert not is_confirmed(arrive(provider))
    age_logins(minutes=11)
    assert not is_confirmed(dora)


@pytest.mark.parametrize(
    "claims", [{"sub": "unknown"}, {"sub": "alice-1"}, {"auth_time": 1}, {"auth_time": "now"}]
)
@pytest.mark.usefixtures("each_provider")
def test_another_person_or_an_old_login_confirms_nothing(
    provider: SmallProvider, dora: Client, alice: User, claims: dict[str, Any]
) -> None:
    link(provider, sub="alice-1")
    provider.visit(dora, "confirm=1", **claims)
    assert not is_confirmed(dora)
    assert is_signed_in(dora)


@pytest.mark.parametrize(("age", "confirms"), [(100, True), (130, False)])
def test_a_login_may_be_a_minute_old_by_a_clock_that_is_a_minute_off(
    provider: SmallProvider, dora: Client, age: int, confirms: bool
) -> None:
    provider.visit(dora, "confirm=1", auth_time=int(time.time()) - age)
    assert is_confirmed(dora) is confirms


def test_a_provider_that_lists_auth_time_must_send_it(provider: SmallProvider) -> None:
    provider.discovery["claims_supported"] = ["auth_time"]
    browser = join(provider)
    provider.visit(browser, "confirm=1")
    assert not is_confirmed(browser)


@pytest.mark.usefixtures("each_provider")
def test_an_account_with_a_factor_needs_both_steps(provider: SmallProvider, dora: Client) -> None:
    code = add_app(provider, dora)
    age_logins(minutes=11)
    assert dora.post("/login/confirm", {"code": code}).status_code == 422
    provider.visit(dora, "confirm=1")
    assert not is_confirmed(dora)
    dora.post("/login/confirm", {"code": code})
    assert is_confirmed(dora)


@pytest.mark.usefixtures("each_provider")
def test_a_moderator_adds_the_first_factor_without_the_operator(
    provider: SmallProvider, settings: Settings
) -> None:
    settings.ADMIN_TWO_FACTOR, settings.OIDC_MODERATORS = True, ["groups=teachers"]
    browser = join(provider, groups=["teachers"])
    button = {"continue": User.objects.get().id}
    browser.post("/admin/login/", button)
    assert browser.get("/admin/").status_code == 302
    add_app(provider, browser)
    browser.post("/admin/login/", button)
    assert browser.get("/admin/").status_code == 200
