"""Finds the hashtags of a text, and folds their case and accents."""

from typing import NamedTuple

from common.errors import no_such
from common.text import folding
from common.text import hashtags as text_hashtags
from common.text.normalizing import to_normal_form


class Hashtag(NamedTuple):
    name: str  # folded, without the `#`
    start: int  # the position of the `#`
    end: int


def hashtags(text: str) -> list[str]:
    """Returns the distinct hashtags, folded and without the `#`."""
    return list(dict.fromkeys(hashtag.name for hashtag in find_hashtags(text)))


def require_hashtag(text: str) -> str:
    """Folds a hashtag's name, given without the `#`. Raises `NotFound` for any other text."""
    match find_hashtags(f"#{text}"):
        case [Hashtag(name, 0, end)] if end == len(text) + 1:
            return name
    raise no_such("hashtag")


def find_hashtags(text: str) -> list[Hashtag]:
    """Returns the text's hashtags, except those that are empty after folding."""
    return [
        Hashtag(name, start, end)
        for start, end in text_hashtags.find_hashtags(text)
        if (name := folding.fold(_compose(text[start + 1 : end])))
    ]


def _compose(text: str) -> str:
    """Normalizes to NFC, because keyboards send an accented letter as one character or several."""
    return to_normal_form("NFC", text)
