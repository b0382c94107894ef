"""A club invites its members, finds them in the admin, and hands the site over."""

import pytest
from django.contrib.auth.models import Group
from django.test import Client
from django.utils import timezone

from accounts.models import Invitation, QueuedMail, User
from tests.support.factories import PASSWORD, UserFactory

USERS, INVITATIONS = "/admin/accounts/user/", "/admin/accounts/invitation/"


@pytest.fixture
def invitation(superuser, settings):
    settings.REGISTRATION = "closed"
    return Invitation.objects.create(note="Spring meeting", max_uses=30, created_by="founder")


def join(name, code=""):
    client = Client()
    form = {"username": name, "email": f"{name}@example.com", "password": PASSWORD}
    assert client.post("/signup", form | {"invitation": code}).url == "/welcome"
    return client


def test_all_who_are_invited_get_their_mail_on_one_network(invitation, rates):
    rates(confirm="20/hour")

    *_, last = [join(f"member{number}", invitation.code) for number in range(23)]

    assert QueuedMail.objects.count() == 23
    assert "Look in your mailbox" in last.get("/welcome").text
    assert "on its way" in last.post("/settings/email/pending", follow=True).text


@pytest.mark.parametrize("path", ["/welcome", "/home"])
def test_the_page_says_that_no_mail_was_sent_until_one_is(db, rates, path):
    rates(confirm="1/hour")
    join("first")
    late = join("late")
    assert "We could not send" in late.get(path).text
    assert "Look in your mailbox" not in late.get(path).text

    rates()
    late.post("/settings/email/pending")

    assert "We could not send" not in late.get(path).text


def test_an_account_made_by_a_command_is_promised_no_mail(db, visit):
    user = User.objects.create_superuser("founder", "founder@example.com", PASSWORD)

    assert "Look in your mailbox" not in visit(user).get("/welcome").text


def test_an_invitation_cannot_end_in_the_past(superuser):
    form = {"max_uses": 1, "expires_at": "2020-01-01T10:00"}

    assert "in the future" in superuser.post(f"{INVITATIONS}add/", form).text
    assert not Invitation.objects.exists()


def test_the_admin_names_the_invitation_even_after_its_deletion(superuser, invitation):
    join("dora", invitation.code)
    invitation.delete()
    dora = User.objects.get(username="dora")

    assert "Spring meeting" in superuser.get(USERS).text
    assert "Spring meeting" in superuser.get(f"{USERS}{dora.id}/change/").text


@pytest.mark.parametrize("query", ["Dora", "müller", "dora mü", "D", "rower"])
def test_the_admin_finds_a_member_by_either_name(superuser, query):
    dora = UserFactory.create(username="rower7", display_name="Dora Müller")

    page = superuser.get(USERS, {"q": query})

    assert list(page.context["cl"].result_list) == [dora]
    assert "Dora Müller" in page.text


@pytest.mark.parametrize("role", ["member", "group:Editors"])
def test_stepping_down_counts_the_open_invitations(superuser, invitation, role):
    Group.objects.create(name="Editors")
    UserFactory.create(is_staff=True, is_superuser=True)
    Invitation.objects.create(created_by="founder", expires_at=timezone.now())
    founder = User.objects.get(username="founder")

    page = superuser.post(f"{USERS}{founder.id}/change/", {"role": role}, follow=True)

    assert "1 open invitation was withdrawn" in page.text
    assert not Invitation.objects.exists()
    assert page.redirect_chain[-1] == ("/home", 302)
    assert "You no longer administer this site." in page.text
    assert "<span>Admin</span>" not in page.text


def test_the_link_to_the_admin_follows_the_role(alice, visit):
    client = visit(alice)
    User.objects.update(is_staff=True, is_superuser=True)
    client.get("/moderate")
    assert "<span>Admin</span>" in client.get("/home").text

    User.objects.update(is_staff=False, is_superuser=False)
    page = client.get("/moderate", follow=True).text

    assert "no longer" in page
    assert '"/moderate"' not in page
    assert client.get("/moderate").status_code == 404
