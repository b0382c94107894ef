"""Adding passkeys and logging in with them."""

from functools import partial

import pytest
from django.test import Client
from django.utils import timezone
from django_otp.plugins.otp_totp.models import TOTPDevice
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts import passwords, services
from accounts.auth import demo_password
from accounts.models import Passkey, PendingLogin, RecoveryCode, User
from accounts.services.auth.password_reset import make_link
from common.site.relying_party import find_relying_party
from tests.support.features.factors import Enrolment, PasskeyDevice, enrol
from tests.support.features.sessions import log_in
from tests.support.fixture_types import Rates
from tests.support.responses import assert_refused
from tests.unit.accounts.auth.factors.steps import (
    age_logins,
    begin_login,
    is_signed_in,
    log_in_with,
    open_pages,
)


@pytest.fixture
def browser(device: PasskeyDevice) -> Client:
    browser = Client()
    device.use_in(browser)
    return browser


@pytest.mark.core
def test_a_passkey_needs_no_app_and_logs_in_alone(browser: Client) -> None:
    assert "Logged in with a passkey" in browser.get("/settings/sessions").text
    assert (TOTPDevice.objects.count(), RecoveryCode.objects.count()) == (0, 10)


def test_a_passkey_is_a_second_step_and_ends_the_wait(app: Enrolment) -> None:
    device = PasskeyDevice()
    device.add_in(open_pages(app.recovery_codes[0]))
    TOTPDevice.objects.update(
        throttling_failure_count=20, throttling_failure_timestamp=timezone.now()
    )
    assert device.use_in(begin_login(), "/login/code")["Location"] == "/home"
    assert log_in_with(app.code).status_code == 200


def test_a_passkey_confirms_a_session(device: PasskeyDevice, browser: Client) -> None:
    age_logins(minutes=11)
    device.use_in(browser, "/login/confirm")
    assert browser.get("/settings/security/off").status_code == 200


def test_a_passkey_serves_only_its_own_account(
    alice: User, bob: User, device: PasskeyDevice
) -> None:
    enrol(bob)
    reset = partial(device.use_in, Client(), "/forgot", new_password="another one")
    assert "not accepted for this account" in reset(link=make_link(bob)).text
    assert reset(link=make_link(alice))["Location"] == "/home"


def test_wrong_passwords_do_not_stop_a_passkey(
    device: PasskeyDevice, rates: Rates, api: APIClient
) -> None:
    rates(guess="1/hour")
    log_in(api, password="wrong")
    assert_refused(log_in(api), 429)
    assert device.use_in(Client()).status_code == 302


@pytest.mark.core
def test_a_signature_works_once(device: PasskeyDevice) -> None:
    form = {"passkey": device.sign(services.begin_passkey_check())}
    assert [Client().post("/login", form).status_code for _ in range(2)] == [302, 422]


def test_a_challenge_expires(device: PasskeyDevice) -> None:
    form = {"passkey": device.sign(services.begin_passkey_check())}
    PendingLogin.objects.update(expires_at=timezone.now())
    assert Client().post("/login", form).status_code == 422
    assert services.prune_pending_logins() == 1


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("origin", "https://fake.example"),
        ("verifies_user", False),
        ("key", PasskeyDevice().key),
        ("id", b"unknown"),
    ],
)
def test_a_wrong_signature_is_refused(device: PasskeyDevice, name: str, value: object) -> None:
    setattr(device, name, value)
    assert device.use_in(Client()).status_code == 422


def test_a_counter_must_grow(device: PasskeyDevice) -> None:
    device.sign_count = 5
    assert [device.use_in(Client()).status_code for _ in range(2)] == [302, 422]


@pytest.mark.parametrize("text", ["x", "[]", "{}", pytest.param("[" * 5000, id="nested"), "\x00"])
def test_a_malformed_credential_is_refused(browser: Client, text: str) -> None:
    assert Client().post("/login", {"passkey": text}).status_code == 422
    assert browser.post("/settings/security/passkeys", {"passkey": text}).status_code == 422


def test_a_new_passkey_needs_its_own_challenge(browser: Client) -> None:
    options = services.begin_passkey_check() | {"rp": {"id": "testserver"}}
    browser.post("/settings/security/passkeys", {"passkey": PasskeyDevice().create(options)})
    assert Passkey.objects.count() == 1


def test_a_passkey_is_added_once(device: PasskeyDevice, browser: Client) -> None:
    assert "was already added" in device.add_in(browser).text


def test_the_eleventh_passkey_is_refused_before_it_is_created(browser: Client) -> None:
    for _ in range(9):
        PasskeyDevice().add_in(browser)
    assert "limit of 10 passkeys" in browser.post("/settings/security/passkeys/options").text


def test_a_name_stays_text(browser: Client) -> None:
    PasskeyDevice().add_in(browser, name="<i>key")
    assert "&lt;i&gt;key" in browser.get("/settings/security").text


def test_removing_the_last_passkey_turns_the_factor_off(
    device: PasskeyDevice, browser: Client
) -> None:
    browser.post(f"/settings/security/passkeys/{Passkey.objects.get().id}/remove")
    assert "belongs to no account" in device.use_in(Client()).text
    assert is_signed_in(begin_login())


def test_a_suspended_user_reaches_only_the_decisions(alice: User, device: PasskeyDevice) -> None:
    services.suspend(user_id=alice.id)
    browser = Client()
    assert device.use_in(browser)["Location"] == "/suspended"
    assert not is_signed_in(browser)


@pytest.mark.parametrize(
    ("url", "origin"),
    [
        ("https://Club.example:443", "https://club.example"),
        ("https://bücher.example", "https://xn--bcher-kva.example"),
        ("http://localhost:8000", "http://localhost:8000"),
    ],
)
def test_the_origin_is_written_as_browsers_do(settings: Settings, url: str, origin: str) -> None:
    settings.SITE_URL = url
    assert find_relying_party().origin == origin


@pytest.mark.parametrize("url", ["", "https://192.0.2.1", "https://[::1]", "http://testserver"])
def test_passkeys_are_hidden_where_browsers_refuse_them(
    db: None, settings: Settings, url: str
) -> None:
    settings.SITE_URL = url
    assert "passkey" not in Client().get("/login").text
    assert Client().post("/login/passkey").status_code == 404


def test_a_passkey_does_not_open_a_barred_demo_account(
    device: PasskeyDevice, settings: Settings
) -> None:
    User.objects.update(password=passwords.encode(demo_password.PASSWORD))
    settings.DEMO_LOGINS = False
    assert device.use_in(Client()).status_code == 422


def test_the_session_of_a_removed_passkey_cannot_add_another(
    device: PasskeyDevice, browser: Client
) -> None:
    thief, stolen_id = Client(), Passkey.objects.get().id
    device.use_in(thief)
    PasskeyDevice().add_in(browser)

    browser.post(f"/settings/security/passkeys/{stolen_id}/remove")

    assert thief.post("/settings/security/passkeys/options")["Location"].startswith(
        "/login/confirm"
    )
    assert browser.post("/settings/security/passkeys/options").status_code == 200
