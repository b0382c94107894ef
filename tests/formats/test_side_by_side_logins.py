"""The last release and this code share sessions, second factors and linked identities."""

from pathlib import Path
from typing import Any

import pytest
from django.core.cache import caches
from django.test import Client
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts.models import User
from tests.formats.released_code import serve_released
from tests.support.factories import PASSWORD
from tests.support.features.factors import PasskeyDevice, client_of, enrol
from tests.support.features.sessions import log_in, refresh
from tests.support.servers.small_provider import SmallProvider
from tests.unit.accounts.auth.single_sign_on.steps import ACCOUNT_PAGE, NEW_ACCOUNT

pytestmark = [
    pytest.mark.real,
    pytest.mark.long,
    pytest.mark.django_db(transaction=True),
    pytest.mark.usefixtures("empty_redis"),
]

SITE_URL = "http://localhost"  # passkeys sign it, and nothing requests it


@pytest.fixture
def browser(settings: Settings) -> Client:
    """A browser that visits this code."""
    settings.SITE_URL = SITE_URL
    settings.ALLOWED_HOSTS = [*settings.ALLOWED_HOSTS, "localhost"]
    return Client(headers={"host": "localhost"})


def list_sessions(client: APIClient) -> Any:
    return client.get("/users/me/sessions").json()["sessions"]


def test_a_session_of_the_last_release_is_listed_and_can_be_ended(
    alice: User, tmp_path: Path
) -> None:
    laptop = client_of(log_in(APIClient(), alice.email).json())
    with serve_released(tmp_path) as released:
        phone = released.post("/users/login", json={"email": "alice", "password": PASSWORD}).json()
        phone = refresh(APIClient(), phone["refresh"]).json()
        listed, own = list_sessions(laptop)
        assert (listed["method"], listed["current"]) == ("password", False)

        laptop.delete(f"/users/me/sessions/{listed['id']}")

        assert list_sessions(laptop) == [own]
        refused = released.post("/users/refresh", json={"refresh": phone["refresh"]})
        assert refused.status_code == 401


def test_a_log_out_at_the_last_release_removes_the_session_from_the_list(
    alice: User, tmp_path: Path
) -> None:
    laptop = client_of(log_in(APIClient(), alice.email).json())
    phone = log_in(APIClient(), alice.email).json()
    _, own = list_sessions(laptop)

    with serve_released(tmp_path) as released:
        released.post("/users/logout", json={"refresh": phone["refresh"]}).raise_for_status()

    assert list_sessions(laptop) == [own]


def test_the_last_release_requires_and_spends_the_codes_of_this_code(
    alice: User, tmp_path: Path
) -> None:
    enrolment, login = enrol(alice), {"email": "alice", "password": PASSWORD}

    with serve_released(tmp_path) as released:
        assert released.post("/users/login", json=login).status_code == 401
        for code in (enrolment.code, enrolment.recovery_codes[0]):
            assert released.post("/users/login", json=login | {"code": code}).status_code == 200
            assert APIClient().post("/users/login", login | {"code": code}).status_code == 401


def test_a_passkey_of_this_code_logs_in_at_the_last_release(
    alice: User, browser: Client, tmp_path: Path
) -> None:
    device = PasskeyDevice(SITE_URL)
    browser.post("/login", {"email": "alice", "password": PASSWORD})
    device.add_in(browser)

    with serve_released(tmp_path, SITE_URL=SITE_URL) as released:
        device.use_in(released)

        assert alice.email in released.get("/settings/email").text


def test_both_versions_log_in_the_identities_that_the_other_has_linked(
    browser: Client, settings: Settings, tmp_path: Path
) -> None:
    erin = {"username": "erin", "email": "erin@example.com"}
    caches["process"].clear()  # an earlier provider may have had the same port
    with (
        SmallProvider() as provider,
        serve_released(tmp_path, SITE_URL=SITE_URL, **provider.variables) as released,
    ):
        for name, value in provider.variables.items():
            setattr(settings, name, value)
        provider.visit(browser)
        browser.post(ACCOUNT_PAGE, NEW_ACCOUNT)
        provider.visit(released, sub="erin-1")
        released.post(ACCOUNT_PAGE, data=erin)
        browser.cookies.clear()
        released.cookies.clear()

        provider.visit(released)
        provider.visit(browser, sub="erin-1")

        assert NEW_ACCOUNT["email"] in released.get("/settings/email").text
        assert erin["email"] in browser.get("/settings/email").text
