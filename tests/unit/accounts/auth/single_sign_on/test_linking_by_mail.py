"""A password alone does not link an account: the owner of its mailbox must agree."""

from typing import Any

import pytest
from django.test import Client
from pytest_django import Settings

from accounts import services
from accounts.mail import texts
from accounts.models import EmailState, Identity, QueuedMail, User
from tests.support.factories import PASSWORD
from tests.support.fixture_types import Rates
from tests.support.servers.small_provider import SmallProvider
from tests.unit.accounts.auth.single_sign_on.steps import (
    ACCOUNT_PAGE,
    LINK_PAGE,
    OLD_ACCOUNT,
    OLD_EMAIL,
    age_steps,
    arrive,
    is_signed_in,
    link,
    read_mailed_link,
)

pytestmark = pytest.mark.usefixtures("alice")


@pytest.fixture
def waiting(provider: SmallProvider) -> Client:
    """The browser of somebody who has given the password of alice."""
    return link(provider, email="dora@example.com")


@pytest.mark.parametrize("is_superuser", [False, True])
@pytest.mark.parametrize(
    "claims", [{"email": "thief@example.com"}, {"email": OLD_EMAIL, "email_verified": False}]
)
def test_a_stolen_password_links_nothing(
    provider: SmallProvider, claims: dict[str, Any], is_superuser: bool
) -> None:
    User.objects.update(is_superuser=is_superuser)
    thief = link(provider, **claims)
    assert not Identity.objects.exists()
    assert not is_signed_in(thief)
    assert User.objects.get().check_password(PASSWORD)
    assert "Look in your mailbox" in thief.get(ACCOUNT_PAGE).text


@pytest.mark.usefixtures("each_provider")
def test_the_mailed_link_finishes_the_login_and_keeps_its_destination(
    provider: SmallProvider,
) -> None:
    browser = arrive(provider, "next=/bookmarks")
    browser.post(ACCOUNT_PAGE, OLD_ACCOUNT)
    form = read_mailed_link()
    age_steps(minutes=55)
    assert "dora@example.com" in browser.get(LINK_PAGE, form).text
    assert not Identity.objects.exists()  # mail scanners open links, too
    assert browser.post(LINK_PAGE, form)["Location"] == "/bookmarks"
    assert is_signed_in(browser)
    assert Identity.objects.get().subject == "dora-1"
    assert "linked already" in browser.get(LINK_PAGE, form, follow=True).text


def test_the_link_works_only_in_the_browser_that_gave_the_password(
    provider: SmallProvider, waiting: Client
) -> None:
    form = read_mailed_link()
    assert "only in the browser" in Client().post(LINK_PAGE, form).text
    assert "only in the browser" in arrive(provider).post(LINK_PAGE, form).text
    assert not Identity.objects.exists()
    waiting.post(LINK_PAGE, form)
    assert is_signed_in(waiting)


def test_no_other_link_does(waiting: Client, alice: User, bob: User) -> None:
    confirmation = texts.make_link(alice.id, alice.email)
    of_bob = texts.make_link(bob.id, bob.email, texts.LINKING)
    for token in (confirmation, of_bob, "nonsense", ""):
        assert waiting.post(LINK_PAGE, {"link": token}).status_code == 422
    assert not Identity.objects.exists()


@pytest.mark.parametrize("change", ["password", "time", "role", "deletion"])
def test_a_change_in_between_cancels_the_link(
    waiting: Client, settings: Settings, alice: User, change: str
) -> None:
    form, settings.ADMIN_TWO_FACTOR = read_mailed_link(), True
    {
        "password": lambda: services.set_password(user_id=alice.id, new_password=PASSWORD * 2),
        "time": lambda: age_steps(minutes=61),
        "role": lambda: User.objects.update(is_staff=True),
        "deletion": lambda: services.delete_user(user_id=alice.id),
    }[change]()
    assert waiting.post(LINK_PAGE, form).status_code == 422
    assert not Identity.objects.exists()


def test_the_form_mails_again_within_a_limit(provider: SmallProvider, rates: Rates) -> None:
    rates(confirm_account="2/day", confirm="1/day")  # a whole school shares one IP address
    browser = arrive(provider)
    statuses = [browser.post(ACCOUNT_PAGE, OLD_ACCOUNT).status_code for _ in range(3)]
    assert (statuses, QueuedMail.objects.count()) == ([302, 302, 422], 2)
    browser.post(LINK_PAGE, read_mailed_link())
    assert is_signed_in(browser)


@pytest.mark.parametrize("lack", ["mail", "confirmation"])
def test_the_password_suffices_if_no_mail_can_reach_the_owner(
    provider: SmallProvider, settings: Settings, lack: str
) -> None:
    if lack == "mail":
        settings.DEFAULT_FROM_EMAIL = ""
    else:
        User.objects.update(email_state=EmailState.UNCONFIRMED)
    assert is_signed_in(link(provider, email="dora@example.com"))
