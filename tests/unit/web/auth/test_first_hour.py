"""A newcomer's way from the sign-up to a feed with tweets."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from accounts import services
from accounts.mail import texts
from accounts.models import Application, User
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.timelines import Person
from tests.support.features.uploads import tiny_image

FORM = {"username": "dora", "email": "dora@example.com", "password": PASSWORD}


@pytest.mark.core
def test_a_newcomer_chooses_a_name_and_an_avatar_and_finds_tweets(alice):
    Person(alice).post("the first snow")
    browser = Client()
    assert browser.post("/signup", FORM)["Location"] == "/welcome"

    avatar = SimpleUploadedFile("me.jpg", tiny_image())
    people = browser.post("/welcome", {"display_name": "Dora", "avatar": avatar}, follow=True)

    dora = User.objects.get(username="dora")
    assert (dora.display_name, bool(dora.avatar)) == ("Dora", True)
    assert "/@alice/follow" in people.text  # although nobody follows her yet
    assert "the first snow" in browser.get("/home").text.partition('id="others"')[2]


def test_the_welcome_offers_to_import_tweets_and_not_follows_of_other_sites(alice):
    browser = Client()
    browser.post("/signup", FORM)

    people = browser.post("/welcome", {"display_name": "Dora"}, follow=True)

    assert "import your posts from X or Mastodon" in people.text


@pytest.mark.parametrize(
    ("username", "problem"),
    [
        ("dora m", "A username has no spaces. Try dora_m."),
        ("dörte", "Use only the letters a to z, digits, dots, hyphens and underscores."),
        ("dörte m", "Use only the letters a to z, digits, dots, hyphens and underscores."),
        ("dora.", "A username cannot begin or end with a dot or a hyphen."),
    ],
)
def test_a_refused_username_gets_one_short_sentence(db, username, problem):
    page = Client().post("/signup", FORM | {"username": username}).text

    assert problem in page
    assert PASSWORD not in page


@pytest.mark.parametrize("name", ["alice", "@Alice", "ALICE@example.com"])
def test_the_site_and_the_admin_take_the_username_or_the_address(alice, name):
    User.objects.update(is_staff=True)

    assert Client().post("/login", {"email": name, "password": PASSWORD}).status_code == 302
    form = {"username": name, "password": PASSWORD}
    assert Client().post("/admin/login/", form).status_code == 302


def test_a_second_device_learns_of_the_confirmation(db, visit):
    user = UserFactory.create(email_state="unconfirmed")
    phone, laptop = visit(user), visit(user)
    link = {"link": texts.make_link(user.id, user.email)}
    assert "not confirmed yet" in laptop.get("/home").text

    phone.post("/settings/email/confirm", link)

    assert "not confirmed yet" not in laptop.get("/home").text
    assert "already confirmed" in laptop.post("/settings/email/confirm", link, follow=True).text


def test_an_approved_applicant_is_welcomed_at_the_first_log_in(db, settings):
    settings.REGISTRATION = "approval"
    Client().post("/signup", FORM | {"reason": "To read along."})
    services.approve_application(Application.objects.get())

    assert Client().post("/login", {"email": "dora", "password": PASSWORD}).url == "/welcome"
