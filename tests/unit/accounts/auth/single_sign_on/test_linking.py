"""A member links their account, and then enters only through the provider."""

from collections.abc import Callable

import pytest
from django.test import Client
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts import services
from accounts.models import (
    Identity,
    Login,
    User,
)
from common.errors import Conflict
from tests.support.factories import PASSWORD
from tests.support.features.factors import PasskeyDevice, code_of, enrol
from tests.support.features.mailbox import deliver
from tests.support.features.sessions import log_in
from tests.support.servers.small_provider import SmallProvider
from tests.unit.accounts.auth.factors.steps import begin_login
from tests.unit.accounts.auth.factors.thief import Thief
from tests.unit.accounts.auth.single_sign_on.steps import (
    ACCOUNT_PAGE,
    LINK_PAGE,
    NEW_ACCOUNT,
    OLD_ACCOUNT,
    OLD_EMAIL,
    arrive,
    is_signed_in,
    join,
    link,
    read_mailed_link,
)

PASSWORD_WAYS = [
    Thief.by_api,
    Thief.by_api_while_suspended,
    Thief.by_reset_link,
    Thief.by_password_grant,
    Thief.by_admin_form,
]


@pytest.mark.core
@pytest.mark.parametrize("password_login", [True, False])
def test_linking_ends_the_sessions_and_the_password(
    provider: SmallProvider, settings: Settings, alice: User, password_login: bool
) -> None:
    earlier_browser = begin_login()
    settings.PASSWORD_LOGIN, settings.REGISTRATION = password_login, "closed"
    assert is_signed_in(link(provider))
    assert not is_signed_in(earlier_browser)
    assert not User.objects.get().has_usable_password()
    assert "was linked" in deliver()[alice.email]
    assert is_signed_in(arrive(provider))


@pytest.mark.usefixtures("each_provider")
def test_a_signed_in_member_still_needs_the_password(provider: SmallProvider, alice: User) -> None:
    browser = begin_login()
    assert provider.visit(browser)["Location"] == ACCOUNT_PAGE
    assert browser.post(ACCOUNT_PAGE, OLD_ACCOUNT | {"password": PASSWORD * 2}).status_code == 422
    assert not Identity.objects.exists()
    browser.post(ACCOUNT_PAGE, OLD_ACCOUNT)
    browser.post(LINK_PAGE, read_mailed_link())
    assert Identity.objects.get().user_id == alice.id
    assert is_signed_in(browser)


@pytest.mark.usefixtures("each_provider")
def test_linking_and_later_logins_need_the_factor(provider: SmallProvider, alice: User) -> None:
    app = enrol(alice)
    browser = link(provider)
    assert not Identity.objects.exists()
    browser.post("/login/code", {"code": app.code})
    assert is_signed_in(browser)
    browser = arrive(provider)
    assert not is_signed_in(browser)
    browser.post("/login/code", {"code": app.recovery_codes[0]})
    assert is_signed_in(browser)


@pytest.mark.usefixtures("each_provider")
def test_a_passkey_is_only_a_second_step(provider: SmallProvider, alice: User) -> None:
    device = PasskeyDevice()
    device.add_in(begin_login())
    assert device.use_in(link(provider), "/login/code")["Location"] == "/home"
    assert "only by single sign-on" in device.use_in(Client()).text
    assert device.use_in(arrive(provider), "/login/code")["Location"] == "/home"


def test_a_staff_password_alone_links_nothing(
    provider: SmallProvider, settings: Settings, alice: User
) -> None:
    settings.ADMIN_TWO_FACTOR = True
    User.objects.update(is_staff=True)
    assert "enrol_staff" in arrive(provider).post(ACCOUNT_PAGE, OLD_ACCOUNT).text
    key = services.enrol_staff(user_id=alice.id).key
    browser = link(provider)
    assert not Identity.objects.exists()
    browser.post("/login/code", {"code": code_of(key)})
    assert Identity.objects.exists()


@pytest.mark.usefixtures("each_provider")
def test_a_superuser_keeps_the_password_and_has_one_identity(
    provider: SmallProvider, alice: User
) -> None:
    User.objects.update(is_superuser=True)
    link(provider)
    assert log_in(APIClient()).status_code == 200
    assert not is_signed_in(link(provider, sub="other"))
    assert Identity.objects.get().subject == "dora-1"


def test_a_suspended_member_can_only_appeal(provider: SmallProvider, alice: User) -> None:
    services.suspend(user_id=alice.id)
    assert link(provider).get("/suspended").status_code == 200
    assert arrive(provider).get("/suspended").status_code == 200
    assert not Login.objects.exists()


@pytest.mark.parametrize("is_superuser", [False, True])
@pytest.mark.parametrize("reason", ["linked", "no passwords"])
@pytest.mark.parametrize("attempt", PASSWORD_WAYS)
def test_only_a_superuser_bypasses_the_provider(
    provider: SmallProvider,
    settings: Settings,
    alice: User,
    attempt: Callable[[Thief], bool],
    reason: str,
    is_superuser: bool,
) -> None:
    settings.OAUTH_PASSWORD_GRANT = True
    thief = Thief(alice)
    User.objects.update(is_superuser=is_superuser)
    if reason == "linked":  # a former superuser still has a password
        Identity.objects.create(user_id=alice.id, issuer=provider.url, subject="dora-1")
    else:
        settings.PASSWORD_LOGIN = False
    assert attempt(thief) is is_superuser


def test_a_site_without_passwords_refuses_registration(
    provider: SmallProvider, settings: Settings
) -> None:
    settings.PASSWORD_LOGIN = False
    assert (
        APIClient().post("/users/register", NEW_ACCOUNT | {"password": PASSWORD}).status_code == 403
    )
    assert Client().get("/api/v2/instance").json()["registrations"]["enabled"] is False
    assert is_signed_in(join(provider))


@pytest.mark.parametrize("is_verified", [True, False])
def test_a_linked_account_gets_no_password(provider: SmallProvider, is_verified: bool) -> None:
    join(provider, email_verified=is_verified)
    services.forgot_password(email="dora@example.com")
    text = deliver()["dora@example.com"]
    assert "only by single sign-on" in text
    assert "/forgot" not in text
    assert ("/release" in text) is not is_verified
    with pytest.raises(Conflict):
        services.set_password(user_id=User.objects.get().id, new_password=PASSWORD)


@pytest.mark.parametrize("form", [OLD_ACCOUNT, NEW_ACCOUNT])
def test_the_form_works_only_for_the_person_whom_it_names(
    provider: SmallProvider, alice: User, form: dict[str, str]
) -> None:
    browser = arrive(provider)
    assert browser.get(ACCOUNT_PAGE).text.count('name="subject" value="dora-1"') == 2
    provider.visit(browser, sub="other", email=OLD_EMAIL)  # in another tab
    response = browser.post(ACCOUNT_PAGE, form | {"subject": "dora-1"}, follow=True)
    assert "Somebody else has logged in" in response.text
    assert not Identity.objects.exists()
    browser.post(ACCOUNT_PAGE, form | {"subject": "other"})
    assert Identity.objects.get().subject == "other"
