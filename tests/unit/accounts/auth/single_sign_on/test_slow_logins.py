"""A person who spends a long time at the provider still gets where they wanted to go."""

import html
import re
from urllib.parse import urlencode

import pytest
from django.test import Client
from pytest_django import Settings

from accounts.models import Invitation
from tests.support.servers.small_provider import SmallProvider
from tests.unit.accounts.auth.single_sign_on.steps import (
    ACCOUNT_PAGE,
    NEW_ACCOUNT,
    age_steps,
    is_signed_in,
)

APP_PATH = "/oauth/authorize?client_id=1&scope=read+write&redirect_uri=app%3A%2F%2Fback"


def return_late(provider: SmallProvider, browser: Client, *, minutes: int, **query: str) -> str:
    """Returns the page that the callback leads to."""
    url = browser.get("/login/sso", query)["Location"]
    age_steps(minutes=minutes)
    return browser.get(provider.authorize(url))["Location"]


def press_button(provider: SmallProvider, browser: Client, path: str) -> str:
    [query] = re.findall(r'/login/sso\?([^"]+)"', browser.get(path).text)
    return provider.visit(browser, html.unescape(query))["Location"]


@pytest.mark.usefixtures("dora")
def test_the_step_lasts_an_hour(provider: SmallProvider) -> None:
    assert return_late(provider, Client(), minutes=59, next=APP_PATH) == APP_PATH


@pytest.mark.usefixtures("dora")
def test_a_second_try_returns_to_the_app(provider: SmallProvider) -> None:
    browser = Client()
    path = return_late(provider, browser, minutes=61, next=APP_PATH)
    assert path == f"/login?{urlencode({'next': APP_PATH})}"
    assert press_button(provider, browser, path) == APP_PATH


def test_a_second_try_keeps_the_invitation(provider: SmallProvider, settings: Settings) -> None:
    settings.REGISTRATION = "closed"
    browser, code = Client(), Invitation.objects.create().code
    press_button(provider, browser, return_late(provider, browser, minutes=61, invitation=code))
    browser.post(ACCOUNT_PAGE, NEW_ACCOUNT)
    assert is_signed_in(browser)


def test_a_late_confirmation_returns_to_its_page(provider: SmallProvider, dora: Client) -> None:
    path = return_late(provider, dora, minutes=61, confirm="1", next="/settings/delete")
    assert path == "/settings/delete"
    assert dora.post(path).status_code == 422


@pytest.mark.usefixtures("dora")
def test_a_login_forgets_the_destination_of_an_earlier_one(provider: SmallProvider) -> None:
    browser = Client()
    browser.get("/login/sso?next=/bookmarks")
    assert provider.visit(browser)["Location"] == "/home"
