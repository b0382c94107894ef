"""Finds emoji by their English names, for the composer."""

import re
import unicodedata
from functools import cache

from common.text.emoji import PICTOGRAPHS, SEQUENCE

_EMOJI_SELECTOR = "\N{VARIATION SELECTOR-16}"


def search_emoji(start: str, *, limit: int) -> dict[str, str]:
    """Maps emoji to their names, for names with a word that begins with `start`.

    Matches of the first word come first, and then shorter names.
    """
    start = _normalize(start)
    matches = [name for name in _load() if f"_{start}" in f"_{name}"] if start else []
    name_by_emoji: dict[str, str] = {}
    for name in sorted(matches, key=lambda name: ("skin_tone" in name, not name.startswith(start))):
        name_by_emoji.setdefault(_load()[name], name)
    return dict(list(name_by_emoji.items())[:limit])


@cache
def _load() -> dict[str, str]:
    """Returns emoji by name, the shortest name first.

    Rich has the flags, the sequences and the usual short names, and Python has newer emoji.
    """
    from rich._emoji_codes import EMOJI  # only processes that complete emoji hold the table

    characters = (chr(code) for first, last in PICTOGRAPHS for code in range(first, last + 1))
    official = {
        unicodedata.name(character, ""): character
        for character in characters
        if _is_coloured(character)
    }
    emoji_by_name = {
        _normalize(name): emoji
        if len(emoji) > 1 or _is_coloured(emoji)
        else emoji + _EMOJI_SELECTOR
        for name, emoji in (official | EMOJI).items()
        if name and SEQUENCE.fullmatch(emoji)
    }
    return dict(sorted(emoji_by_name.items(), key=lambda pair: len(pair[0])))


def _is_coloured(character: str) -> bool:
    """Returns whether it is drawn as an emoji without a selector. Unicode marks those as wide."""
    return unicodedata.east_asian_width(character) == "W"


def _normalize(name: str) -> str:
    return re.sub(r"(?<=.)[ -]", "_", name.lower())
