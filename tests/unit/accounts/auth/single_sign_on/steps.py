"""Steps that the tests of single sign-on share."""

from typing import Any

from django.test import Client

from accounts import services
from tests.support.factories import PASSWORD
from tests.support.servers.small_provider import SmallProvider
from tests.unit.accounts.auth.factors import steps

ACCOUNT_PAGE = "/login/sso/account"
NEW_ACCOUNT = {"username": "dora", "email": "dora@example.com"}
OLD_ACCOUNT = {"account": "alice", "password": PASSWORD}


def arrive(provider: SmallProvider, query: str = "", **claims: Any) -> Client:
    browser = Client()
    assert provider.visit(browser, query, **claims).status_code == 302
    return browser


def join(provider: SmallProvider, query: str = "", **claims: Any) -> Client:
    browser = arrive(provider, query, **claims)
    browser.post(ACCOUNT_PAGE, NEW_ACCOUNT | {"reason": "I teach here."})
    return browser


def link(provider: SmallProvider, **claims: Any) -> Client:
    """Sends the password of alice."""
    browser = arrive(provider, **claims)
    browser.post(ACCOUNT_PAGE, OLD_ACCOUNT)
    return browser


def is_signed_in(browser: Client) -> bool:
    services.restore_revocations()  # a test's transaction never commits
    return steps.is_signed_in(browser)
