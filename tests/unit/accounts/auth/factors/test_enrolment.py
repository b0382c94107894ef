"""Adding and removing an authenticator app and recovery codes."""

import logging
import re
from functools import partial

import pytest
from django_otp.plugins.otp_totp.models import TOTPDevice
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts import services
from accounts.models import Login, Passkey, RecoveryCode, User
from accounts.selectors.unused import is_unused
from tests.support.factories import PASSWORD
from tests.support.features.factors import (
    Enrolment,
    PasskeyDevice,
    client_of,
    code_of,
    enrol,
    next_code_of,
)
from tests.support.features.mailbox import deliver
from tests.support.features.sessions import log_in
from tests.support.responses import assert_refused
from tests.unit.accounts.auth.factors.steps import (
    age_logins,
    begin_login,
    is_signed_in,
    log_in_with,
    open_pages,
)

FACTORS = "/users/me/factors"
APP, KEY, CODES = (
    f"{FACTORS}/authenticator",
    f"{FACTORS}/authenticator/key",
    f"{FACTORS}/recovery-codes",
)


@pytest.fixture
def owner(alice: User, api: APIClient) -> APIClient:
    return client_of(log_in(api).json())


@pytest.mark.core
def test_an_app_counts_only_after_its_first_right_code(owner: APIClient, api: APIClient) -> None:
    key = owner.post(KEY).json()["key"]
    assert_refused(owner.post(APP, {"code": code_of(key, steps_ahead=10)}), 422, "code")
    assert log_in(api).status_code == 200

    assert len(set(owner.post(APP, {"code": code_of(key)}).json()["recovery_codes"])) == 10
    assert_refused(log_in(api), 401, "code")


def test_only_the_same_session_gets_the_same_key(owner: APIClient, api: APIClient) -> None:
    key = owner.post(KEY).json()["key"]
    other = client_of(log_in(api).json())
    assert owner.post(KEY).json()["key"] == key
    assert_refused(other.post(APP, {"code": code_of(key)}), 409)
    assert other.post(KEY).json()["key"] != key


def test_the_old_app_works_until_the_new_one_does(app: Enrolment) -> None:
    key = app.client.post(KEY).json()["key"]
    assert log_in_with(app.code).status_code == 200
    assert app.client.post(APP, {"code": code_of(key)}).json() == {
        "recovery_codes": [],
        "session": None,
    }
    assert log_in_with(next_code_of(key)).status_code == 200
    assert_refused(log_in_with(code_of(app.key, steps_ahead=1)), 401, "code")


@pytest.mark.parametrize(
    ("method", "path"),
    [
        ("post", KEY),
        ("post", CODES),
        ("post", FACTORS),
        ("delete", APP),
        ("delete", FACTORS),
        ("delete", f"{FACTORS}/passkeys/1"),
    ],
)
def test_a_change_needs_a_recent_log_in(app: Enrolment, method: str, path: str) -> None:
    age_logins(minutes=11)
    assert_refused(getattr(app.client, method)(path), 403, "session")


def test_confirming_needs_both_password_and_code(app: Enrolment) -> None:
    confirm = partial(app.client.post, "/users/me/confirm")
    assert_refused(confirm({"password": PASSWORD}), 403, "code")
    assert_refused(confirm({"code": app.code}), 400, "password")
    assert_refused(confirm({"password": "wrong", "code": app.code}), 403, "password")
    assert confirm({"password": PASSWORD, "code": app.code}).status_code == 204


@pytest.mark.parametrize("path", [FACTORS, APP])
def test_a_recovery_code_turns_the_factor_off(app: Enrolment, api: APIClient, path: str) -> None:
    age_logins(minutes=11)
    app.client.post("/users/me/confirm", {"password": PASSWORD, "code": app.recovery_codes[0]})
    assert app.client.delete(path).status_code == 204
    assert log_in(api).status_code == 200
    assert not RecoveryCode.objects.exists()


def test_new_recovery_codes_replace_the_old(app: Enrolment) -> None:
    codes = app.client.post(CODES).json()["recovery_codes"]
    assert_refused(log_in_with(app.recovery_codes[0]), 401, "code")
    assert log_in_with(codes[0]).status_code == 200


def test_each_change_mails_the_owner(alice: User, app: Enrolment) -> None:
    assert "now needs a second factor" in deliver()[alice.email]
    app.client.post(CODES)
    assert "has new recovery codes" in deliver()[alice.email]
    PasskeyDevice().add_in(open_pages(app.code))
    assert "A passkey was added" in deliver()[alice.email]
    app.client.post(APP, {"code": code_of(app.client.post(KEY).json()["key"])})
    assert "app was set up" in deliver()[alice.email]
    app.client.delete(APP)
    assert "was removed" in deliver()[alice.email]
    app.client.delete(FACTORS)
    assert "A log-in no longer asks for one" in deliver()[alice.email]


def test_an_account_with_a_factor_is_not_unused(alice: User) -> None:
    assert is_unused(alice)
    enrol(alice)
    assert not is_unused(alice)


def test_a_deleted_account_leaves_no_factors(alice: User, app: Enrolment) -> None:
    PasskeyDevice().add_in(open_pages(app.code))
    services.delete_user(user_id=alice.id)
    while services.remove_relations(user_id=alice.id):
        pass
    assert [
        model for model in (TOTPDevice, Passkey, RecoveryCode, Login) if model.objects.exists()
    ] == []


def test_the_pages_lead_through_the_confirmation(alice: User) -> None:
    browser, path = begin_login(), "/settings/security/app"
    age_logins(minutes=11)
    assert browser.get(path)["Location"] == f"/login/confirm?next={path}"

    page = browser.post("/login/confirm", {"password": PASSWORD, "next": path}, follow=True)
    [key] = re.findall(r"secret=(\w+)", page.text)
    codes_page = browser.post(path, {"code": code_of(key)})

    assert "I have saved them" in codes_page.text
    assert page["Cache-Control"] == codes_page["Cache-Control"] == "no-store"
    assert is_signed_in(browser)


def test_no_secret_is_logged_or_mailed(
    alice: User, settings: Settings, caplog: pytest.LogCaptureFixture
) -> None:
    settings.ACCESS_LOG = True
    caplog.set_level(logging.DEBUG)
    app = enrol(alice)
    code = app.recovery_codes[0]
    open_pages(code)
    refused_page = begin_login().post("/login/code", {"code": code})

    text = f"{[vars(record) for record in caplog.records]} {deliver()} {refused_page.text}"
    assert "login/code" in str([vars(record) for record in caplog.records])
    assert [secret for secret in (app.key, code, PASSWORD) if secret in text] == []
