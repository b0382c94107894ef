"""After a log-out, the provider asks the browser's next user who they are."""

from collections.abc import Callable
from typing import Any

import pytest
from django.test import Client

from accounts.models import User
from tests.support.servers.small_provider import SmallProvider
from tests.support.visitors.third_party import authorize_url, register_app
from tests.unit.accounts.auth.factors.steps import begin_login
from tests.unit.accounts.auth.single_sign_on.steps import arrive, is_signed_in


def leave_the_admin(browser: Client) -> None:
    User.objects.update(is_staff=True)
    browser.post("/admin/login/", {"continue": User.objects.get().id})
    browser.post("/admin/logout/")


LOG_OUTS: dict[str, Callable[[Client], Any]] = {
    "this device": lambda browser: browser.post("/logout"),
    "all devices": lambda browser: browser.post("/settings/sessions"),
    "for an app": lambda browser: browser.post(authorize_url(register_app()), {"switch": ""}),
    "admin": leave_the_admin,
}


@pytest.mark.parametrize("way", LOG_OUTS)
@pytest.mark.usefixtures("each_provider")
def test_only_the_next_login_of_that_browser_asks(
    provider: SmallProvider, dora: Client, way: str
) -> None:
    LOG_OUTS[way](dora)
    dora.get("/login/sso")  # somebody sees the provider's question, and goes back
    page = dora.get("/login")
    arrive(provider)
    assert not provider.has_asked
    provider.visit(dora)
    assert provider.has_asked
    assert "Log out of School" in page.text
    assert is_signed_in(dora)
    provider.visit(dora)
    assert not provider.has_asked


def test_deleting_the_account_is_a_logout(provider: SmallProvider, dora: Client) -> None:
    provider.visit(dora, "confirm=1")
    dora.post("/settings/delete")
    provider.visit(dora)
    assert provider.has_asked


@pytest.mark.parametrize("way", LOG_OUTS)
def test_an_unlinked_account_leaves_no_question(
    provider: SmallProvider, alice: User, way: str
) -> None:
    browser = begin_login()
    LOG_OUTS[way](browser)
    provider.visit(browser)
    assert not provider.has_asked


def test_a_provider_that_ignores_the_question_locks_nobody_out(
    provider: SmallProvider, dora: Client
) -> None:
    dora.post("/logout")
    provider.visit(dora, auth_time=1)
    assert is_signed_in(dora)
    assert dora.post("/settings/delete").status_code == 422


def test_a_provider_that_refuses_the_question_locks_nobody_out(
    provider: SmallProvider, dora: Client
) -> None:
    dora.post("/logout")
    assert not asks_after_failure(provider, dora, "error=invalid_request")


@pytest.mark.parametrize("failure", ["error=access_denied", "state=old"])
def test_cancelling_or_an_old_page_does_not_end_the_question(
    provider: SmallProvider, dora: Client, failure: str
) -> None:
    dora.post("/logout")
    assert asks_after_failure(provider, dora, failure)


def asks_after_failure(provider: SmallProvider, browser: Client, failure: str) -> bool:
    callback = provider.authorize(browser.get("/login/sso")["Location"])
    assert browser.get(f"{callback}&{failure}")["Location"] == "/login"
    provider.visit(browser)
    return provider.has_asked
