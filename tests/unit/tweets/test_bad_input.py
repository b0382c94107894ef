"""Each invalid request gets an error in the common shape and writes nothing."""

from collections.abc import Iterator
from typing import Any

import pytest
from rest_framework.test import APIClient

from common.ids import MAX_ID
from messaging.models import OutboxEvent
from tests.support.responses import assert_refused
from tests.support.samples.invisible_text import BREAKING, INVISIBLE
from tweets.models import Bookmark, IdempotencyKey, Like, Pin, ThreadMute, Tweet, TweetVersion

# The calls that take a body. {tweet} is a tweet's id.
WITH_BODY = ["/tweet", "/tweet/{tweet}/reply"]
MARKS = ("bookmark", "pin", "mute")
# All calls with a tweet's id.
NAMING = [
    ("get", "/tweet/{}"),
    ("delete", "/tweet/{}"),
    ("post", "/tweet/{}/reply"),
    ("post", "/tweet/{}/like"),
    ("delete", "/tweet/{}/like"),
    ("post", "/tweet/{}/repost"),
    ("delete", "/tweet/{}/repost"),
    ("patch", "/tweet/{}"),
    ("get", "/tweet/{}/history"),
    ("get", "/tweet/{}/likes"),
    ("get", "/tweet/{}/reposts"),
    ("get", "/tweet/{}/quotes"),
    *((method, f"/tweet/{{}}/{mark}") for mark in MARKS for method in ("post", "delete")),
]
PAGED = [
    *("/tweet", "/tweet/{tweet}", "/users/alice/tweets", "/users/me/bookmarks", "/users/me/likes"),
    *(f"/tweet/{{tweet}}/{name}" for name in ("history", "likes", "reposts", "quotes")),
    *("/tags/snow/tweets", "/public"),
]

bodies = pytest.mark.parametrize("address", WITH_BODY)


@pytest.fixture(autouse=True)
def nothing_is_written(as_alice: APIClient, tweet: Tweet) -> Iterator[None]:
    before = list(Tweet.objects.values())
    yield
    assert list(Tweet.objects.values()) == before
    for model in (Like, IdempotencyKey, OutboxEvent, Bookmark, Pin, ThreadMute, TweetVersion):
        assert not model.objects.exists()


def send(
    client: APIClient, address: str, tweet: Tweet, raw: bytes, type: str = "application/json"
) -> Any:
    return client.generic("POST", address.format(tweet=tweet.id), raw, type)  # type: ignore[arg-type]


def post(client: APIClient, address: str, tweet: Tweet, body: Any, **headers: str) -> Any:
    return client.post(address.format(tweet=tweet.id), body, headers=headers)


@bodies
@pytest.mark.parametrize("content", [None, 1, 1.5, True, [], ["a"], {}, {"a": "b"}])
def test_a_wrong_type_is_refused(
    as_alice: APIClient, tweet: Tweet, address: str, content: Any
) -> None:
    assert_refused(post(as_alice, address, tweet, {"content": content}), 400, "content")


@bodies
def test_a_missing_field_is_refused(as_alice: APIClient, tweet: Tweet, address: str) -> None:
    assert_refused(post(as_alice, address, tweet, {}), 400, "content")


@bodies
def test_an_unknown_field_is_refused(as_alice: APIClient, tweet: Tweet, address: str) -> None:
    body = {"content": "hello", "user_id": "7"}
    assert_refused(post(as_alice, address, tweet, body), 400, "user_id")


@bodies
@pytest.mark.parametrize(
    "content",
    ["", "  \n", "\u3000", *INVISIBLE, "a" * 281, "日" * 141, "a\x00b", "a\ufeffb", "a" * 60_000],
)  # fmt: skip
def test_invalid_content_is_refused(
    as_alice: APIClient, tweet: Tweet, address: str, content: str
) -> None:
    assert_refused(post(as_alice, address, tweet, {"content": content}), 422, "content")


TEXT: list[Any] = [None, 1, 1.5, True, [], ["a"], {}]
FLAG: list[Any] = [None, 0, 1, "true", "", [], {}]
FIELDS = {
    "visibility": TEXT,
    "quote_of": TEXT,
    "content_warning": TEXT,
    "sensitive": FLAG,
    "language": TEXT,
}


