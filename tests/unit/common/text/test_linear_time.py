"""Texts that a stranger can send take time that is linear in their length."""

import unicodedata
from collections.abc import Callable

import pytest

from common.observability.logs import redact
from common.text import length, phrases
from common.text.normalizing import to_normal_form
from common.text.spreadsheets import format_lines
from common.text.tags import find_hashtags
from search.parsing import query
from tests.support.linear import assert_linear

READERS = {
    "log": redact,
    "CSV": lambda text: format_lines([[text]]),
    "query": query.parse,
    "length": length.measure,
    "muted words": phrases.normalise,
    "hashtags": find_hashtags,
}


@pytest.mark.parametrize(
    ("reader", "unit"),
    [
        ("log", "a"),
        ("log", "eyJ"),
        ("log", "a@b.@"),
        ("CSV", "\n"),
        ("query", "#a "),
        ("query", '"a" '),
    ],
)
def test_a_repeated_piece(reader: str, unit: str) -> None:
    assert_linear(READERS[reader], lambda size: unit * (size // len(unit)) + ".@")


@pytest.mark.parametrize("read", READERS.values(), ids=READERS)
def test_combining_marks_in_the_wrong_order(read: Callable[[str], object]) -> None:
    assert_linear(read, lambda size: "#a" + "\u0301" * (size // 2) + "\u0316" * (size // 2))


def test_a_long_ordinary_text_is_normalized_as_a_whole() -> None:
    text = unicodedata.normalize("NFD", "がぎ한글Việt" * 500)

    assert to_normal_form("NFC", text) == "がぎ한글Việt" * 500
