# ruff: noqa: RUF001
"""Other forms of a query's word, in languages that the English stemmer doesn't handle.

The language of a query is unknown. So the rules for Latin letters are limited to endings and word
lengths that rarely turn one English word into another. Generating a form that does not exist is
harmless, because it matches nothing.
"""

import re
from collections.abc import Iterator
from functools import lru_cache

from common.text.folding import fold, spell_out_umlauts
from search.text import analysis

# The endings of Russian nouns and adjectives.
_RUSSIAN_ENDINGS = (
    "|а|я|ы|и|у|ю|е|о|ь|й|ой|ей|ом|ем|ью|ов|ев|ам|ям|ами|ями|ах|ях"
    "|ый|ий|ая|яя|ое|ее|ые|ие|ого|его|ому|ему|ым|им|ую|юю|ых|их|ыми|ими|ия|ии|ию|ией|ием"
)
_RUSSIAN_WORD_PATTERN = re.compile(f"([а-яё]{{3,}}?)(?:{_RUSSIAN_ENDINGS})")

# The Arabic article: alone, and joined with the words for "and", "in" and "for".
_ARABIC_ARTICLES = ("ال", "وال", "بال", "لل", "وبال", "ولل")
# Those three words without the article, and the letters that a word needs to take them. A shorter
# word often becomes another word: عيد (feast) is not part of بعيد (far).
_MIN_LENGTH_BY_ARABIC_PREFIX = {"و": 3, "ب": 4, "ل": 4}
# This pattern matches folded text. الله (God) keeps its article, because له means "for him".
_ARABIC_WORD_PATTERN = re.compile(f"(?:(?:{'|'.join(_ARABIC_ARTICLES)})(?!له$))?([ء-ي]{{2,}})")

# Patterns and their replacements.
_RULES = (
    # German plurals
    (r"(?<=\w{6})e$", "en"),
    (r"(?<=\w{3})(ung|heit|keit|schaft|tät)$", r"\1en"),
    (r"(?<=\w{3})(ung|heit|keit|schaft|tät)en$", r"\1"),
    # German typed without umlauts
    (r"(?<=\w)(?<![aeq])([aou])e(?=\w{4})", r"\1"),
    # Spanish plurals
    (r"(?<=\w{4})([aeo]r|al|ón)$", r"\1es"),
    (r"(?<=\w{4})([aeo]r|al|on)es$", r"\1"),
    # French plurals
    (r"(?<=\w{3})al$", "aux"),
    (r"(?<=\w{3})aux$", "al"),
    (r"eau$", "eaux"),
    (r"eaux$", "eau"),
)


@lru_cache(maxsize=2_000)
def other_tokens(word: str) -> tuple[str, ...]:
    """Returns the tokens of the other forms. Most English words have none."""
    forms = (analysis.tokens(form) for form in set(_forms(word.lower())))
    form_tokens = {tokens[0] for tokens in forms if len(tokens) == 1}
    return tuple(sorted(form_tokens.difference(analysis.tokens(word))))


def _forms(word: str) -> Iterator[str]:
    if russian := _RUSSIAN_WORD_PATTERN.fullmatch(word):
        yield from (russian[1] + ending for ending in _RUSSIAN_ENDINGS.split("|"))
    elif arabic := _ARABIC_WORD_PATTERN.fullmatch(fold(word)):
        # The whole word counts too, because some words only seem to begin with the article.
        for base in {arabic[0], arabic[1]}:
            yield from _arabic_forms(base)
    else:
        forms = {word, *(re.sub(pattern, replacement, word) for pattern, replacement in _RULES)}
        yield from forms
        # The index has a word with umlauts in both spellings. Each form must match both, or it
        # would score half as much as the word itself.
        yield from map(spell_out_umlauts, forms)


def _arabic_forms(word: str) -> Iterator[str]:
    yield word
    for article in _ARABIC_ARTICLES:
        yield (article + word).replace("للل", "لل")  # Arabic writes only two of these in a row
    for prefix, min_length in _MIN_LENGTH_BY_ARABIC_PREFIX.items():
        if len(word) >= min_length:
            yield prefix + word