@pytest.mark.parametrize("name", FIELDS)
def test_a_field_of_a_wrong_type_is_refused(as_alice: APIClient, tweet: Tweet, name: str) -> None:
    for value in FIELDS[name]:
        body = {"content": "hello", name: value}
        for address in WITH_BODY:
            assert_refused(post(as_alice, address, tweet, body), 400, name)
        if name in ("visibility", "quote_of"):  # which no edit changes
            body |= {name: "public"}
        assert_refused(as_alice.patch(f"/tweet/{tweet.id}", body), 400, name)


UNSTORABLE = ["a\0", "\0"]


@pytest.mark.parametrize(
    ("name", "values"),
    [
        ("visibility", ["", "everyone", "PUBLIC", "private", "\0"]),
        ("quote_of", ["", " ", "\0"]),
        ("content_warning", ["a" * 101, *UNSTORABLE, *INVISIBLE, *BREAKING]),
        ("language", ["english", "EN", "e", "e1", "de-AT", "日本", *UNSTORABLE]),
    ],
)
def test_a_value_that_a_field_does_not_take_is_refused(
    as_alice: APIClient, tweet: Tweet, name: str, values: list[str]
) -> None:
    for value in values:
        value = f"a{value}a" if value in BREAKING else value  # white space at the ends is removed
        for address in WITH_BODY:
            answer = post(as_alice, address, tweet, {"content": "hello", name: value})
            assert_refused(answer, 422, name)


@pytest.mark.parametrize("folder", ["a" * 10_000, "a\nb", *UNSTORABLE, *INVISIBLE])
def test_a_folder_that_no_line_shows_is_refused(
    as_alice: APIClient, tweet: Tweet, folder: str
) -> None:
    assert_refused(as_alice.post(f"/tweet/{tweet.id}/bookmark", {"folder": folder}), 422, "folder")


def test_a_bookmark_takes_a_folder_only(as_alice: APIClient, tweet: Tweet) -> None:
    address = f"/tweet/{tweet.id}/bookmark"
    for value in TEXT:
        assert_refused(as_alice.post(address, {"folder": value}), 400, "folder")
    assert_refused(as_alice.post(address, {"name": "recipes"}), 400, "name")
    assert as_alice.generic("POST", address, b"[]", "application/json").status_code == 400  # type: ignore[arg-type]


@pytest.mark.parametrize("name", ["content", "content_warning", "visibility", "quote_of"])
def test_a_lone_surrogate_is_no_json(as_alice: APIClient, tweet: Tweet, name: str) -> None:
    for address in WITH_BODY:
        raw = b'{"content": "hello", "%b": "\\ud800"}' % name.encode()
        assert send(as_alice, address, tweet, raw).status_code == 400


@pytest.mark.parametrize("query", ["folder=%00", "folder=%ED%A0%80", f"folder={'a' * 51}"])
def test_a_folder_that_cannot_exist_is_refused_or_empty(as_alice: APIClient, query: str) -> None:
    answer = as_alice.get(f"/users/me/bookmarks?{query}")
    if answer.status_code != 200:
        assert_refused(answer, 400, "folder")
    else:
        empty = {"tweets": [], "next": None, "folders": [], "unavailable": []}
        assert answer.json() == empty


@pytest.mark.parametrize("address", PAGED)
def test_a_cursor_of_another_list_is_a_position(
    as_alice: APIClient, tweet: Tweet, address: str
) -> None:
    """Every cursor is a number, which all lists take."""
    for cursor in (1, tweet.id, MAX_ID):
        for query in ("", "sort=top&", "sort=newest&"):
            answer = as_alice.get(f"{address.format(tweet=tweet.id)}?{query}cursor={cursor}")
            assert answer.status_code == 200, answer.content


@bodies
@pytest.mark.parametrize("key", ["k" * 256, "ä", "a\tb"])
def test_an_invalid_idempotency_key_is_refused(
    as_alice: APIClient, tweet: Tweet, address: str, key: str
) -> None:
    answer = post(as_alice, address, tweet, {"content": "hello"}, **{"Idempotency-Key": key})
    assert_refused(answer, 422, "Idempotency-Key")


