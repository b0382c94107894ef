"""The scripts' texts, and the catalogue that translates them."""

import json
import re
from pathlib import Path

import pytest
from django.test import Client
from pytest_django import Settings
from selectolax.lexbor import LexborHTMLParser

from accounts.models import User
from deploy.translations import sources
from deploy.translations.catalogues import list_forms
from tests.support.languages import translate
from tests.support.visitors.visible_text import read_page, read_script
from tests.unit.web.conftest import Visit

pytestmark = pytest.mark.django_db

SCRIPTS = [*sources.list_scripts(), sources.ROOT / "web/service_worker.js"]
MARKED_TEXT = re.compile(r'\b[np]?gettext\(((?:"[^"\n]*"(?:, )?)*)')
# Only developers read these.
DIAGNOSTIC = re.compile(r"(console\.warn|new Error)\(.*")
# A capitalized word, two plain words in a row, or a word before punctuation.
PROSE = re.compile(r"^[A-Z][a-z]+\b(?!-)|(?<!\S)[a-z]+ [a-z]+(?![\w:=\[-])|[a-z][.?…]$")
# These are keys, selectors and classes.
NOT_PROSE = {
    *("Enter", "Escape", "Files", "Key", "Notification", "Slash", "Tab"),
    *("field error", "main input[type=search]"),
}


def find_unmarked(source: str) -> list[str]:
    source = DIAGNOSTIC.sub("", MARKED_TEXT.sub("(", source))
    texts = (text.strip() for literal in read_script(source) for text in read_page(literal))
    return [text for text in texts if PROSE.search(text) and text not in NOT_PROSE]


def list_script_urls(html: str) -> list[str]:
    return [script.attributes["src"] for script in LexborHTMLParser(html).css("script[src]")]


def test_no_script_has_prose_outside_a_translation() -> None:
    assert [(path.name, text) for path in SCRIPTS for text in find_unmarked(path.read_text())] == []


@pytest.mark.parametrize(
    "source",
    [
        'toast("Posted")',
        'toast(gettext("Sent"), { label: "Open the chat" })',
        "label = `${number} new posts`",
        'dialog.innerHTML = `<button aria-label="Close"></button>`',
    ],
)
def test_unmarked_prose_is_found(source: str) -> None:
    assert len(find_unmarked(source)) == 1


def test_every_marked_text_is_extracted() -> None:
    """Babel misses a call among the values of another, and one in an HTML attribute."""
    extracted = {
        (Path(file).name, text)
        for message in sources.extract_texts("djangojs")
        for file, _ in message.locations
        for text in (message.context, *list_forms(message.id))
    }
    marked = {
        (path.name, text)
        for path in SCRIPTS
        if path.name != "i18n.js"
        for arguments in MARKED_TEXT.findall(path.read_text())
        for text in re.findall(r'"(.*?)"', arguments) or ["a call without a literal"]
    }

    assert marked
    assert marked - extracted == set()


def test_an_english_page_loads_no_catalogue(client: Client, generated_language: str) -> None:
    client.cookies["django_language"] = "en"

    assert "jsi18n" not in client.get("/login").text


@pytest.mark.parametrize("path", ["/home", "/drafts", "/settings/data"])
def test_the_catalogue_runs_before_every_module(
    path: str, alice: User, visit: Visit, generated_language: str
) -> None:
    assert list_script_urls(visit(alice).get(path).text)[0].startswith("/jsi18n/ru.js?v=")


def test_a_stranger_keeps_the_catalogue_for_a_year(
    client: Client, settings: Settings, generated_language: str
) -> None:
    settings.MEMBERS_ONLY = True
    url = list_script_urls(client.get("/login").text)[0]
    client.cookies["django_language"] = "en"

    response = client.get(url)

    assert json.dumps(translate("Link copied")) in response.text
    assert "Choose all" not in response.text  # a text of Django's admin
    assert response["Cache-Control"] == "public, max-age=31536000, immutable"
    assert not response.cookies
    assert "Cookie" not in response.get("Vary", "")


def test_the_url_of_another_version_is_not_kept(client: Client, generated_language: str) -> None:
    assert client.get("/jsi18n/ru.js?v=other")["Cache-Control"] == "no-cache"


def test_a_language_that_is_not_offered_has_no_catalogue(client: Client) -> None:
    assert client.get("/jsi18n/ru.js").status_code == 404


def test_a_push_without_a_title_gets_a_translated_one(
    client: Client, generated_language: str
) -> None:
    assert json.dumps(translate("You have a new notification")) in client.get("/sw.js").text


def test_the_offline_page_is_the_same_for_a_member(alice: User, visit: Visit) -> None:
    assert visit(alice).get("/about/offline").text == Client().get("/about/offline").text
