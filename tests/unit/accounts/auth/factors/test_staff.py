"""Staff log in once for the pages and the admin, and superusers help with lost factors."""

from io import StringIO
from typing import Any

import pytest
from django.contrib import admin
from django.contrib.admin.models import LogEntry
from django.contrib.auth.models import Permission
from django.core.management import CommandError, call_command
from django.test import Client
from django_otp.plugins.otp_totp.models import TOTPDevice
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts import services
from accounts.models import Login, Passkey, PendingLogin, RecoveryCode, User
from tests.support.factories import PASSWORD
from tests.support.features.factors import Enrolment, client_of, code_of, enrol
from tests.support.features.mailbox import deliver
from tests.support.features.sessions import log_in, refresh
from tests.support.fixture_types import Rates
from tests.support.responses import assert_refused
from tests.unit.accounts.auth.factors.steps import (
    age_logins,
    begin_login,
    is_signed_in,
    log_in_with,
    open_pages,
)


@pytest.fixture(autouse=True)
def _as_in_production(settings: Settings) -> None:
    settings.ADMIN_TWO_FACTOR = True


def promote(user: User) -> None:
    User.objects.filter(id=user.id).update(is_staff=True, is_superuser=True)


def run_enrol_staff() -> str:
    output = StringIO()
    call_command("enrol_staff", "alice", stdout=output)
    return output.getvalue().split()[1]


def press_continue(browser: Client, user: User, query: str = "") -> Any:
    return browser.post(f"/admin/login/{query}", {"continue": user.id})


def is_in_admin(browser: Client) -> bool:
    return browser.get("/admin/").status_code == 200


def reset_in_admin(browser: Client, user: User, **form: str) -> Any:
    return browser.post(f"/admin/accounts/user/{user.id}/reset_factors/", form, follow=True)


@pytest.fixture
def browser(alice: User, app: Enrolment) -> Client:
    """The browser of a superuser who has logged in on the pages with a code."""
    promote(alice)
    return open_pages(app.code)


@pytest.mark.parametrize(
    ("target", "location"), [("/admin/auth/", "/admin/auth/"), ("//other.example", "/admin/")]
)
def test_one_button_opens_the_admin(
    alice: User, browser: Client, target: str, location: str
) -> None:
    assert "Continue as @alice" in browser.get("/admin/", follow=True).text
    assert press_continue(browser, alice, f"?next={target}")["Location"] == location
    assert is_in_admin(browser)


def test_the_button_needs_the_csrf_token(alice: User, browser: Client) -> None:
    browser.handler.enforce_csrf_checks = True
    assert press_continue(browser, alice).status_code == 403


def test_a_member_cannot_continue(alice: User, app: Enrolment) -> None:
    browser = open_pages(app.code)
    assert "Continue as" not in browser.get("/admin/login/").text
    press_continue(browser, alice)
    assert "sessionid" not in browser.cookies


def test_after_twelve_hours_the_factor_is_needed_again(alice: User, browser: Client) -> None:
    age_logins(hours=12)
    assert press_continue(browser, alice)["Location"].startswith("/login/confirm?")
    assert not is_in_admin(browser)


@pytest.mark.parametrize("event", ["log-out", "ended elsewhere", "new device", "loss of the role"])
def test_the_admin_session_ends_with_its_basis(alice: User, browser: Client, event: str) -> None:
    press_continue(browser, alice)
    if event == "log-out":
        browser.post("/logout")
    elif event == "ended elsewhere":
        services.end_session(user_id=alice.id, login_id=Login.objects.latest("id").id)
    elif event == "new device":
        run_enrol_staff()
    else:
        User.objects.update(is_staff=False)
    assert not is_in_admin(browser)


def test_the_form_takes_a_recovery_code_after_an_ended_session(
    alice: User, app: Enrolment, browser: Client
) -> None:
    press_continue(browser, alice)
    browser.post("/logout")
    form = {"username": "alice", "password": PASSWORD, "otp_token": app.recovery_codes[0]}
    assert form["otp_token"] not in browser.post("/admin/login/", form | {"password": "x"}).text
    browser.post("/admin/login/", form)
    assert is_in_admin(browser)


def test_an_empty_password_does_not_make_an_address_known(alice: User, rates: Rates) -> None:
    rates(guess_account="1/hour")
    pages = [
        Client().post("/admin/login/", {"username": "alice", "password": password})
        for password in ("", "x", "y")
    ]
    assert "too many wrong passwords" in pages[-1].text


