"""Alternative spellings of words: "e-mail" is also "email", and "cant" is also "can't".

A query also searches for the alternative spelling of each word. It cannot guess where a joined word
might have a hyphen, because "therapist" would then find "the rapist". Instead, the index stores the
joined forms of a tweet's hyphenated words. For the same reason, it stores "koeln" for "Köln": a
query cannot tell the "oe" of "Koeln" from that of "poet". It also stores a name without its Turkish
suffix.
"""

import re
from collections.abc import Iterator

from common.text.contractions import CONTRACTIONS
from common.text.folding import fold, spell_out_umlauts

# These patterns match folded text. Other scripts have no compounds with hyphens, or have marks
# inside their words.
_LETTERS = "[0-9a-z\u0370-\u04ff]+"
_HYPHEN_PATTERN = re.compile("[-\u2010\u2011]")
_WORD_PATTERN = re.compile(f"{_LETTERS}(?:[-\u2010\u2011']{_LETTERS})*")
# Digits are not joined, because the score 2-1 is not the number 21.
_NUMBER_PAIR_PATTERN = re.compile("[0-9][^0-9a-z\u0370-\u04ff][0-9]")
# Longer hyphenated chains are not joined, because they are sentences or URL paths.
_MAX_PARTS = 4
_MAX_LENGTH = 60
# "o'clock" and "ma'am" are joined. Contractions, possessives and French articles are not.
_INNER_APOSTROPHE_PATTERN = re.compile(
    r"(?<!\b[cdjlmnst])(?<!qu)'(?!(?:s|t|m|d|re|ve|ll)\b)",
)
# Turkish puts an apostrophe between a name and its suffix: "Ankara'ya". Only a few suffixes begin
# with a vowel. They are listed, so that the Italian "dell'arte" is not indexed as "dell".
_TURKISH_SUFFIX_PATTERN = re.compile(
    "(?<=[0-9a-z][a-z])(?<!qu)'(?!ll$)(?:[cdlnsty][a-z]+|[aeiu]|[iu][mnz](?:[aeiu]z?|d[ae]n?|ki)?)$"
)
_UMLAUT_PATTERN = re.compile("[äöüÄÖÜ]")
# "iPhone4" is also indexed as "iphone". The numbers in usernames and URLs are not model numbers.
_MODEL_NAME_PATTERN = re.compile(r"(?<![\w@/])([a-z]{4,40})[0-9]{1,2}[a-z]?\b")
_LETTER_AND_DIGIT_PATTERN = re.compile("[a-z][0-9]")  # a fast pre-check for the pattern above
# "youre" has the same stem as "your", so a query for "you're" must not search for it. Instead,
# tweets with "youre" are also indexed under "you're".
_YOURE = "youre"
_CONTRACTION_SPELLINGS = CONTRACTIONS | {
    full: bare for bare, full in CONTRACTIONS.items() if bare != _YOURE
}


def find_in_text(text: str) -> list[str]:
    """Returns the alternative spellings to index for a text. Most texts do not have any."""
    spelt_out_words = _find_spelt_out_words(text)
    text = " ".join([fold(text), *spelt_out_words])
    spellings = _MODEL_NAME_PATTERN.findall(text) if _LETTER_AND_DIGIT_PATTERN.search(text) else []
    if "-" in text or "'" in text or _YOURE in text or not text.isascii():
        for word in _WORD_PATTERN.findall(text):
            if word == _YOURE:
                spellings.append(CONTRACTIONS[word])
            elif not word.isalnum():
                spellings += _join(word)
                if suffix := _TURKISH_SUFFIX_PATTERN.search(word):
                    spellings.append(word[: suffix.start()])
    return spellings + spelt_out_words


def find_for_word(word: str) -> str:
    """Returns the alternative spelling of the whole word, or an empty text."""
    word = fold(word)
    if word in _CONTRACTION_SPELLINGS:
        return _CONTRACTION_SPELLINGS[word]
    return next(_join(word), "") if _WORD_PATTERN.fullmatch(word) else ""


def _find_spelt_out_words(text: str) -> list[str]:
    """Returns the words that have umlauts, spelt out and folded."""
    if not _UMLAUT_PATTERN.search(text):
        return []
    words = set(_WORD_PATTERN.findall(fold(text)))
    spelt_out_words = _WORD_PATTERN.findall(fold(spell_out_umlauts(text)))
    return [word for word in spelt_out_words if word not in words]


def _join(word: str) -> Iterator[str]:
    parts = _HYPHEN_PATTERN.split(_INNER_APOSTROPHE_PATTERN.sub("", word))
    joined = "".join(parts)
    is_short = len(parts) <= _MAX_PARTS and len(word) <= _MAX_LENGTH
    if joined != word and is_short and not _NUMBER_PAIR_PATTERN.search(word):
        yield joined
        if len(parts) > 2:
            yield parts[0] + parts[1]  # "e-mail-address" contains "email"
