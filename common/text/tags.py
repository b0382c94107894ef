"""The hashtags of a text, folded."""

from typing import NamedTuple

from common.errors import no_such
from common.text import folding
from common.text import hashtags as text_hashtags
from common.text.normalizing import to_normal_form


class Hashtag(NamedTuple):
    name: str  # folded, without its sign
    start: int  # at its sign
    end: int


def hashtags(text: str) -> list[str]:
    """Folded, without their signs, each once."""
    return list(dict.fromkeys(hashtag.name for hashtag in find_hashtags(text)))


def require_hashtag(text: str) -> str:
    """The folded hashtag, from its name without a sign. Raises `NotFound` for any other text."""
    match find_hashtags(f"#{text}"):
        case [Hashtag(name, 0, end)] if end == len(text) + 1:
            return name
    raise no_such("hashtag")


def find_hashtags(text: str) -> list[Hashtag]:
    """A hashtag of characters that folding drops is none."""
    return [
        Hashtag(name, start, end)
        for start, end in text_hashtags.find_hashtags(text)
        if (name := folding.fold(_compose(text[start + 1 : end])))
    ]


def _compose(text: str) -> str:
    """Keyboards send a letter and its marks as one character or as several."""
    return to_normal_form("NFC", text)
