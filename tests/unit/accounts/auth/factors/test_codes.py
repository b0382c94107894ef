"""Logging in with a code, and the limits on guessing."""

import re
from collections.abc import Callable

import pytest
from django.test import Client
from django.utils import timezone
from django_otp.plugins.otp_totp.models import TOTPDevice
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts import services
from accounts.models import PendingLogin, RecoveryCode, User
from accounts.services.auth.password_reset import make_link
from tests.support.factories import PASSWORD
from tests.support.features.factors import Enrolment, PasskeyDevice, enrol
from tests.support.features.mailbox import deliver
from tests.support.features.sessions import log_in
from tests.support.fixture_types import Rates
from tests.support.responses import assert_refused
from tests.unit.accounts.auth.factors.steps import (
    CREDENTIALS,
    begin_login,
    is_signed_in,
    log_in_with,
    open_pages,
)


@pytest.mark.core
def test_a_code_of_the_app_works_once(app: Enrolment) -> None:
    code = app.code
    assert log_in_with(f"{code[:3]} {code[3:]}").status_code == 200
    assert_refused(log_in_with(code), 401, "code")


@pytest.mark.core
def test_a_recovery_code_works_once_however_it_is_typed(app: Enrolment) -> None:
    code = app.recovery_codes[0]
    assert log_in_with(code.upper().replace("-", " ").replace("0", "O")).status_code == 200
    assert_refused(log_in_with(code), 401, "code")


@pytest.mark.core
def test_the_recovery_code_of_another_user_is_wrong(app: Enrolment, bob: User) -> None:
    assert_refused(log_in_with(enrol(bob).recovery_codes[0]), 401, "code")


def test_a_stranger_learns_nothing_and_causes_no_wait(app: Enrolment, api: APIClient) -> None:
    guess = CREDENTIALS | {"password": "wrong", "code": app.wrong_code}
    assert_refused(api.post("/users/login", guess), 401)
    assert log_in_with(app.code).status_code == 200


def test_a_recovery_code_ends_the_wait_after_wrong_codes(app: Enrolment) -> None:
    TOTPDevice.objects.update(throttling_failure_count=9)
    assert_refused(log_in_with(app.wrong_code), 401, "code")

    response = log_in_with(app.code)
    assert_refused(response, 429)
    assert 2**8 < int(response["Retry-After"]) <= 2**9

    assert log_in_with(app.recovery_codes[0]).status_code == 200
    assert log_in_with(app.code).status_code == 200


def test_the_fifth_wrong_code_mails_the_owner(alice: User, device: PasskeyDevice) -> None:
    deliver()
    for _ in range(4):
        log_in_with("123456")
    assert deliver() == {}
    log_in_with("not a code")
    assert "five wrong codes" in deliver()[alice.email]


def test_wrong_codes_count_as_attempts_and_missing_ones_do_not(
    app: Enrolment, rates: Rates
) -> None:
    rates(guess="2/hour")
    codes = ("", "", "", "wrong", "wrong", "wrong")
    assert [log_in_with(code).status_code for code in codes] == [401] * 5 + [429]


def test_the_password_alone_does_not_make_an_address_known(app: Enrolment, rates: Rates) -> None:
    rates(guess_account="1/hour")
    Client().post("/login", CREDENTIALS, REMOTE_ADDR="192.0.2.9")
    log_in_with("wrong", "192.0.2.9")
    assert_refused(log_in_with("wrong", "192.0.2.9"), 429)


def test_the_second_page_limits_guesses(app: Enrolment, rates: Rates) -> None:
    rates(guess="1/hour")
    browser = begin_login()
    browser.post("/login/code", {"code": "wrong"})
    assert "Too many wrong codes" in browser.post("/login/code", {"code": "wrong"}).text


def test_the_second_page_keeps_what_the_visitor_came_for(app: Enrolment, bob: User) -> None:
    browser, intent = Client(), {"next": "/oauth/authorize", "follow": "bob"}
    page = browser.post("/login", CREDENTIALS | intent, follow=True)
    assert page["Cross-Origin-Opener-Policy"] == "unsafe-none"
    hidden_fields = dict(re.findall(r'name="(next|follow)" value="([^"?]+)"', page.text))

    response = browser.post("/login/code", hidden_fields | {"code": app.code})

    assert response["Location"] == "/oauth/authorize"
    assert User.objects.get(id=bob.id).num_followers == 1


@pytest.mark.parametrize("event", ["expiry", "new password", "other browser", "finished"])
def test_an_outdated_second_step_starts_again(alice: User, app: Enrolment, event: str) -> None:
    browser = begin_login()
    if event == "expiry":
        PendingLogin.objects.update(expires_at=timezone.now())
    elif event == "new password":
        services.set_password(user_id=alice.id, new_password="another one")
    elif event == "other browser":
        browser = Client()
    else:
        Client().post(
            "/login/code", {"code": app.code}, HTTP_COOKIE=f"login={browser.cookies['login'].value}"
        )

    assert browser.post("/login/code", {"code": app.recovery_codes[0]})["Location"] == "/login"
    assert RecoveryCode.objects.count() == 10


def test_a_suspended_user_spends_one_code(alice: User, app: Enrolment, api: APIClient) -> None:
    services.suspend(user_id=alice.id)
    code, other_code = app.recovery_codes[:2]
    assert "suspended" in log_in_with(code).json()["error"]["message"]
    assert api.post("/users/login/suspended", CREDENTIALS | {"code": code}).status_code == 200
    assert begin_login().post("/login/code", {"code": other_code})["Location"] == "/suspended"


def test_a_reset_keeps_the_factor_and_an_old_link_spends_no_code(
    alice: User, app: Enrolment, api: APIClient
) -> None:
    form = {"link": make_link(alice), "new_password": "another one"}
    assert api.post("/users/reset", form | {"code": app.code}).status_code == 200
    assert_refused(api.post("/users/reset", form | {"code": app.recovery_codes[0]}), 422, "link")
    assert_refused(log_in(api, password="another one"), 401, "code")
    assert RecoveryCode.objects.count() == 10


def test_a_members_only_site_takes_codes_and_passkeys(app: Enrolment, settings: Settings) -> None:
    settings.MEMBERS_ONLY = True
    device = PasskeyDevice()
    device.add_in(open_pages(app.code))
    assert device.use_in(Client())["Location"] == "/home"


def test_a_thiefs_guesses_do_not_block_the_owners_recovery_code(
    app: Enrolment, rates: Rates
) -> None:
    rates(guess_account="1/hour", guess_signed_in="1/hour")
    begin_login().post("/login/code", {"code": "wrong"}, REMOTE_ADDR="192.0.2.9")
    assert is_signed_in(open_pages(app.recovery_codes[0]))


def test_a_new_password_ends_the_wait(alice: User, app: Enrolment) -> None:
    TOTPDevice.objects.update(
        throttling_failure_count=17, throttling_failure_timestamp=timezone.now()
    )
    assert "wait 19 hours" in log_in_with(app.code).text
    services.set_password(user_id=alice.id, new_password=PASSWORD)
    assert log_in_with(app.code).status_code == 200


@pytest.mark.parametrize("end_account", [services.suspend, services.delete_user])
def test_a_pending_log_in_ends_with_its_account(
    alice: User, app: Enrolment, end_account: Callable[..., None]
) -> None:
    browser = begin_login()
    end_account(user_id=alice.id)
    assert browser.post("/login/code", {"code": app.code})["Location"] == "/login"
