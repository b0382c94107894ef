"""An administrator takes an account back from a thief who has linked it to single sign-on."""

import pytest
from django.test import Client

from accounts import services
from accounts.models import Identity, User
from accounts.oidc.claims import Claims
from moderation.models import LogEntry
from tests.support.factories import UserFactory
from tests.support.features.factors import enrol
from tests.support.features.mailbox import deliver
from tests.support.features.moderation import make_moderator
from tests.unit.accounts.admin.test_interventions import REASON, USERS, lock_thief_out
from tests.unit.accounts.auth.test_reclaiming import NEW_PASSWORD, OWN, THIEFS, age, reclaim, steal

pytestmark = pytest.mark.in_process  # reads the mails of this process

ISSUER = "https://id.example"


@pytest.fixture
def dora(db: None) -> User:
    return UserFactory.create(username="dora", email=OWN, email_state="confirmed")


@pytest.fixture
def without_passwords(browser: Client, settings) -> None:
    settings.OIDC_ISSUER, settings.OIDC_NAME, settings.PASSWORD_LOGIN = ISSUER, "School", False


def link(user: User, subject: str) -> None:
    services.link_identity(User.objects.get(id=user.id), Claims(ISSUER, subject))


def post(browser: Client, member: User, task: str, **values: str) -> str:
    return browser.post(f"{USERS}{member.id}/{task}/", REASON | values, follow=True).text


def test_an_administrator_recovers_the_account_after_15_days(browser, dora, drain) -> None:
    own_link = steal(enrol(dora).client)
    link(dora, "thief")
    age(15)
    assert reclaim(own_link).status_code == 422
    deliver()

    post(browser, dora, "unlink_sso")
    assert "/forgot" not in deliver()[THIEFS]
    form = {"link": lock_thief_out(browser, dora), "new_password": NEW_PASSWORD}
    post(browser, dora, "reset_factors")
    Client().post("/forgot", {"email": THIEFS})
    services.mail_links()
    assert "/forgot?link=" not in deliver()[THIEFS]
    post(browser, dora, "change_email", email=OWN)
    home = Client().post("/forgot", form, follow=True).text

    assert "@founder unlinked single sign-on from your account" in home
    assert not Identity.objects.exists()
    drain()
    assert LogEntry.objects.filter(moderator="founder", detail="unlinked single sign-on").exists()


@pytest.mark.usefixtures("without_passwords")
def test_without_passwords_the_account_is_linked_to_its_owner(browser: Client, dora: User) -> None:
    link(dora, "thief")
    assert "This site has no passwords" in browser.get(f"{USERS}{dora.id}/unlink_sso/").text

    assert "Link single sign-on" in post(browser, dora, "unlink_sso")
    post(browser, dora, "link_sso", subject="dora-at-school")

    assert Identity.objects.get(user_id=dora.id).subject == "dora-at-school"
    records = User.objects.get(id=dora.id).list_interventions()
    assert [record["kind"] for record in records] == ["unlinked_sso", "linked_sso"]


@pytest.mark.usefixtures("without_passwords")
def test_a_person_gets_no_second_account(browser: Client, dora: User, alice: User) -> None:
    link(alice, "alice-at-school")

    page = post(browser, dora, "link_sso", subject="alice-at-school")

    assert "already has the linked account @alice" in page
    assert not User.objects.get(id=dora.id).interventions


def test_an_account_with_a_password_has_neither_button(browser: Client, dora: User) -> None:
    assert "single sign-on" not in browser.get(f"{USERS}{dora.id}/change/").text
    assert "make a password link instead" in post(browser, dora, "link_sso", subject="x")
    assert "is not linked" in post(browser, dora, "unlink_sso")


def test_a_moderator_cannot_unlink(dora: User) -> None:
    link(dora, "dora-at-school")
    moderator = Client()
    moderator.force_login(make_moderator("mona"))

    assert moderator.post(f"{USERS}{dora.id}/unlink_sso/", REASON).status_code == 403
