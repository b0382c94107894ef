"""Finds emoji by their English names, for the composer."""

import re
import unicodedata
from functools import cache

from common.text.emoji import PICTOGRAPHS, SEQUENCE

_EMOJI_SELECTOR = "\N{VARIATION SELECTOR-16}"


def search_emoji(prefix: str, *, limit: int) -> dict[str, str]:
    """Maps emoji to their names, for names with a word that begins with `prefix`.

    Matches of the first word come first, and then shorter names.
    """
    prefix = _normalize(prefix)
    matches = [name for name in _load() if f"_{prefix}" in f"_{name}"] if prefix else []
    name_by_emoji: dict[str, str] = {}
    for name in sorted(
        matches, key=lambda name: ("skin_tone" in name, not name.startswith(prefix))
    ):
        name_by_emoji.setdefault(_load()[name], name)
    return dict(list(name_by_emoji.items())[:limit])


@cache
def _load() -> dict[str, str]:
    """Returns emoji by name, the shortest name first.

    The `rich` package provides flags, sequences and the usual short names. Python's `unicodedata`
    adds newer emoji.
    """
    from rich._emoji_codes import EMOJI  # imported lazily, to save memory

    characters = (chr(code) for first, last in PICTOGRAPHS for code in range(first, last + 1))
    emoji_by_unicode_name = {
        unicodedata.name(character, ""): character
        for character in characters
        if _is_coloured(character)
    }
    emoji_by_name = {
        _normalize(name): emoji
        if len(emoji) > 1 or _is_coloured(emoji)
        else emoji + _EMOJI_SELECTOR
        for name, emoji in (emoji_by_unicode_name | EMOJI).items()
        if name and SEQUENCE.fullmatch(emoji)
    }
    return dict(sorted(emoji_by_name.items(), key=lambda pair: len(pair[0])))


def _is_coloured(character: str) -> bool:
    """Returns whether the character is drawn as an emoji even without a variation selector.

    Unicode classifies such characters as wide.
    """
    return unicodedata.east_asian_width(character) == "W"


def _normalize(name: str) -> str:
    return re.sub(r"(?<=.)[ -]", "_", name.lower())
