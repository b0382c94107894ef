"""The parameters that `GET /search` accepts and refuses."""

from collections.abc import Callable

import pytest
from django.core import signing
from rest_framework.test import APIClient

from search import cursor as cursors
from search.index import Position
from tests.support.features.search import Ask
from tweets.models import Tweet

pytestmark = pytest.mark.embedded


@pytest.mark.parametrize(
    "q",
    [
        '"quoted words"', '"open', "AND", "a AND b OR NOT c", "((", "[1 TO 2]", "{", "*", "fo*",
        "😀", "👩\u200d👩\u200d👧", "\x01", "a\x0bb", "\u202e", "\ufeff", "+-&|!^~?:/\\",
        "a" * 500, "é" * 500, "字" * 500, "😀" * 500, " ".join("ab" for _ in range(166)),
    ],
)  # fmt: skip
def test_any_text_is_a_valid_query(ask: Ask, empty_index: None, q: str) -> None:
    body = ask(q)

    assert (body["query"], body["results"]) == (q.strip(), [])


@pytest.mark.parametrize(
    ("query", "field"),
    [
        ({}, "q"),
        ({"q": ""}, "q"),
        ({"q": "  "}, "q"),
        ({"q": "a" * 501}, "q"),
        ({"q": "a\x00b"}, "q"),
        ({"q": "a", "limit": "0"}, "limit"),
        ({"q": "a", "limit": "101"}, "limit"),
        ({"q": "a", "limit": "-1"}, "limit"),
        ({"q": "a", "limit": "ten"}, "limit"),
        ({"q": "a", "limit": ""}, "limit"),
        ({"q": "a", "limit": "9" * 400}, "limit"),
        ({"q": "a", "offset": "-1"}, "offset"),
        ({"q": "a", "offset": "1.5"}, "offset"),
        ({"q": "a", "offset": "NaN"}, "offset"),
        ({"q": "a", "cursor": "made-up"}, "cursor"),
        ({"q": "a", "cursor": "a:b:c"}, "cursor"),
        ({"q": "a", "cursor": "\ufffd"}, "cursor"),
        ({"q": "a", "cursor": "a" * 9_000}, "cursor"),
        ({"q": "a", "cursor": signing.dumps([1, 0, ["5"], "", []])}, "cursor"),
    ],
)
def test_the_error_names_the_invalid_parameter(
    reader: APIClient, query: dict[str, str], field: str
) -> None:
    answer = reader.get("/search", query)

    assert answer.status_code == 400
    assert answer.json()["error"]["code"] == "bad_request"
    assert list(answer.json()["error"]["fields"]) == [field]


def test_a_cursor_of_another_query_is_refused(
    ask: Ask, reader: APIClient, post: Callable[..., Tweet]
) -> None:
    post(), post()
    cursor = ask("hello", limit=1)["next"]

    answer = reader.get("/search", {"q": "other", "limit": "1", "cursor": cursor})

    assert answer.status_code == 400


@pytest.mark.parametrize(("limit", "offset"), [(1, 10_000), (100, 9_901), (20, 10**18)])
def test_pages_beyond_the_window_are_refused(reader: APIClient, limit: int, offset: int) -> None:
    answer = reader.get("/search", {"q": "a", "limit": str(limit), "offset": str(offset)})

    assert answer.status_code == 422
    assert list(answer.json()["error"]["fields"]) == ["offset"]


def test_the_last_page_of_the_window_is_answered(ask: Ask, empty_index: None) -> None:
    assert ask("a", limit=100, offset=9_900)["count"] == 0


def test_a_signed_cursor_without_its_snapshot_is_refused(
    reader: APIClient, post: Callable[..., Tweet]
) -> None:
    """The same as after a rebuild, which deletes the snapshot's index."""
    post()
    position = Position(hour=0, seen=("5",), snapshot="gone", after=(1.0, 1, "1", 1))

    answer = reader.get("/search", {"q": "hello", "cursor": cursors.encode(position, "hello")})

    assert answer.status_code == 400
