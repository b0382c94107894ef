"""A generated language, which shows every text that is not marked for translation.

It has the code of Russian, for which Django's own catalogues are complete and have several plural
forms. It writes our texts in Cyrillic letters, and makes them a third longer.
"""

import re
from collections.abc import Iterable
from pathlib import Path

import pytest
from babel.messages import Catalog
from babel.messages.mofile import write_mo
from pytest_django import Settings

from deploy.translations import sources
from tests.support.visitors import visible_text

CODE = "ru"
LANGUAGES = [(CODE, "Русский"), ("en", "English")]

_LATIN, _CYRILLIC = "abcdefghijklmnopqrstuvwxyz", "абцдефгхийклмнопщрстувшжыз"
_LETTERS = str.maketrans(_LATIN + _LATIN.upper(), _CYRILLIC + _CYRILLIC.upper())
# Matches values, tags, entities, links and code in order to skip them, and otherwise words.
_WORD = re.compile(
    r"%\(\w+\)[#\d.]*\w|%[%sd]|\{\w*\}|<(code|kbd)>.*?</\1>|<[^>]*>|&#?\w+;|\]\([^)]*\)|`[^`]*`"
    r"|(?P<word>[A-Za-z]+)"
)
_NAMES = {"API", "RSS", "UTC"}


def translate(text: str) -> str:
    def convert(match: re.Match[str]) -> str:
        word = match["word"]
        return (word + "u" * round(len(word) / 3)).translate(_LETTERS) if word else match[0]

    return _WORD.sub(convert, text)


def write_catalogues(folder: Path) -> None:
    """Translates the texts that the sources mark now, so the `.pot` files may be out of date."""
    for domain in sources.DOMAINS:
        catalogue = Catalog(locale=CODE, fuzzy=False)
        for message in sources.extract_texts(domain):
            if message.context == "date format":
                catalogue.add(message.id, message.id, context=message.context)
            elif message.pluralizable:
                singular, plural = map(translate, message.id)
                catalogue.add(message.id, (singular, plural, plural), context=message.context)
            elif message.id:
                catalogue.add(message.id, translate(message.id), context=message.context)
        path = folder / CODE / "LC_MESSAGES" / f"{domain}.mo"
        path.parent.mkdir(parents=True, exist_ok=True)
        with path.open("wb") as file:
            write_mo(file, catalogue)


@pytest.fixture(scope="session")
def generated_locale_dir(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("locale")
    write_catalogues(folder)
    return folder


@pytest.fixture
def generated_language(generated_locale_dir: Path, settings: Settings) -> str:
    """Makes the generated language the site's default, beside English. Returns its code."""
    settings.LOCALE_PATHS = [generated_locale_dir]
    settings.LANGUAGES = LANGUAGES
    return CODE


def find_latin_words(text: str, *, allowed: Iterable[str] = ()) -> set[str]:
    """Returns the words in Latin letters, except handles, addresses and the allowed names."""
    text = re.sub(r"\S*(@|://)\S+|[\w-]+(\.[\w-]+)+\S*", "", text)
    return set(re.findall(r"[A-Za-z]{2,}", text)) - _NAMES - set(allowed)


def read_page(html: str) -> str:
    """Returns the page's text, except for code and data, which no language translates."""
    return " ".join(visible_text.read_page(html, skipped="code, kbd, meta, [translate=no]"))
