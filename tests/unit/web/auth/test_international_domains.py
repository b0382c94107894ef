"""E-mail addresses whose domain has letters beyond ASCII."""

import re

import pytest
from django.core import mail
from django.core.management import call_command
from django.test import Client
from pytest_django import Settings

from accounts.models import RefusedDomain, ResetRequest, User
from accounts.oidc.claims import read_claims
from tests.support.factories import PASSWORD, UserFactory
from tests.unit.web.conftest import Visit
from twitter_project.installing.administrator import _check_email

pytestmark = pytest.mark.django_db

TYPED = "juergen@müller.de"
STORED = "juergen@xn--mller-kva.de"


def register(email: str) -> int:
    body = {"email": email, "username": "juergen", "password": PASSWORD}
    return Client().post("/users/register", body, content_type="application/json").status_code


@pytest.mark.parametrize(
    ("typed", "stored"),
    [
        (TYPED, STORED),
        ("Juergen@MÜLLER.de", "Juergen@xn--mller-kva.de"),
        ("juergen@mu\u0308ller.de", STORED),
        ("juergen@straße.de", "juergen@xn--strae-oqa.de"),
        ("juergen@例え。jp", "juergen@xn--r8jz45g.jp"),
        ("Juergen@Example.com", "Juergen@Example.com"),
    ],
)
def test_registration_stores_the_ascii_form(typed: str, stored: str) -> None:
    register(typed)
    assert User.objects.get().email == stored


@pytest.mark.parametrize(
    "email", ["jürgen@müller.de", "juergen@müller", "juergen@mül ler.de", "j" * 240 + "@müller.de"]
)
def test_other_addresses_stay_refused(email: str) -> None:
    assert register(email) == 422


def test_both_forms_are_one_address() -> None:
    UserFactory.create(email=STORED)
    assert register(TYPED) == 409


def test_a_member_logs_in_with_the_typed_form() -> None:
    UserFactory.create(email=STORED)
    assert Client().post("/login", {"email": TYPED, "password": PASSWORD}).status_code == 302


def test_an_administrator_logs_in_with_the_typed_form(settings: Settings) -> None:
    settings.ADMIN_TWO_FACTOR = False
    UserFactory.create(email=STORED, is_staff=True, is_superuser=True)
    response = Client().post("/admin/login/", {"username": TYPED, "password": PASSWORD})
    assert response.status_code == 302


def test_a_reset_is_requested_for_the_ascii_form() -> None:
    Client().post("/forgot", {"email": TYPED})
    assert ResetRequest.objects.get().email == STORED


def test_a_member_changes_to_such_an_address(alice: User, visit: Visit) -> None:
    visit(alice).post("/settings/email", {"email": TYPED, "password": PASSWORD})
    assert User.objects.get(id=alice.id).new_email == STORED


def test_an_administrator_corrects_an_address(alice: User, superuser: Client) -> None:
    path = f"/admin/accounts/user/{alice.id}/change_email/"
    superuser.post(path, {"email": TYPED, "reason": "She called"})
    assert User.objects.get(id=alice.id).email == STORED


@pytest.mark.parametrize("typed", ["müller.de", "jürgen@Müller.de"])
def test_such_a_domain_can_be_refused(superuser: Client, typed: str) -> None:
    superuser.post("/admin/accounts/refuseddomain/add/", {"name": typed})
    assert RefusedDomain.objects.get().name == "xn--mller-kva.de"
    assert register(TYPED) == 422


def test_a_provider_verifies_such_an_address() -> None:
    assert read_claims({"sub": "1", "email": TYPED, "email_verified": True}).verifies(STORED)


def test_the_installer_converts_the_address() -> None:
    assert _check_email("--admin-email", TYPED) == STORED


def test_a_test_mail_goes_to_the_ascii_form() -> None:
    call_command("sendtestemail", "juergen@straße.de")
    assert mail.outbox[0].to == ["juergen@xn--strae-oqa.de"]


@pytest.mark.parametrize("path", ["/signup", "/forgot"])
def test_the_browser_leaves_the_address_to_the_server(path: str) -> None:
    [field] = re.findall(r'<input id="email"[^>]*>', Client().get(path).text)
    assert 'type="text"' in field
    assert 'inputmode="email"' in field
