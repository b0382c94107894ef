"""Finds a word or phrase in a text, however either is spelled. A phrase is never a pattern."""

import unicodedata
from functools import lru_cache

from common.text.emoji import SEQUENCE
from common.text.folding import fold

_JOINER = "\u200d"  # within an emoji
# Scripts without spaces between all words, by the beginning of their characters' names.
_UNSPACED = (
    "CJK", "IDEOGRAPHIC", "HIRAGANA", "KATAKANA", "HANGUL",
    "THAI", "LAO", "KHMER", "MYANMAR", "TIBETAN",
)  # fmt: skip


def normalise(text: str) -> str:
    """Folded, with one space between words. May be empty.

    Each emoji becomes a word, because the halves of two flags could be a third flag.
    """
    if not text.isascii():
        text = unicodedata.normalize("NFKC", SEQUENCE.sub(r" \g<0> ", text))
    return " ".join(fold(text).split())


def contains(text: str, phrase: str, *, whole_word: bool) -> bool:
    """Both are normalised. A phrase is also found as a hashtag: "world cup" in "#WorldCup"."""
    if _occurs(text, phrase, whole_word):
        return True
    return " " in phrase and _occurs(text, "#" + phrase.replace(" ", ""), whole_word)


def _occurs(text: str, phrase: str, whole_word: bool) -> bool:
    start = text.find(phrase)
    while start >= 0:
        if not whole_word or (_is_edge(text, start) and _is_edge(text, start + len(phrase))):
            return True
        start = text.find(phrase, start + 1)
    return False


def _is_edge(text: str, position: int) -> bool:
    """Whether a word may begin or end before this character."""
    if position in (0, len(text)):
        return True
    pair = text[position - 1 : position + 1]
    return _JOINER not in pair and not all(map(_continues_word, pair))


@lru_cache(10_000)
def _continues_word(character: str) -> bool:
    if unicodedata.name(character, "").startswith(_UNSPACED):
        return False
    return character == "_" or unicodedata.category(character)[0] in "LMN"