def test_a_staff_password_adds_no_first_factor(alice: User) -> None:
    promote(alice)
    browser = begin_login()
    assert browser.get("/settings/security/app").status_code == 403
    assert browser.post("/settings/security/passkeys/options").status_code == 403
    press_continue(browser, alice)
    assert "enrol_staff alice" in browser.get("/admin/", follow=True).text


def test_the_operators_device_guards_only_the_admin_until_it_is_turned_on(
    alice: User, api: APIClient
) -> None:
    promote(alice)
    key = run_enrol_staff()
    client = client_of(log_in(api).json())
    assert press_continue(begin_login(), alice)["Location"].startswith("/login/confirm?")
    assert_refused(client.post("/users/me/factors/authenticator/key"), 403, "session")

    client.post("/users/me/confirm", {"password": PASSWORD, "code": code_of(key)})

    assert len(client.post("/users/me/factors").json()["recovery_codes"]) == 10
    assert_refused(log_in(api), 401, "code")


def test_a_superuser_removes_factors_with_a_logged_reason(
    alice: User, bob: User, browser: Client, api: APIClient
) -> None:
    enrol(bob)
    press_continue(browser, alice)
    assert "This field is required" in reset_in_admin(browser, bob, reason=" ").text
    assert reset_in_admin(browser, alice, reason="lost").status_code == 403

    reset_in_admin(browser, bob, reason="asked in person")

    assert LogEntry.objects.get().change_message == "Removed the second factors: asked in person"
    assert "An administrator removed" in deliver()[bob.email]
    assert log_in(api, bob.email).status_code == 200


def test_a_moderator_cannot_remove_factors(alice: User, bob: User, browser: Client) -> None:
    enrol(bob)
    User.objects.update(is_superuser=False)
    alice.user_permissions.add(Permission.objects.get(codename="change_user"))
    press_continue(browser, alice)
    assert reset_in_admin(browser, bob, reason="lost").status_code == 403
    assert User.objects.get(id=bob.id).two_factor


def test_the_operator_removes_factors_and_ends_sessions(app: Enrolment, api: APIClient) -> None:
    session = log_in_with(app.code).json()
    call_command("reset_second_factor", "Alice", stdout=StringIO())
    assert_refused(refresh(api, session["refresh"]), 401)
    assert log_in(api).status_code == 200
    with pytest.raises(CommandError, match="has no second factor"):
        call_command("reset_second_factor", "alice")


def test_the_admin_has_no_page_with_secrets() -> None:
    assert (
        list(filter(admin.site.is_registered, (TOTPDevice, Passkey, RecoveryCode, PendingLogin)))
        == []
    )


@pytest.mark.parametrize("event", ["enrol_staff", "new app", "new codes", "turned off"])
def test_no_admin_session_outlives_its_factor(
    alice: User, app: Enrolment, browser: Client, event: str
) -> None:
    press_continue(browser, alice)
    by_form = Client()
    by_form.post(
        "/admin/login/",
        {"username": "alice", "password": PASSWORD, "otp_token": app.recovery_codes[0]},
    )
    assert log_in_with(app.recovery_codes[1]).status_code == 200
    assert (is_in_admin(browser), is_in_admin(by_form)) == (True, True)

    if event == "enrol_staff":
        run_enrol_staff()
    elif event == "new app":
        key = app.client.post("/users/me/factors/authenticator/key").json()["key"]
        app.client.post("/users/me/factors/authenticator", {"code": code_of(key)})
    elif event == "new codes":
        app.client.post("/users/me/factors/recovery-codes")
    else:
        browser.post("/settings/security/off")

    assert (is_in_admin(browser), is_in_admin(by_form)) == (False, False)


def test_logging_out_of_the_admin_also_logs_out_of_the_pages(alice: User, browser: Client) -> None:
    press_continue(browser, alice)
    browser.post("/admin/logout/")
    assert not is_signed_in(browser)


def test_the_admin_confirms_a_new_password(alice: User, browser: Client) -> None:
    press_continue(browser, alice)
    form = {"old_password": PASSWORD} | dict.fromkeys(("new_password1", "new_password2"), "another")
    assert (
        "Your password is changed"
        in browser.post("/admin/password_change/", form, follow=True).text
    )
