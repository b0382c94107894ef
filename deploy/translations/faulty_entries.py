"""Finds translations that would break a page, a link or a mail.

Templates trust a translation as HTML, so this check is a security rule.
"""

import re
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from babel.messages import Catalog, Message
from babel.messages.mofile import read_mo

from deploy.translations import catalogues, sources
from deploy.translations.catalogues import list_forms

_VALUE = re.compile(r"%\(\w+\)[#\d.]*[a-z]|\{\w+\}")
# A translation has exactly these pieces of its source, in any order.
_FIXED_PIECES = {
    "tags": re.compile(r"<[^<>]*>"),
    "links": re.compile(r"\]\([^)]*\)|%\(url\)s[\w/?=%()-]*|https?://[\w./-]*\w"),
}
# Outside values and tags, a translation has these only where its source does.
_SPECIAL_TEXTS = ('"', "<", ">", "%%", "%", "{", "}", "|", "\n")


def find_problems() -> Iterator[str]:
    for path in catalogues.list_catalogues():
        name, catalogue = path.relative_to(sources.ROOT), catalogues.read(path)
        for message in catalogue:
            if message.id and any(list_forms(message.string)):
                for problem in check_entry(message, num_plurals=catalogue.num_plurals):
                    yield f"{name}: the translation of {list_forms(message.id)[0]!r} {problem}"
        if _read_compiled(path.with_suffix(".mo")) != _list_entries(catalogue):
            yield f"{name}: the .mo file is out of date; run make translations"


def check_entry(message: Message, *, num_plurals: int) -> Iterator[str]:
    texts, translations = list_forms(message.id), list_forms(message.string)
    if message.pluralizable and sum(map(bool, translations)) != num_plurals:
        yield f"needs {num_plurals} plural forms"
        return
    for translation in translations:
        # A plural form may follow either form of the source.
        yield from min((list(_compare(text, translation)) for text in texts), key=len)


def _compare(text: str, translation: str) -> Iterator[str]:
    if set(_VALUE.findall(translation)) != set(_VALUE.findall(text)):
        yield "must have the values of its source"
    for name, pattern in _FIXED_PIECES.items():
        if Counter(pattern.findall(translation)) != Counter(pattern.findall(text)):
            yield f"must have the {name} of its source"
    for special_text in sorted(_find_special_texts(translation) - _find_special_texts(text)):
        yield f"must not add {special_text!r}"


def _find_special_texts(text: str) -> set[str]:
    plain_text = _FIXED_PIECES["tags"].sub("", _VALUE.sub("", text))
    return set(re.findall("|".join(map(re.escape, _SPECIAL_TEXTS)), plain_text))


_Entries = dict[tuple[str, str], list[str]]


def _list_entries(catalogue: Catalog) -> _Entries:
    return {
        (_read_context(message), list_forms(message.id)[0]): list_forms(message.string)
        for message in catalogue
        if message.id and catalogues.is_translated(message)
    }


def _read_context(message: Message) -> str:
    context: str | bytes = message.context or ""
    return context.decode() if isinstance(context, bytes) else context  # bytes in a `.mo` file


def _read_compiled(path: Path) -> _Entries | None:
    if not path.exists():
        return None
    with path.open("rb") as file:
        return _list_entries(read_mo(file))
