"""An unknown person gets a new account, under the site's rules of admission."""

from typing import Any

import pytest
from django.test import Client
from pytest_django import Settings

from accounts import services
from accounts.models import (
    Application,
    Identity,
    Invitation,
    RefusedDomain,
    User,
)
from common.errors import Conflict
from tests.support.features.mailbox import deliver, link_in
from tests.support.servers.small_provider import SmallProvider
from tests.unit.accounts.auth.single_sign_on.steps import (
    ACCOUNT_PAGE,
    NEW_ACCOUNT,
    arrive,
    is_signed_in,
    join,
)


def invite() -> Invitation:
    return Invitation.objects.create(max_uses=1)


@pytest.mark.core
def test_a_new_account_has_a_confirmed_address_and_no_password(
    provider: SmallProvider, dora: Client
) -> None:
    user = User.objects.get()
    assert is_signed_in(dora)
    assert (user.email_state, user.has_usable_password()) == ("confirmed", False)
    assert deliver() == {}


def test_later_logins_change_no_profile(provider: SmallProvider, dora: Client) -> None:
    assert is_signed_in(arrive(provider, email="new@example.com", preferred_username="new"))
    assert User.objects.values("username", "email").get() == NEW_ACCOUNT


@pytest.mark.parametrize(
    "claims",
    [
        {"email_verified": None},
        {"email_verified": "false"},
        {"email": None},
        {"email": "other@example.com"},
        {"email": ["a"], "preferred_username": "\0"},
    ],
)
def test_any_other_address_gets_our_link(provider: SmallProvider, claims: dict[str, Any]) -> None:
    assert is_signed_in(join(provider, **claims))
    assert User.objects.get().email_state == "unconfirmed"
    assert link_in(deliver()["dora@example.com"])


def test_userinfo_does_not_verify_another_address(provider: SmallProvider) -> None:
    provider.userinfo = {"email": "other@example.com", "email_verified": True}
    join(provider, email_verified=None)
    assert User.objects.get().email_state == "unconfirmed"


def test_claims_may_come_only_in_userinfo(provider: SmallProvider, settings: Settings) -> None:
    settings.OIDC_MEMBERS = ["groups=staff"]
    provider.userinfo = {"email": "dora@example.com", "email_verified": True, "groups": ["staff"]}
    assert is_signed_in(join(provider, email=None, email_verified=None))
    assert User.objects.get().email_state == "confirmed"


@pytest.mark.parametrize(
    ("name", "proposal"),
    [
        ("d.silva@school.example", "d.silva"),
        ("José Silva", "Jose_Silva"),
        ("Ayşe Yıldız", "Ayse_Yildiz"),  # noqa: RUF001
        ("Anna Groß", "Anna_Gross"),
        ("Søren Łukasz", "Soren_Lukasz"),
        (None, "dora"),
        ("admin", "dora"),
        ("太郎", "dora"),
        ("a" * 40, "a" * 30),
    ],
)
def test_a_valid_username_is_proposed(
    provider: SmallProvider, name: str | None, proposal: str
) -> None:
    secret = arrive(provider, preferred_username=name).cookies["login"].value
    assert services.get_new_identity(secret).claims.username == proposal


@pytest.mark.core
def test_an_address_never_finds_an_account(provider: SmallProvider, alice: User) -> None:
    browser = arrive(provider, email=alice.email, preferred_username="alice")
    assert browser.post(ACCOUNT_PAGE, NEW_ACCOUNT | {"email": alice.email}).status_code == 422
    assert not is_signed_in(browser)
    assert not Identity.objects.exists()


def test_the_same_subject_of_another_issuer_is_unknown(
    provider: SmallProvider, dora: Client
) -> None:
    Identity.objects.update(issuer="https://other.example")
    assert provider.visit(Client())["Location"] == ACCOUNT_PAGE


@pytest.mark.parametrize(
    "fields",
    [{"username": "alice"}, {"username": "admin"}, {"email": ""}, {"email": "a@spam.example"}],
)
def test_a_refused_form_can_be_corrected(
    provider: SmallProvider, alice: User, fields: dict[str, str]
) -> None:
    RefusedDomain.objects.create(name="spam.example")
    browser = arrive(provider)
    assert browser.post(ACCOUNT_PAGE, NEW_ACCOUNT | fields).status_code == 422
    assert browser.post(ACCOUNT_PAGE, NEW_ACCOUNT)["Location"] == "/welcome"


