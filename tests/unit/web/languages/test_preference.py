"""A member's language follows them to other browsers, and into their mails and pushes."""

import json

import pytest
from django.core.mail import EmailMessage
from django.test import Client
from django.utils import translation
from pytest_django import Settings

from accounts import services
from accounts.mail import texts
from accounts.models import Application, Preferences, User
from accounts.selectors import get_preferences
from accounts.services.former_members import send_data
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.jobs import export
from tests.support.features.mailbox import deliver
from tests.support.features.push import PushService, push_service  # noqa: F401 fixture
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain, SignIn
from tests.support.languages import find_latin_words, translate
from tests.support.visitors.third_party import app_of
from tests.unit.notifications.push.conftest import subscribe
from tests.unit.web.conftest import Visit

pytestmark = pytest.mark.django_db

SIGN_UP = {"username": "dora", "email": "dora@example.com", "password": PASSWORD, "reason": "猫"}
ENGLISH = {"Accept-Language": "en"}


@pytest.fixture(autouse=True)
def _site(generated_language: str, settings: Settings) -> None:
    settings.DEFAULT_FROM_EMAIL, settings.SITE_URL = "site@example.com", "https://club.example"
    settings.SITE_NAME = "猫"


def choose(browser: Client, language: str) -> None:
    assert browser.post("/settings/language", {"language": language}).status_code == 302


def language_of(browser: Client) -> str:
    return browser.get("/about").headers["Content-Language"]


def is_english(text: str) -> bool:
    return bool(find_latin_words(text))


def test_a_choice_follows_a_member_to_another_browser(alice: User, visit: Visit) -> None:
    choose(visit(alice), "en")

    assert language_of(visit(alice)) == "en"
    assert language_of(Client()) == "ru"


def test_a_strangers_choice_is_kept_at_the_log_in_unless_the_account_has_one(
    alice: User, bob: User, settings: Settings
) -> None:
    settings.MEMBERS_ONLY = True
    services.update_preferences(user_id=bob.id, page_language="ru")
    alices, bobs = Client(), Client()
    for user, browser in ((alice, alices), (bob, bobs)):
        choose(browser, "en")
        browser.post("/login", {"email": user.email, "password": PASSWORD})

    assert (language_of(alices), get_preferences(alice.id).page_language) == ("en", "en")
    assert (language_of(bobs), get_preferences(bob.id).page_language) == ("ru", "ru")


def test_a_browsers_next_member_does_not_inherit_the_language(
    alice: User, bob: User, client: Client
) -> None:
    choose(client, "en")
    client.post("/login", {"email": alice.email, "password": PASSWORD})
    client.post("/logout")
    assert language_of(client) == "en"

    client.post("/login", {"email": bob.email, "password": PASSWORD})

    assert (language_of(client), get_preferences(bob.id).page_language) == ("ru", "")


def test_the_chooser_refuses_other_languages_and_other_sites(client: Client) -> None:
    response = client.post("/settings/language", {"language": "ja"}, follow=True)
    assert translate("This site does not offer that language.") in response.text
    assert "django_language" not in client.cookies

    response = client.post("/settings/language", {"language": "en", "next": "https://a.example/"})
    assert response.headers["Location"] == "/settings"


@pytest.mark.parametrize("path", ["/login", "/settings"])
def test_the_chooser_appears_only_with_several_languages(
    client: Client, settings: Settings, path: str
) -> None:
    assert "Русский" in client.get(path).text
    settings.LANGUAGES = [("en", "English")]
    assert "/settings/language" not in client.get(path).text


@pytest.mark.parametrize(("accepted", "expects_english"), [("en", True), ("ru", False)])
def test_the_first_mail_has_the_language_of_the_sign_up(
    client: Client, accepted: str, expects_english: bool
) -> None:
    client.post("/signup", SIGN_UP, headers={"Accept-Language": accepted})

    assert is_english(deliver()["dora@example.com"]) == expects_english
    assert client.cookies["django_language"].value == accepted


