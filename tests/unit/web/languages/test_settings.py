"""The pages for logging in, signing up and the settings speak the reader's language."""

import pytest
from django.test import Client

from accounts.models import User
from tests.support.factories import PASSWORD
from tests.support.languages import find_latin_words, read_page, translate
from tests.unit.web.conftest import Visit

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("generated_language")]

NAMES = ("Microblog", "testserver")
DORA = {"username": "dora", "email": "dora@example.com", "password": PASSWORD}


@pytest.mark.parametrize(
    "path",
    ["/login", "/signup", "/forgot", "/settings", "/about", "/about/rules", "/about/offline"],
)
def test_a_strangers_page_has_no_english(client: Client, path: str) -> None:
    response = client.get(path)

    assert response.status_code == 200
    assert find_latin_words(read_page(response.text), allowed=NAMES) == set()


@pytest.mark.parametrize(
    "path",
    [
        "/settings",
        "/settings/apps",
        "/settings/apps/token",
        "/settings/auto-deletion",
        "/settings/auto-deletion?after_days=30&keep_pinned=on&keep_from_likes=5",
        "/settings/delete",
        "/settings/email",
        "/settings/moderation",
        "/settings/notifications",
        "/settings/password",
        "/settings/reports",
        "/settings/security",
        "/settings/security/codes",
        "/settings/username",
    ],
)
def test_a_settings_page_has_no_english(alice: User, visit: Visit, path: str) -> None:
    response = visit(alice).get(path)

    assert response.status_code == 200
    assert find_latin_words(read_page(response.text), allowed=NAMES) == set()


def test_a_sign_up_names_the_rule_that_the_username_breaks(client: Client) -> None:
    response = client.post("/signup", DORA | {"username": "dora m"})

    assert translate("has no spaces") in response.text
    assert "dora_m" in response.text


def test_a_sign_up_with_a_taken_address_offers_a_link(client: Client) -> None:
    Client().post("/signup", DORA | {"username": "other"})

    assert translate("Is it your address?") in client.post("/signup", DORA).text


def test_an_rss_feed_stays_english(client: Client, alice: User, visit: Visit) -> None:
    visit(alice).post("/compose", {"content": "It was the butler", "content_warning": "Spoiler"})

    assert "Content warning: Spoiler" in client.get("/@alice/rss").text


def test_the_service_worker_changes_with_the_language(client: Client) -> None:
    translated_worker = client.get("/sw.js").text
    client.cookies["django_language"] = "en"

    assert client.get("/sw.js").text != translated_worker
