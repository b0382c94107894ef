"""Finds a word or phrase in a text, ignoring differences of spelling. There are no wildcards."""

import re
import unicodedata
from functools import lru_cache

from common.text.contractions import OTHER_WORDS
from common.text.emoji import SEQUENCE
from common.text.folding import fold
from common.text.hashtags import find_urls_with_path
from common.text.links import find_links_and_private_urls
from common.text.normalizing import to_normal_form

_JOINER = "\u200d"  # within an emoji
# Scripts that do not put spaces between all words, as prefixes of Unicode's character names.
_UNSPACED_SCRIPTS = (
    "CJK", "IDEOGRAPHIC", "HIRAGANA", "KATAKANA", "HANGUL",
    "THAI", "LAO", "KHMER", "MYANMAR", "TIBETAN",
)  # fmt: skip

_SEPARATORS = str.maketrans("", "", " -\u2010_#'")
_HYPHEN = r"(?<=\w)[-\u2010](?=\w)"
_BETWEEN_WORDS = re.compile(rf"{_HYPHEN}|(?<=\w) #(?=\w)")
# A hyphen between digits is kept, because the score 2-1 is not the number 21.
_JOINING_HYPHEN = re.compile(rf"(?!(?<=\d).\d){_HYPHEN}")
_APOSTROPHE = re.compile(r"(?<=\w)'(?=\w)")
# A space is inserted between non-ASCII punctuation and a hashtag. Such punctuation ends a URL, but
# its ASCII form does not, so normalizing would otherwise turn the hashtag into the URL's anchor.
_BEFORE_HASHTAG = re.compile(r"(?<=[^\w\x00-\x7f])(?=[#\uff03])")
_UNDERSCORE = re.compile(r"(?<=\w)_(?=\w)")


def normalise(text: str) -> str:
    """Returns the folded text with one space between words. It may be empty.

    Each emoji becomes a separate word. Otherwise the adjacent halves of two flags could match a
    third flag.
    """
    if not text.isascii():
        text = _BEFORE_HASHTAG.sub(" ", SEQUENCE.sub(r" \g<0> ", text))
        text = to_normal_form("NFKC", text)
    return " ".join(fold(text).split())


def contains(text: str, phrase: str, *, whole_word: bool) -> bool:
    """Returns whether the text contains the phrase. Both must be normalised.

    In the text, the phrase may appear with hyphens, without them, or as a hashtag. Other
    punctuation is never skipped, so "andor" is not in "and/or".
    """
    if _remove_separators(phrase) not in _remove_separators(text):  # the usual case
        return False
    if _occurs(text, phrase, whole_word) or _occurs_joined(text, phrase):
        return True
    if _occurs_as_words(text, phrase, whole_word):
        return True
    return _occurs_as_words(_APOSTROPHE.sub("", text), _APOSTROPHE.sub("", phrase), whole_word)


@lru_cache(4096)
def _remove_separators(text: str) -> str:
    """Removes spaces, hyphens and the like. It is memoized, as a page repeats texts and phrases."""
    return text.translate(_SEPARATORS)


def _occurs_joined(text: str, phrase: str) -> bool:
    """Matches "e-mail" with "email" and vice versa, but only whole words, so not "home-mail"."""
    text, phrase = _JOINING_HYPHEN.sub("", text), _JOINING_HYPHEN.sub("", phrase)
    plain_phrase = _APOSTROPHE.sub("", phrase)
    forms = {phrase} if plain_phrase in OTHER_WORDS else {phrase, plain_phrase}
    return any(_occurs(text, form, whole_word=True) for form in forms)


def _occurs_as_words(text: str, phrase: str, whole_word: bool) -> bool:
    """Finds "world cup" in "world-cup", "World #Cup", "#world_cup" and "#WorldCup"."""
    words = _BETWEEN_WORDS.sub(" ", phrase)
    if " " not in words:
        return False
    spaced_text = _UNDERSCORE.sub(" ", _BETWEEN_WORDS.sub(" ", text))
    hashtag = "#" + words.removeprefix("#").replace(" ", "")
    return _occurs(spaced_text, words, whole_word) or _occurs(text, hashtag, whole_word)


def _occurs(text: str, phrase: str, whole_word: bool) -> bool:
    """Returns whether the exact phrase occurs. A link's anchor does not count as a hashtag."""
    start = text.find(phrase)
    anchors = _find_anchors(text) if start >= 0 and phrase.startswith("#") else ()
    while start >= 0:
        is_whole = _is_word_boundary(text, start) and _is_word_boundary(text, start + len(phrase))
        if (is_whole or not whole_word) and start not in anchors:
            return True
        start = text.find(phrase, start + 1)
    return False


@lru_cache(256)
def _find_anchors(text: str) -> frozenset[int]:
    """Returns the positions of `#` in URLs, or directly after them, as in "example.com#top"."""
    spans = [
        *find_urls_with_path(text),
        *((end, end + 1) for _, end in find_links_and_private_urls(text)),
    ]
    return frozenset(
        position for span in spans for position in range(*span) if text.startswith("#", position)
    )


def _is_word_boundary(text: str, position: int) -> bool:
    """Returns whether a word may begin or end before this character."""
    if position in (0, len(text)):
        return True
    pair = text[position - 1 : position + 1]
    return _JOINER not in pair and not all(map(_continues_word, pair))


@lru_cache(10_000)
def _continues_word(character: str) -> bool:
    if unicodedata.name(character, "").startswith(_UNSPACED_SCRIPTS):
        return False
    return character == "_" or unicodedata.category(character)[0] in "LMN"
