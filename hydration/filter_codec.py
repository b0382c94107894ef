"""The cached form of a viewer's muted words.

`filters.2:{feed:{viewer_id}}` holds `W<checksum>\\n<JSON>`, with an array for each `MutedWord`.
"""

from collections.abc import Iterable, Sequence
from functools import lru_cache
from typing import NamedTuple
from zlib import crc32

import orjson

from common.text.phrases import normalise
from grpc_services.clients.filters import Filter
from hydration.codec import VERSION


class MutedWord(NamedTuple):
    """A filter, prepared for comparing."""

    phrase: str
    normalised: str
    whole_word: bool
    contexts: list[str]
    hides: bool
    until: float | None  # in seconds since 1970


def filters_key(viewer_id: int) -> str:
    return f"filters.{VERSION}:{{feed:{viewer_id}}}"


def words_of(filters: Iterable[Filter]) -> list[MutedWord]:
    return [
        MutedWord(
            phrase=word.phrase,
            normalised=normalise(word.phrase),
            whole_word=word.whole_word,
            contexts=list(word.contexts),
            hides=word.action == "hide",
            until=word.until.timestamp() if word.until else None,
        )
        for word in filters
    ]


def encode_words(words: Iterable[MutedWord]) -> bytes:
    json = orjson.dumps(list(map(list, words)))
    return b"W%d\n%b" % (crc32(json), json)


@lru_cache(128)
def decode_words(value: bytes | None) -> Sequence[MutedWord] | None:
    """Decodes the cached words. Returns None for a missing key, a lease or junk."""
    head, _, json = (value or b"").partition(b"\n")
    if head != b"W%d" % crc32(json):
        return None
    return list(map(MutedWord._make, orjson.loads(json)))