def test_two_browsers_get_one_account(provider: SmallProvider) -> None:
    late_browser = arrive(provider)
    join(provider)
    late_browser.post(ACCOUNT_PAGE, {"username": "other", "email": "other@example.com"})
    assert User.objects.get().username == "dora"


def test_the_account_page_needs_the_providers_response(provider: SmallProvider) -> None:
    browser = Client()
    browser.get("/login/sso")
    assert browser.post(ACCOUNT_PAGE, NEW_ACCOUNT)["Location"] == "/login"
    assert not User.objects.exists()


@pytest.mark.parametrize("registration", ["open", "approval", "closed"])
@pytest.mark.parametrize(
    ("groups", "is_admitted"),
    [
        (["x", "staff"], True),
        ("pupils", True),
        (["Staff", "/staff"], False),
        ("ex-staff", False),
        ({"staff": 1}, False),
        (None, False),
    ],
)
def test_the_groups_decide_whatever_the_registration(
    provider: SmallProvider,
    settings: Settings,
    registration: str,
    groups: object,
    is_admitted: bool,
) -> None:
    settings.REGISTRATION, settings.OIDC_MEMBERS = registration, ["groups=staff", "groups=pupils"]
    assert is_signed_in(join(provider, groups=groups)) is is_admitted
    assert not Application.objects.exists()


def test_an_invitation_does_not_override_the_groups(
    provider: SmallProvider, settings: Settings, caplog: pytest.LogCaptureFixture
) -> None:
    settings.OIDC_MEMBERS = ["groups=staff"]
    assert not is_signed_in(join(provider, f"invitation={invite().code}", groups=["/staff"]))
    assert "OIDC_MEMBERS: for 'dora-1', groups is ['/staff']" in caplog.text


@pytest.mark.parametrize(("members", "is_admitted"), [([], False), (["*"], True)])
def test_a_provider_alone_does_not_open_a_closed_site(
    provider: SmallProvider, settings: Settings, members: list[str], is_admitted: bool
) -> None:
    settings.REGISTRATION, settings.OIDC_MEMBERS = "closed", members
    assert is_signed_in(join(provider)) is is_admitted


@pytest.mark.parametrize("registration", ["approval", "closed"])
def test_an_invitation_admits_once(
    provider: SmallProvider, settings: Settings, registration: str
) -> None:
    settings.REGISTRATION, query = registration, f"invitation={invite().code}"
    late_browser = arrive(provider, query, sub="other")
    assert is_signed_in(join(provider, query))
    late_browser.post(ACCOUNT_PAGE, {"username": "other", "email": "other@example.com"})
    assert User.objects.get().username == "dora"


def test_an_application_carries_the_identity(provider: SmallProvider, settings: Settings) -> None:
    settings.REGISTRATION = "approval"
    assert not is_signed_in(join(provider))
    assert not is_signed_in(join(provider))
    user = services.approve_application(Application.objects.get())
    assert (user.email_state, user.has_usable_password()) == ("confirmed", False)
    assert "you can log in: https://testserver/login" in deliver()["dora@example.com"]
    assert is_signed_in(arrive(provider))


def test_an_invitation_replaces_an_application(provider: SmallProvider, settings: Settings) -> None:
    settings.REGISTRATION = "approval"
    join(provider)
    assert is_signed_in(join(provider, f"invitation={invite().code}"))
    assert not Application.objects.exists()


def test_an_identity_without_its_user_is_unknown(provider: SmallProvider) -> None:
    Identity.objects.create(user_id=1, issuer=provider.url, subject="dora-1")
    assert is_signed_in(join(provider))


def test_an_application_needs_its_provider(provider: SmallProvider, settings: Settings) -> None:
    settings.REGISTRATION = "approval"
    join(provider)
    settings.OIDC_ISSUER = ""
    with pytest.raises(Conflict, match="no longer uses"):
        services.approve_application(Application.objects.get())


@pytest.mark.parametrize("is_verified", [False, True])
def test_moderators_see_whether_the_address_is_verified(
    provider: SmallProvider, settings: Settings, alice: User, is_verified: bool
) -> None:
    settings.REGISTRATION = "approval"
    join(provider, email_verified=is_verified)
    User.objects.update(is_staff=True, is_superuser=True)
    browser = Client()
    browser.force_login(alice)
    assert f'alt="{is_verified}"' in browser.get("/admin/accounts/application/").text


def test_the_owner_of_a_taken_address_can_release_it(provider: SmallProvider) -> None:
    join(provider, sub="other", email=None)
    assert "takes it off their account" in arrive(provider).post(ACCOUNT_PAGE, NEW_ACCOUNT).text
