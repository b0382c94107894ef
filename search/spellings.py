"""Second spellings of words: "e-mail" is also "email", and "cant" is also "can't".

The index has the second spelling of a tweet's word, and a query asks for that of its own word, so
both spellings find each other. A query can't do this alone: "therapist" would find "the rapist".
"""

import re
from collections.abc import Iterator

from common.text.contractions import CONTRACTIONS
from common.text.folding import fold

# Folded text. Other scripts write no compounds with hyphens, or have marks inside their words.
_LETTERS = "[0-9a-z\u0370-\u04ff]+"
_HYPHEN = re.compile("[-\u2010\u2011]")
_WORD = re.compile(f"{_LETTERS}(?:[-\u2010\u2011']{_LETTERS})*")
# The score 2-1 is not the number 21.
_NUMBERS = re.compile("[0-9][^0-9a-z\u0370-\u04ff][0-9]")
# Longer chains are sentences, or the paths of URLs.
_MAX_PARTS = 4
_MAX_LENGTH = 60
# "o'clock" and "ma'am" are joined. Contractions, possessives and French articles are not.
_INNER_APOSTROPHE = re.compile(
    r"(?<!\b[cdjlmnst])(?<!qu)'(?!(?:s|t|m|d|re|ve|ll)\b)",
)


def find_in(text: str) -> list[str]:
    """The second spellings of a text's words. Most texts have none."""
    return [
        spelling
        for word in _WORD.findall(fold(text))
        if word in CONTRACTIONS or not word.isalnum()
        for spelling in _respell(word)
    ]


def find_of(word: str) -> str:
    """The second spelling of the whole word, or an empty text."""
    word = fold(word)
    return next(_respell(word), "") if _WORD.fullmatch(word) else ""


def _respell(word: str) -> Iterator[str]:
    if word in CONTRACTIONS:
        yield CONTRACTIONS[word]
        return
    parts = _HYPHEN.split(_INNER_APOSTROPHE.sub("", word))
    joined = "".join(parts)
    is_short = len(parts) <= _MAX_PARTS and len(word) <= _MAX_LENGTH
    if joined != word and is_short and not _NUMBERS.search(word):
        yield joined
        if len(parts) > 2:
            yield parts[0] + parts[1]  # "e-mail-address" contains "email"
