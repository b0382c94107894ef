"""Unreadable requests, tested on a few endpoints."""

from typing import cast
from wsgiref.util import setup_testing_defaults

import pytest
from django.core.exceptions import (
    BadRequest,
    DisallowedHost,
    TooManyFieldsSent,
    TooManyFilesSent,
)
from django.http import UnreadablePostError
from django.http.multipartparser import MultiPartParserError
from rest_framework.test import APIClient

from search.index import index
from tests.support.responses import assert_refused
from twitter_project.server.wsgi_handler import Handler

REGISTER = "/users/register"
MANY_PARAMETERS = "&".join(f"p{n}=1" for n in range(1_100))
WATCHED = ",".join(map(str, range(1, 102)))

pytestmark = pytest.mark.django_db


def post(api: APIClient, body: bytes, content_type: str = "application/json"):
    return api.generic("POST", REGISTER, cast(str, body), content_type=content_type)


@pytest.mark.parametrize(
    "body",
    [
        b"",
        b"{",
        b"not json",
        b"\xff\xfe",
        b'{"email": NaN}',
        b'{"email": "\\ud800"}',
        b'{"a":' * 2000 + b"1" + b"}" * 2000,
        b"[" * 30_000,
        *(b"[]", b"null", b'"text"', b"5"),
    ],
)
def test_a_body_that_is_no_json_object_is_400(api, body):
    response = post(api, body)
    assert response.status_code == 400
    assert response.json()["error"]["code"] == "bad_request"


def test_a_body_that_is_too_large_is_413(api):
    response = post(api, b'{"email": "' + b"a" * 10_000_000 + b'"}')
    assert response.status_code == 413
    assert response.json()["error"]["code"] == "too_large"


@pytest.mark.parametrize("encoding", ["gzip", "br", "GZIP", "identity, gzip", "made-up"])
@pytest.mark.parametrize("path", [REGISTER, "/nowhere", "/admin/login/"])
def test_a_compressed_body_is_415(api, path, encoding):
    response = api.post(path, {"email": "a"}, headers={"content-encoding": encoding})
    assert response.status_code == 415
    assert response.json()["error"]["code"] == "unsupported_media_type"
    assert "compressed" in response.json()["error"]["message"]


def test_content_encoding_identity_is_accepted(api):
    response = api.post(REGISTER, {"email": "a"}, headers={"content-encoding": "identity"})
    assert response.status_code == 400
    assert "username" in response.json()["error"]["fields"]


@pytest.mark.parametrize("length", ["x", "-1", "+1", "1_0", "\u0661", "9" * 5000])
def test_an_unreadable_content_length_is_400(api, length):
    assert api.post(REGISTER, {}, CONTENT_LENGTH=length).status_code == 400


@pytest.mark.parametrize("method", ["POST", "PATCH", "DELETE"])
def test_a_chunked_body_is_411_without_a_server_that_joins_the_chunks(api, method):
    """`serve` joins the chunks, `runserver` passes them on."""
    response = api.generic(method, "/users/me", headers={"transfer-encoding": "chunked"})
    assert response.status_code == 411
    assert response.json()["error"]["code"] == "bad_request"


def test_a_query_that_is_too_long_is_414(api):
    response = api.get("/search", {"q": "a" * 10_000})
    assert response.status_code == 414
    assert response.json()["error"]["code"] == "too_large"


@pytest.mark.parametrize("path", ["/tweet/1", "/tweet", "/users/alice/tweets", "/feed", "/search"])
def test_too_many_query_parameters_are_400(sign_in, alice, path):
    response = sign_in(alice).get(f"{path}?q=a&{MANY_PARAMETERS}")
    assert response.status_code == 400
    assert response.json()["error"]["code"] == "bad_request"


@pytest.mark.parametrize(
    ("path", "name"),
    [
        ("/tweet", "limit"),
        ("/users/alice/followers", "limit"),
        ("/feed", "limit"),
        ("/feed", "offset"),
        ("/search", "limit"),
        ("/search", "offset"),
    ],
)
def test_a_number_in_a_query_may_have_a_sign_spaces_and_a_zero_fraction(sign_in, alice, path, name):
    client = sign_in(alice)
    for number in ("10", "+10", " 10", "10 ", "10.0"):
        assert client.get(path, {"q": "a", name: number}).status_code == 200
    for number in ("1.5", "1e1", "", "ten"):
        response = client.get(path, {"q": "a", name: number})
        assert response.status_code == 400
        assert list(response.json()["error"]["fields"]) == [name]