def test_a_sign_up_chooses_nothing_in_the_api_or_on_a_site_with_one_language(
    client: Client, settings: Settings
) -> None:
    client.post("/users/register", SIGN_UP, "application/json", headers=ENGLISH)
    assert not is_english(deliver()["dora@example.com"])
    settings.LANGUAGES = [("en", "English")]
    client.post("/signup", SIGN_UP | {"username": "emil", "email": "emil@example.com"})

    assert User.objects.filter(username="emil").exists()
    assert not Preferences.objects.exists()


@pytest.mark.parametrize("decide", [services.approve_application, services.refuse_application])
def test_an_applicant_reads_the_decision_in_their_language(
    client: Client, settings: Settings, decide
) -> None:
    settings.REGISTRATION = "approval"
    client.post("/signup", SIGN_UP, headers=ENGLISH)
    with translation.override("ru"):  # the moderator's language
        decide(Application.objects.get())

    assert is_english(deliver()["dora@example.com"])


def test_a_mail_has_the_recipients_language_and_never_the_requests(
    alice: User, bob: User, client: Client
) -> None:
    services.update_preferences(user_id=alice.id, page_language="en")
    services.update_preferences(user_id=bob.id, page_language="fr")  # the site has dropped it
    client.post("/forgot", {"email": alice.email})
    client.post("/forgot", {"email": bob.email}, headers=ENGLISH)

    mails = deliver()

    assert (is_english(mails[alice.email]), is_english(mails[bob.email])) == (True, False)


def test_a_suspended_members_mail_has_their_language(alice: User) -> None:
    User.objects.filter(id=alice.id).update(email_state="confirmed")
    services.update_preferences(user_id=alice.id, page_language="en")
    services.suspend(user_id=alice.id)

    send_data(user_id=alice.id, maker=UserFactory.create(is_staff=True, is_superuser=True))

    assert is_english(deliver()[alice.email])


def test_every_mail_is_translated(mailoutbox: list[EmailMessage]) -> None:
    names = "author group link links member reset_link subject summary text time tweet_id"
    values = dict.fromkeys(names.split(), "1") | {"unsubscribe_url": "https://club.example/1"}
    with texts.in_language_of(None):
        for kind in texts.TEXTS:
            texts.send(kind, email="alice@example.com", username="alice", **values)

    assert len(mailoutbox) == len(texts.TEXTS)
    assert find_latin_words(" ".join(f"{mail.subject} {mail.body}" for mail in mailoutbox)) == set()
    assert all(mail.message().as_bytes() for mail in mailoutbox)


def test_each_push_has_its_recipients_language(
    alice: User,
    bob: User,
    carol: User,
    visit: Visit,
    push_service: PushService,  # noqa: F811 fixture
) -> None:
    services.update_preferences(user_id=bob.id, page_language="en")
    bobs_browser = subscribe(visit(bob), push_service.add_device())
    alices_app = push_service.add_device()
    alerts = {"alerts": {"mention": True}}
    app_of(alice).post("push/subscription", subscription=alices_app.subscription, data=alerts)

    Person(carol).post("@alice @bob")

    assert push_service.titles(bobs_browser) == ["carol mentioned you"]
    [push] = push_service.read(alices_app)
    assert push["title"] == f"carol {translate('mentioned you')}"
    assert push["preferred_locale"] == "ru"


def test_an_export_has_the_language(alice: User, sign_in: SignIn) -> None:
    services.update_preferences(user_id=alice.id, page_language="en")

    archive = export(sign_in(alice))

    assert json.loads(archive.read("app_settings.jsonl"))["page_language"] == "en"


def test_the_language_is_deleted_with_the_account(alice: User, bob: User, drain: Drain) -> None:
    for user in (alice, bob):
        services.update_preferences(user_id=user.id, page_language="en")

    services.delete_user(user_id=alice.id)
    drain()

    assert list(Preferences.objects.values_list("user_id", "page_language")) == [(bob.id, "en")]
