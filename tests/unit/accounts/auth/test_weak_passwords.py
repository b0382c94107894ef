"""In production, a new password may be neither common nor like the username."""

import getpass
import json
import subprocess
import sys
from collections.abc import Callable
from io import StringIO
from typing import Any

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.core.management import CommandError, call_command
from django.test import Client
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts.models import Application, User
from accounts.services.auth.password_reset import make_link
from tests.boundaries.test_boundaries import PRODUCTION
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.factors import enrol
from tests.support.features.sessions import log_in
from tests.unit.accounts.auth.test_passwords import signed_in
from tests.unit.accounts.auth.test_reclaiming import OWN, reclaim, sign_in, steal
from tests.unit.installation.test_init import given
from twitter_project.installing import administrator

pytestmark = pytest.mark.in_process  # changes the settings of this process

STRONG = "ferry to the islands"
NEWCOMER = {"email": "new@example.com", "username": "marguerite"}


def read_validators(**variables: str) -> Any:
    script = (
        "import json; from twitter_project.settings import prod; "
        "print(json.dumps(prod.AUTH_PASSWORD_VALIDATORS))"
    )
    environment = PRODUCTION | variables
    return json.loads(subprocess.check_output([sys.executable, "-c", script], env=environment))


@pytest.fixture(scope="module")
def validators() -> Any:
    return read_validators()


@pytest.fixture(autouse=True)
def _production(db: None, settings: Settings, validators: Any) -> None:
    settings.AUTH_PASSWORD_VALIDATORS = validators


@pytest.fixture
def dora() -> User:
    return UserFactory.create(username="dora", email=OWN, email_state="confirmed")


@pytest.mark.parametrize(
    ("password", "problem"),
    [("password", "too common"), ("1234567", "too common"), ("Marguerite1", "the username")],
)
def test_registering_refuses_it(api: APIClient, password: str, problem: str) -> None:
    response = api.post("/users/register", NEWCOMER | {"password": password})

    assert response.status_code == 422
    assert problem in response.text
    assert api.post("/users/register", NEWCOMER | {"password": STRONG}).status_code < 300


def test_applying_refuses_it(api: APIClient, settings: Settings) -> None:
    settings.REGISTRATION = "approval"

    response = api.post("/users/register", NEWCOMER | {"password": "password", "reason": "Tea"})

    assert "too common" in response.text
    assert not Application.objects.exists()


def change(user: User, password: str) -> Any:
    return sign_in().post("/users/me/password", {"password": PASSWORD, "new_password": password})


def reset(user: User, password: str) -> Any:
    return Client().post("/forgot", {"link": make_link(user), "new_password": password})


def take_back(user: User, password: str) -> Any:
    return reclaim(steal(), password)


def change_in_admin(user: User, password: str) -> Any:
    User.objects.update(is_staff=True)
    form = {"old_password": PASSWORD, "new_password1": password, "new_password2": password}
    return signed_in(user).post("/admin/password_change/", form)


@pytest.mark.parametrize("way", [change, reset, take_back, change_in_admin])
@pytest.mark.parametrize(("password", "problem"), [("password", "common"), ("dora-26", "similar")])
def test_no_change_accepts_it(
    dora: User, way: Callable[[User, str], Any], password: str, problem: str
) -> None:
    assert f"too {problem}" in way(dora, password).text
    assert log_in(APIClient(), "dora").status_code == 200  # the old password is common, too


def test_a_refused_reset_spends_no_recovery_code(dora: User, api: APIClient) -> None:
    code = enrol(dora).recovery_codes[0]
    form = {"link": make_link(User.objects.get(id=dora.id)), "code": code}

    assert api.post("/users/reset", form | {"new_password": "password"}).status_code == 422
    assert api.post("/users/reset", form | {"new_password": STRONG}).status_code == 200


@pytest.mark.parametrize("password", ["password", "dora-26"])
def test_init_refuses_it(password: str) -> None:
    with pytest.raises(ImproperlyConfigured, match=r"^DJANGO_SUPERUSER_PASSWORD: is too "):
        administrator.ask(given(DJANGO_SUPERUSER_PASSWORD=password))


def test_createsuperuser_refuses_it(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("DJANGO_SUPERUSER_PASSWORD", "password")

    with pytest.raises(CommandError, match="too common"):
        call_command("createsuperuser", interactive=False, **NEWCOMER)


@pytest.mark.parametrize(("password", "problem"), [("password", "common"), ("dora-26", "similar")])
def test_changepassword_refuses_it(
    dora: User, monkeypatch: pytest.MonkeyPatch, password: str, problem: str
) -> None:
    monkeypatch.setattr(getpass, "getpass", lambda _: password)
    errors = StringIO()

    with pytest.raises(CommandError, match="unchanged"):
        call_command("changepassword", "dora", stderr=errors)

    assert f"too {problem}" in errors.getvalue()


def test_a_test_site_checks_only_the_length() -> None:
    assert read_validators(DEMO_LOGINS="on") == [{"NAME": "accounts.passwords.LengthValidator"}]
