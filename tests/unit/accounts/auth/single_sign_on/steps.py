"""Steps that the tests of single sign-on share."""

from datetime import timedelta
from typing import Any

from django.db.models import F
from django.test import Client
from django.utils import timezone

from accounts import services
from accounts.models import Identity, PendingLogin
from tests.support.factories import PASSWORD
from tests.support.features.mailbox import deliver, link_in
from tests.support.servers.small_provider import SmallProvider
from tests.unit.accounts.auth.factors import steps

ACCOUNT_PAGE = "/login/sso/account"
LINK_PAGE = "/login/sso/link"
NEW_ACCOUNT = {"username": "dora", "email": "dora@example.com"}
OLD_EMAIL = "alice@example.com"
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
    """Sends the password of alice, whose address the provider has verified by default."""
    browser = arrive(provider, **{"email": OLD_EMAIL} | claims)
    browser.post(ACCOUNT_PAGE, OLD_ACCOUNT)
    return browser


def read_mailed_link() -> dict[str, str]:
    """Returns the form of the page that alice opens from her mail."""
    return {"link": link_in(deliver()[OLD_EMAIL], "link")}


def age_steps(*, minutes: int) -> None:
    PendingLogin.objects.update(expires_at=F("expires_at") - timedelta(minutes=minutes))


def stay_away(*, days: int) -> None:
    Identity.objects.update(logged_in_at=timezone.now() - timedelta(days=days))
    services.expire_identities()


def is_signed_in(browser: Client) -> bool:
    services.restore_revocations()  # a test's transaction never commits
    return steps.is_signed_in(browser)
