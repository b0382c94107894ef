"""Which language a page has."""

from pathlib import Path

import pytest
from django.test import Client
from pytest_django import Settings

from tests.support.languages import translate
from web.page_languages import is_machine_translated

pytestmark = pytest.mark.django_db

SKIP_LINK = "Skip to the content"


def test_a_site_that_sets_no_languages_stays_english(client: Client) -> None:
    client.cookies["django_language"] = "de"

    response = client.get("/about", headers={"Accept-Language": "de"})

    assert SKIP_LINK in response.text
    assert '<html lang="en"' in response.text
    assert "Content-Language" not in response.headers
    assert response.headers["Vary"] == "Cookie, HX-Request"


@pytest.mark.usefixtures("generated_language")
@pytest.mark.parametrize(
    ("cookie", "accepted", "language"),
    [
        ("", "", "ru"),
        ("", "ja", "ru"),
        ("", "*", "ru"),
        ("", "en-GB,ru;q=0.8", "en"),
        ("", "ja,en;q=0.5,ru;q=0.8", "ru"),
        ("", "en;q=0", "ru"),
        ("", "not a language", "ru"),
        ("en", "ru", "en"),
        ("de", "en", "en"),
    ],
)
def test_the_cookie_decides_then_the_browser_then_the_site(
    client: Client, cookie: str, accepted: str, language: str
) -> None:
    client.cookies["django_language"] = cookie

    response = client.get("/about", headers={"Accept-Language": accepted})

    assert (SKIP_LINK if language == "en" else translate(SKIP_LINK)) in response.text
    assert f'<html lang="{language}"' in response.text
    assert response.headers["Content-Language"] == language
    assert response.headers["Vary"] == "Cookie, HX-Request, Accept-Language"


@pytest.mark.usefixtures("generated_language")
def test_the_page_for_an_unknown_url_is_translated(client: Client) -> None:
    response = client.get("/no/such/page", headers={"Accept": "text/html"})

    assert response.status_code == 404
    assert translate(SKIP_LINK) in response.text


@pytest.mark.parametrize(
    ("comment", "is_marked"),
    [("# machine-translated\n", True), ("# machine-translated\r\n", True), ("", False)],
)
def test_a_language_is_machine_translated_while_an_entry_has_the_comment(
    tmp_path: Path, settings: Settings, comment: str, is_marked: bool
) -> None:
    settings.CATALOGUES_DIR = tmp_path
    catalogue = tmp_path / "de" / "LC_MESSAGES" / "django.po"
    catalogue.parent.mkdir(parents=True)
    catalogue.write_text(f'msgid ""\nmsgstr ""\n\n{comment}msgid "Remove # machine-translated"\n')

    assert is_machine_translated("de") == is_marked
