"""With two-step log-in, a session and the password cannot take the account from its owner."""

from collections.abc import Callable
from datetime import timedelta
from typing import NamedTuple

import pytest
from django.test import Client
from rest_framework.test import APIClient

from accounts.models import User
from archives.models import Job
from tests.support.factories import PASSWORD
from tests.support.features.factors import client_of, enrol
from tests.support.features.mailbox import deliver
from tests.unit.accounts.auth.factors.steps import CREDENTIALS, age_logins, begin_login

NEW_PASSWORD = PASSWORD * 2
ADMIN_PAGE = "/admin/password_change/"
ADMIN_FORM = {
    "old_password": PASSWORD,
    "new_password1": NEW_PASSWORD,
    "new_password2": NEW_PASSWORD,
}


def has_new_password() -> bool:
    return User.objects.get().check_password(NEW_PASSWORD)


class Change(NamedTuple):
    method: str
    route: str
    fields: dict[str, str]
    is_done: Callable[[], bool]


CHANGES = {
    "/settings/password": Change(
        "post", "/users/me/password", {"new_password": NEW_PASSWORD}, has_new_password
    ),
    "/settings/email": Change(
        "post",
        "/users/me/email",
        {"email": "new@example.com"},
        lambda: bool(User.objects.get().new_email),
    ),
    "/settings/delete": Change("delete", "/users/me", {}, lambda: not User.objects.exists()),
}


def open_old_session(**fields: str) -> APIClient:
    session = APIClient().post("/users/login", CREDENTIALS | fields).json()
    age_logins(minutes=30)
    return client_of(session)


@pytest.mark.parametrize("change", CHANGES.values(), ids=CHANGES)
def test_the_api_needs_a_confirmed_session(alice: User, change: Change) -> None:
    app = enrol(alice)
    api, body = open_old_session(code=app.code), change.fields | {"password": PASSWORD}
    response = getattr(api, change.method)(change.route, body)
    assert not change.is_done()
    assert (response.status_code, list(response.json()["error"]["fields"])) == (403, ["session"])
    api.post("/users/me/confirm", {"password": PASSWORD, "code": app.recovery_codes[0]})
    getattr(api, change.method)(change.route, body)
    assert change.is_done()


@pytest.mark.parametrize("change", CHANGES.values(), ids=CHANGES)
def test_an_account_without_a_factor_needs_only_the_password(alice: User, change: Change) -> None:
    getattr(open_old_session(), change.method)(change.route, change.fields | {"password": PASSWORD})
    assert change.is_done()


def test_an_export_needs_only_the_password(alice: User) -> None:
    api = open_old_session(code=enrol(alice).code)
    api.post("/users/me/export", {"password": PASSWORD})
    assert Job.objects.exists()


@pytest.mark.parametrize("path", CHANGES)
def test_a_page_leads_through_the_confirmation_and_back(alice: User, path: str) -> None:
    app, change = enrol(alice), CHANGES[path]
    browser, form = begin_login(), change.fields | {"password": PASSWORD}
    browser.post("/login/code", {"code": app.code})
    age_logins(minutes=30)
    assert f'"/login/confirm?next={path}"' in browser.get(path).text
    assert f'"/login/confirm?next={path}"' in browser.post(path, form).text
    assert not change.is_done()
    proof = {"password": PASSWORD, "code": app.recovery_codes[0], "next": path}
    assert browser.post("/login/confirm", proof)["Location"] == path
    assert 'name="password"' in browser.get(path).text
    browser.post(path, form)
    assert change.is_done()


def test_the_admin_leads_through_the_confirmation(alice: User) -> None:
    app = enrol(alice)
    User.objects.update(is_staff=True)
    browser = begin_login()
    browser.post("/login/code", {"code": app.code})
    browser.post("/admin/login/", {"continue": alice.id})
    age_logins(minutes=30)
    assert browser.post(ADMIN_PAGE, ADMIN_FORM)["Location"].startswith("/login/confirm?next=")
    assert not has_new_password()
    browser.post("/login/confirm", {"password": PASSWORD, "code": app.recovery_codes[0]})
    browser.post(ADMIN_PAGE, ADMIN_FORM)
    assert has_new_password()


def test_a_login_by_the_admins_form_is_repeated_there(alice: User) -> None:
    app, browser = enrol(alice), Client()
    User.objects.update(is_staff=True)
    credentials = {"username": "alice", "password": PASSWORD}
    browser.post("/admin/login/", credentials | {"otp_token": app.code})
    session = browser.session
    session["factor_at"] -= timedelta(minutes=30).total_seconds()
    session.save()
    login_page = browser.post(ADMIN_PAGE, ADMIN_FORM)["Location"]
    assert not has_new_password()
    assert "needs a recent log-in" in browser.get(login_page).text
    response = browser.post(login_page, credentials | {"otp_token": app.recovery_codes[0]})
    browser.post(response["Location"], ADMIN_FORM)
    assert has_new_password()


def test_the_owner_is_warned_of_a_new_password(alice: User) -> None:
    body = {"password": PASSWORD, "new_password": NEW_PASSWORD}
    open_old_session().post("/users/me/password", body)
    assert "has a new password" in deliver()[alice.email]
