"""Splits text into tokens. Case, accents and English endings do not change a word's token.

Both backends index these tokens, so they find the same tweets. Only the order of hits differs,
because FTS5 computes BM25 a little differently. Foreign documents, which other programs write to
Elasticsearch, have no such tokens; Elasticsearch analyses them itself.
"""

import re
import sys
import threading
import unicodedata
from collections.abc import Sequence
from functools import cache, lru_cache
from importlib import import_module
from importlib.util import find_spec, module_from_spec
from itertools import pairwise
from typing import Any, NamedTuple

from common.text import folding
from common.text.normalizing import to_normal_form
from search.text import segmentation, spellings

# Increase this whenever tokenization changes. `search.indexing.outdated` then writes all documents
# again.
VERSION = 4
# Separates a tweet's texts. Queries never contain this token, so a phrase cannot span two texts.
_TEXT_SEPARATOR = " | "

_stemmer_lock = threading.Lock()  # the stemmer keeps the current word in its state

# The same articles as Lucene's French elision filter.
_ELISION_PATTERN = re.compile(r"^(?:[cdjlmnst]|qu|jusqu|quoiqu|lorsqu|puisqu)'(?=.)")


class Word(NamedTuple):
    tokens: tuple[str, ...]
    start: int
    end: int


def normalise(text: str) -> str:
    """Composes letters and accents."""
    return to_normal_form("NFC", text)


def tokens(text: str) -> list[str]:
    if len(text) <= segmentation.MAX_LENGTH and text.isascii():  # most tweets
        words = segmentation.split_short_ascii(text)
        return [token for word in words for token in _tokenize_word(word)]
    return [token for piece in segmentation.split(text) for token in _tokenize_piece(piece)]


def indexed_tokens(content: str, other_texts: Sequence[str]) -> str:
    """Returns the space-separated tokens of a tweet's texts and their alternative spellings."""
    texts = [content, *map(normalise, other_texts)]
    texts += [spelling for text in texts for spelling in spellings.find_in_text(text)]
    return _TEXT_SEPARATOR.join(" ".join(tokens(text)) for text in texts)


def find_words(text: str) -> list[Word]:
    """Returns the words, and runs of unspaced script such as Chinese, that yield tokens."""
    words = (
        Word(_tokenize_piece(piece), piece.start, piece.end) for piece in segmentation.split(text)
    )
    return [word for word in words if word.tokens]


def _tokenize_piece(piece: segmentation.Piece) -> tuple[str, ...]:
    return _split_run(piece.text) if piece.is_run else _tokenize_word(piece.text)


@lru_cache(maxsize=50_000)
def _tokenize_word(text: str) -> tuple[str, ...]:
    word = folding.fold(text).strip("_").removesuffix("'s")
    word = _ELISION_PATTERN.sub("", word)
    return (_stem(word),) if word else ()


def _split_run(text: str) -> tuple[str, ...]:
    """Returns alternating characters and bigrams: 東京都 gives 東 東京 京 京都 都.

    Any substring gives consecutive tokens, so a phrase query finds it. A bigram occurs in fewer
    documents than a character, which speeds up the query.
    """
    units = _split_units(folding.fold(text))
    pairs = (first + second for first, second in pairwise(units))
    return tuple(
        token for group in zip(units, [*pairs, ""], strict=True) for token in group if token
    )


def _split_units(run: str) -> list[str]:
    """Splits the run into characters, each with the marks that follow it."""
    units: list[str] = []
    for character in run:
        if units and unicodedata.category(character) in {"Mn", "Mc", "Me", "Cf"}:
            units[-1] += character
        else:
            units.append(character)
    return units


def _stem(word: str) -> str:
    if not word.isascii():
        return word
    with _stemmer_lock:
        return str(_load_stemmer().stemWord(word))


@cache
def _load_stemmer() -> Any:
    """Loads the English Snowball stemmer. It knows exceptions: "news" does not become "new".

    The package's `__init__` imports 30 languages, which take 3 MB. So the stemmer is imported from
    an empty package with the same folder.
    """
    spec = find_spec("snowballstemmer")
    assert spec is not None
    sys.modules["_snowballstemmer"] = module_from_spec(spec)
    return import_module("_snowballstemmer.english_stemmer").EnglishStemmer()
