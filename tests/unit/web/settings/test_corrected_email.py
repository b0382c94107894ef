"""An administrator changes a member's e-mail address."""

import pytest
from django.test import Client

from accounts.mail import texts
from accounts.models import QueuedMail, User
from accounts.services.auth import password_reset
from tests.support.factories import UserFactory
from tests.support.features.mailbox import deliver
from tests.support.features.moderation import make_moderator

USERS = "/admin/accounts/user/"
MISTYPED, CORRECT = "dora@exmaple.com", "dora@example.com"
NOTICE = "An administrator changed your e-mail address"


@pytest.fixture
def dora(db):
    return UserFactory.create(username="dora", email=MISTYPED, email_state="unconfirmed")


def correct(client, user, **changes):
    form = {"email": CORRECT, "reason": "She asked at the meeting"}
    page = client.post(f"{USERS}{user.id}/change_email/", form | changes, follow=True)
    user.refresh_from_db()
    return page.text


@pytest.mark.parametrize("state", ["unconfirmed", "released"])
def test_it_stays_unconfirmed_gets_a_link_and_is_logged(superuser, dora, state):
    User.objects.filter(id=dora.id).update(email_state=state)
    QueuedMail.objects.create(kind="registered", email=MISTYPED, user_id=dora.id)

    correct(superuser, dora)

    assert (dora.email, dora.email_state) == (CORRECT, "unconfirmed")
    assert QueuedMail.objects.get().email == CORRECT
    assert "She asked at the meeting" in superuser.get(f"{USERS}{dora.id}/history/").text


def test_home_tells_the_member_on_a_site_without_mail(superuser, dora, visit, settings):
    settings.DEFAULT_FROM_EMAIL = ""
    correct(superuser, dora)
    client = visit(dora)
    client.get("/home")
    assert NOTICE in client.get("/home").text

    client.post("/settings/email/pending", {"dismiss": ""})

    assert "e-mail address" not in client.get("/home").text
    assert "Check your e-mail address" not in visit(dora).get("/home").text


def test_the_address_cannot_be_trusted_even_after_its_notice_is_dismissed(superuser, dora, visit):
    correct(superuser, dora)
    visit(dora).post("/settings/email/pending", {"dismiss": ""})

    form = {"action": "trust_email", "_selected_action": dora.id}
    page = superuser.post(USERS, form, follow=True).text

    assert "only the member can confirm it" in page
    assert not User.objects.get(id=dora.id).has_trusted_email


def test_confirming_the_address_ends_the_notice(superuser, dora, visit):
    correct(superuser, dora)
    client = visit(dora)
    client.get("/home")
    assert NOTICE in client.get("/home").text

    client.post("/settings/email/confirm", {"link": texts.make_link(dora.id, CORRECT)})

    assert NOTICE not in client.get("/home").text


def test_home_has_one_notice_about_the_change(superuser, dora, visit):
    correct(superuser, dora)

    home = visit(dora).get("/home").text

    assert "@founder changed the e-mail address" in home
    assert "Check your e-mail address" in home
    assert NOTICE not in home


@pytest.mark.in_process  # reads the mails of this process
def test_the_mails_to_the_new_address_say_who_gave_it(superuser, dora, visit):
    correct(superuser, dora)
    assert "An administrator gave the account @dora this address" in deliver()[CORRECT]

    visit(dora).post("/settings/email/pending")

    assert "An administrator gave the account @dora this address" in deliver()[CORRECT]


def test_links_in_the_wrong_mailbox_stop_working(superuser, dora, client):
    reset = {"link": password_reset.make_link(dora), "new_password": "a stranger's choice"}
    release = {"link": texts.make_link(dora.id, MISTYPED)}

    correct(superuser, dora)

    assert client.post("/forgot", reset).status_code == 422
    assert client.post("/users/email/release", release, "application/json").status_code == 422


@pytest.mark.parametrize(
    ("changes", "problem"),
    [
        ({"reason": " "}, "is required"),
        ({"email": "dora@exä\u2603mple.com"}, "not an e-mail address"),
        ({"email": "ALICE@example.com"}, "another account"),
        ({"email": MISTYPED}, "present address"),
    ],
)
def test_bad_input_changes_nothing(superuser, dora, alice, changes, problem):
    assert problem in correct(superuser, dora, **changes)
    assert (dora.email, dora.session_epoch) == (MISTYPED, 0)


@pytest.mark.parametrize("state", ["confirmed", "assumed"])
def test_a_trusted_address_is_told_and_keeps_its_waiting_warnings(superuser, dora, state):
    User.objects.filter(id=dora.id).update(email_state=state)
    QueuedMail.objects.create(kind="password_link", email=MISTYPED, user_id=dora.id)

    correct(superuser, dora)

    assert (dora.email, dora.email_state) == (CORRECT, "unconfirmed")
    mails = QueuedMail.objects.filter(email=MISTYPED).order_by("id")
    assert [mail.kind for mail in mails] == ["password_link", "changed_by_staff"]


def test_administrators_change_their_own_trusted_address_only_in_the_settings(superuser):
    administrator = User.objects.get(is_superuser=True)

    correct(superuser, administrator)

    assert administrator.email != CORRECT


def test_a_moderator_cannot_correct_an_address(dora):
    client = Client()
    client.force_login(make_moderator("mona"))

    assert "Change the e-mail address" not in correct(client, dora)
    assert dora.email == MISTYPED
