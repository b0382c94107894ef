"""The pages for new accounts, e-mail addresses and the administrator's texts."""

import pytest
from django.test import Client
from pytest_django import Settings

from accounts.models import SitePage, User
from tests.support.factories import PASSWORD
from tests.support.features.mailbox import deliver, link_in
from tests.unit.web.conftest import Visit

pytestmark = pytest.mark.django_db

DORA = {"username": "dora", "email": "dora@example.com", "password": PASSWORD}


def test_pages_remind_until_the_address_is_confirmed(client: Client) -> None:
    client.post("/signup", DORA)
    form = {"link": link_in(deliver()[DORA["email"]])}
    client.get("/settings/email/confirm", form)
    assert "not confirmed" in client.get("/home").text

    home = client.post("/settings/email/confirm", form, follow=True).text

    assert "Your address is confirmed" in home
    assert "not confirmed" not in home


@pytest.mark.parametrize(("state", "is_reminded"), [("unconfirmed", False), ("assumed", True)])
def test_only_a_new_account_learns_at_once_of_a_confirmation_on_another_device(
    alice: User, visit: Visit, state: str, is_reminded: bool
) -> None:
    User.objects.filter(id=alice.id).update(email_state=state)
    alice.refresh_from_db()
    client = visit(alice)
    assert "not confirmed" in client.get("/home").text

    User.objects.filter(id=alice.id).update(email_state="confirmed")

    assert ("not confirmed" in client.get("/home").text) == is_reminded


def test_a_change_of_address_keeps_this_browser_logged_in(alice: User, visit: Visit) -> None:
    client = visit(alice)
    assert "Cancel the change" in client.post("/settings/email", DORA, follow=True).text
    deliver()
    client.post("/settings/email/pending")

    client.post("/settings/email/confirm", {"link": link_in(deliver()[DORA["email"]])})

    assert "dora@example.com</b>. It is confirmed" in client.get("/settings/email").text


def test_a_taken_address_is_freed_by_a_press(client: Client) -> None:
    other = Client()
    other.post("/signup", DORA | {"username": "other"})
    form = {"link": link_in(deliver()[DORA["email"]], "release")}
    client.get("/release", form)
    assert "Is it your address?" in client.post("/signup", DORA).text

    client.post("/release", form)

    assert client.post("/signup", DORA).status_code == 302
    assert "log in with your username" in other.get("/settings/email").text


def test_the_form_follows_the_kind_of_registration(client: Client, settings: Settings) -> None:
    assert "Why do you" not in client.get("/signup").text
    settings.REGISTRATION = "approval"
    assert "Why do you" in client.get("/signup").text
    sent = client.post("/signup", DORA | {"reason": "Bread"}, follow=True)
    assert "Your application is in" in sent.text
    assert "session" not in client.cookies
    settings.REGISTRATION = "closed"
    assert "Registration is closed" in client.get("/signup").text


def test_the_administrators_text_stays_text(client: Client) -> None:
    text = '# <em>Rules\r\n- <em>one\r\n\r\n<em>Ask a@example.com https://example.com/"><em>'
    SitePage.objects.create(name="rules", text=text)

    page = client.get("/about/rules").text

    assert "<em>" not in page
    assert "&lt;em&gt;Rules</h2>" in page
    assert "<li>&lt;em&gt;one</li>" in page
    assert 'href="mailto:a@example.com"' in page
    assert "Not written yet" in client.get("/about/contact").text