@pytest.mark.parametrize(
    ("path", "name"),
    [
        ("/feed?limit=101", "limit"),
        ("/feed?limit=0", "limit"),
        ("/feed?limit=ten", "limit"),
        ("/feed?cursor=x", "cursor"),
        ("/search", "q"),
        (f"/search?q={'a' * 501}", "q"),
        ("/tweet/1?sort=best", "sort"),
        ("/users/me/notifications?grouped=yes", "grouped"),
        ("/live/events?subscribe=", "subscribe"),
        (f"/live/events?watch={WATCHED}", "watch"),
    ],
)
def test_the_error_names_the_parameter(sign_in, alice, path, name):
    response = sign_in(alice).get(path)

    assert_refused(response, 400, name)
    assert response.json()["error"]["message"].startswith(f"{name}: ")


@pytest.mark.parametrize(("path", "items"), [("/feed", "tweets"), ("/search", "results")])
def test_a_cursor_counts_more_than_an_offset(sign_in, alice, path, items, drain):
    """Clients that send the default `offset=0` with every request read all pages."""
    client = sign_in(alice)
    for _ in range(3):
        client.post("/tweet", {"content": "hello"})
    drain()
    index().refresh()
    first = client.get(path, {"q": "hello", "limit": 1, "offset": 0}).json()
    by_cursor = {"q": "hello", "limit": 1, "cursor": first["next"]}

    second = client.get(path, by_cursor).json()

    assert second[items] not in ([], first[items])
    for offset in (0, 2):
        assert client.get(path, by_cursor | {"offset": offset}).json()[items] == second[items]


@pytest.mark.parametrize(
    "content_type",
    [
        "text/plain; charset=utf-8",
        "text/plain; charset=hex",
        "text/plain; charset=undefined",
        "text/plain; charset=punycode",
        "text/plain; charset*=utf-8''%00",
        "application/json; a*=bogus'x'%ff",
    ],
)
def test_an_odd_content_type_does_not_fail_the_request(content_type):
    environ = {
        "PATH_INFO": "/nowhere",
        "QUERY_STRING": f"q=%C3%A9&{MANY_PARAMETERS}",
        "CONTENT_TYPE": content_type,
        "HTTP_HOST": "localhost",
    }
    setup_testing_defaults(environ)
    started = []

    def start_response(status, headers, exc_info=None, /):
        started.append(status)
        return started.append

    Handler()(environ, start_response)
    assert started == ["404 Not Found"]


@pytest.mark.parametrize(
    "error",
    [
        BadRequest("detail"),
        DisallowedHost("detail"),
        TooManyFieldsSent("detail"),
        TooManyFilesSent("detail"),
        MultiPartParserError("detail"),
        UnreadablePostError("detail"),
    ],
)
def test_a_request_that_django_refuses_in_a_view_is_400(api, monkeypatch, error):
    def refuse(**_):
        raise error

    monkeypatch.setattr("accounts.services.register", refuse)
    response = api.post(
        REGISTER, {"email": "a@example.com", "username": "abc", "password": "pass123"}
    )
    assert response.status_code == 400
    assert response.json()["error"]["message"] == "the request is malformed"


@pytest.mark.parametrize("content_type", ["text/plain", "application/x-www-form-urlencoded", ""])
def test_another_content_type_is_415(api, content_type):
    response = post(api, b"email=a", content_type=content_type)
    assert response.status_code == 415
    assert response.json()["error"]["code"] == "unsupported_media_type"


def test_an_internal_error_is_logged_and_shows_no_detail(api, monkeypatch, caplog):
    def explode(**_):
        raise RuntimeError("secret detail")

    monkeypatch.setattr("accounts.services.register", explode)
    response = api.post(
        REGISTER, {"email": "a@example.com", "username": "abc", "password": "pass123"}
    )
    assert response.status_code == 500
    assert response.json()["error"]["code"] == "internal"
    assert b"secret" not in response.content
    assert "secret detail" in caplog.text