@bodies
@pytest.mark.parametrize(
    "raw",
    [
        b"", b"{", b"{'content': 1}", b"\xff", b'{"content": "\\ud800"}', b'{"content": "\\udfff"}',
        b'{"content": "\xed\xa0\x80"}', b'{"content": NaN}', b"[" * 2000, b"hello",
    ],
)  # fmt: skip
def test_a_body_that_is_not_json_is_refused(
    as_alice: APIClient, tweet: Tweet, address: str, raw: bytes
) -> None:
    answer = send(as_alice, address, tweet, raw)
    assert answer.status_code == 400
    assert answer.json()["error"]["code"] == "bad_request"


@bodies
@pytest.mark.parametrize("raw", [b"[]", b'"hello"', b"7", b"null"])
def test_a_body_that_is_not_an_object_is_refused(
    as_alice: APIClient, tweet: Tweet, address: str, raw: bytes
) -> None:
    assert send(as_alice, address, tweet, raw).status_code == 400


@bodies
@pytest.mark.parametrize("type", ["text/plain", "multipart/form-data", "x", ""])
def test_another_content_type_is_refused(
    as_alice: APIClient, tweet: Tweet, address: str, type: str
) -> None:
    assert_refused(send(as_alice, address, tweet, b'{"content": "hello"}', type), 415)


@pytest.mark.in_process  # over a socket, a client that is still sending may get a reset
@bodies
def test_a_body_of_10_megabytes_is_refused(as_alice: APIClient, tweet: Tweet, address: str) -> None:
    raw = b'{"content": "' + b"a" * 10_000_000 + b'"}'
    assert_refused(send(as_alice, address, tweet, raw), 413)


IDS_OF_NO_TWEET = [
    "nonexistent-uuid", "tweet-3", "0", "007", "+5", "-1", "1.0", "1e3", "٣", "%00", "x" * 300,
    str(MAX_ID), str(MAX_ID + 1), "9" * 40, "1%20", "null",
]  # fmt: skip


@pytest.mark.parametrize(("method", "address"), NAMING)
def test_an_id_of_no_tweet_is_not_found(as_alice: APIClient, method: str, address: str) -> None:
    body = {"content": "hello"} if method == "patch" or address.endswith("reply") else None
    for name in IDS_OF_NO_TWEET:
        response = getattr(as_alice, method)(address.format(name), body)
        if name == str(MAX_ID) and method == "delete" and address != "/tweet/{}":
            assert response.status_code == 200  # taking back a mark tells nothing about the tweet
        else:
            assert response.status_code == 404, name
            assert_refused(response, 404)


@pytest.mark.parametrize("address", PAGED)
@pytest.mark.parametrize(
    ("parameter", "values"),
    [
        ("limit", ["0", "-1", "101", "9" * 30, "x", "1.5", ""]),
        ("cursor", ["0", "-1", "made-up", "9" * 30, "007", "\x00", " ", "\f"]),
    ],
)
def test_an_invalid_parameter_is_refused(
    as_alice: APIClient, tweet: Tweet, address: str, parameter: str, values: list[str]
) -> None:
    for value in values:
        answer = as_alice.get(address.format(tweet=tweet.id), {parameter: value})
        assert_refused(answer, 400, parameter)


@pytest.mark.parametrize(
    ("method", "address"),
    [
        ("put", "/tweet"),
        ("post", "/tweet/{}"),
        ("get", "/tweet/{}/like"),
        ("get", "/tweet/{}/reply"),
    ],
)
def test_another_method_is_refused(
    as_alice: APIClient, tweet: Tweet, method: str, address: str
) -> None:
    assert_refused(getattr(as_alice, method)(address.format(tweet.id)), 405)


@pytest.mark.parametrize("address", ["/tweet/", "/tweet/1/", "/tweet/1/liked", "/twit"])
def test_an_unknown_path_is_not_found(as_alice: APIClient, address: str) -> None:
    assert_refused(as_alice.get(address), 404)
