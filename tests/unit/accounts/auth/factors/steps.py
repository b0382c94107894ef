"""Steps that the tests of signing in share. They act as alice."""

from datetime import timedelta
from typing import Any

from django.db.models import F
from django.test import Client
from rest_framework.test import APIClient

from accounts.models import Login
from common.http.revocation import revocations
from tests.support.factories import PASSWORD

CREDENTIALS = {"email": "alice@example.com", "password": PASSWORD}


def log_in_with(code: str, ip_address: str = "127.0.0.1") -> Any:
    return APIClient().post("/users/login", CREDENTIALS | {"code": code}, REMOTE_ADDR=ip_address)


def begin_login() -> Client:
    """Returns a browser that has sent the password."""
    browser = Client()
    assert browser.post("/login", CREDENTIALS).status_code == 302
    return browser


def open_pages(code: str) -> Client:
    browser = begin_login()
    browser.post("/login/code", {"code": code})
    assert is_signed_in(browser)
    return browser


def is_signed_in(browser: Client) -> bool:
    revocations.reset()  # otherwise revocations are cached for up to a second
    return browser.get("/settings/sessions").status_code == 200


def age_logins(**duration: int) -> None:
    age = timedelta(**duration)
    Login.objects.update(
        **{name: F(name) - age for name in ("confirmed_at", "factor_at", "used_at")}
    )
