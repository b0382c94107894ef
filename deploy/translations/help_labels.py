"""Finds labels in the translated help that the translated site does not have."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator

from babel.messages import Message

from deploy.translations import catalogues, sources
from deploy.translations.catalogues import is_translated, list_forms

_ITALICS = re.compile(r"(?<!\*)\*([^*]+)\*(?!\*)")


def find_problems() -> Iterator[str]:
    for folder in sorted({path.parent for path in catalogues.list_catalogues()}):
        messages = (message for path in folder.glob("*.po") for message in catalogues.read(path))
        for problem in check_labels(messages):
            yield f"{folder.relative_to(sources.ROOT)}/django.po: {problem}"


def check_labels(messages: Iterable[Message]) -> Iterator[str]:
    """Skips a label that the site has not translated yet, or that is no text of its own."""
    translated = [
        (list_forms(message.id)[0], list_forms(message.string)[0], message)
        for message in messages
        if message.id and is_translated(message)
    ]
    translations = defaultdict(set)
    for text, translation, _ in translated:
        translations[_normalize(text)].add(_normalize(translation))
    for text, translation, message in translated:
        if any(path.startswith("web/help/") for path, _ in message.locations):
            for label in _list_labels(text):
                choices = translations[label]
                if choices and choices.isdisjoint(_list_labels(translation)):
                    yield f"the translation of {text[:50]!r} must call {label!r} {min(choices)!r}"


def _list_labels(text: str) -> list[str]:
    """Returns the words in italics. Each step of a path such as *Settings → Apps* is a label."""
    return [_normalize(step) for path in _ITALICS.findall(text) for step in path.split("→")]


def _normalize(label: str) -> str:
    return " ".join(re.sub(r"%\(\w+\)s", "…", label).split())
