"""Finds emoji by their names, for the composer."""

import re
from functools import cache
from typing import NamedTuple

from common.languages import ENGLISH, current_language
from common.text.folding import fold

_SKIN_TONE_PATTERN = re.compile("[\U0001f3fb-\U0001f3ff]")
_SEPARATOR_PATTERN = re.compile(r"(?<=\w)\W")  # the sign of "-1" is part of its word
COMMON_EMOJI = (
    *"😀😄😂🙂😉😊😍😎🤔😅😮😢😭😴🥳🙈👍👎👏🙌🙏💪👋👀",
    *("❤️", "☀️"),  # these have two code points
    *"🔥🎉⭐✅❌❗❓🎂☕🏆⚽🎵📅📌",
)


class _Name(NamedTuple):
    emoji: str
    text: str
    key: str  # the text as `_normalize` returns it


def search_emoji(prefix: str, *, limit: int) -> dict[str, str]:
    """Maps emoji to their names, for names with a word that begins with `prefix`.

    The names are those of the page's language, and the English ones. Case and accents are ignored.
    An exact match comes first. Then a whole word beats the start of one, and the first word beats
    a later one. Skin tones come last.
    """
    if not (key := _normalize(prefix)).strip("_"):
        return {}
    languages = dict.fromkeys([current_language().partition("-")[0], ENGLISH])
    matches = [name for language in languages for name in _list_names(language) if key in name.key]
    matches.sort(
        key=lambda name: (
            bool(_SKIN_TONE_PATTERN.search(name.emoji)),
            name.key != key,
            f"{key}_" not in f"{name.key}_",
            not name.key.startswith(key),
        )
    )
    text_by_emoji: dict[str, str] = {}
    for name in matches:
        text_by_emoji.setdefault(name.emoji, name.text)
    return dict(list(text_by_emoji.items())[:limit])


def name_common_emoji() -> dict[str, str]:
    """Maps each of `COMMON_EMOJI` to its name in the page's language, or else in English."""
    names = [*_list_names(ENGLISH), *_list_names(current_language().partition("-")[0])]
    text_by_emoji = {name.emoji: name.text for name in names}  # the longest name comes last
    return {character: text_by_emoji[character] for character in COMMON_EMOJI}


@cache
def _list_names(language: str) -> list[_Name]:
    """Returns the names in a language. English includes the short codes, such as `thumbsup`.

    The common emoji have the shortest English names, so those decide the order in any language.
    """
    import emoji  # imported lazily, because it reads its data at once

    if language not in emoji.LANGUAGES:
        return []
    emoji.config.load_language(language)
    rows = []
    for character, data in emoji.EMOJI_DATA.items():
        if data["status"] != emoji.STATUS["fully_qualified"] or language not in data:
            continue
        english_names = [data[ENGLISH], *data.get("alias", ())]
        if language == ENGLISH:
            rows += [(name, character, name) for name in english_names]
        else:
            rows.append((min(english_names, key=len), character, data[language]))
    rows.sort(key=lambda row: (len(row[0]), row[0]))
    return [
        _Name(character, name.strip(":"), _normalize(name.strip(":")))
        for _english_name, character, name in rows
    ]


def _normalize(text: str) -> str:
    """Folds the text, and puts an underscore before each of its words."""
    return "_" + _SEPARATOR_PATTERN.sub("_", fold(text))
