"""Every bad request gets an error in the envelope and changes nothing."""

from functools import partial
from typing import Any

import pytest
from rest_framework.test import APIClient

from accounts.models import Follow, User
from tests.support.factories import PASSWORD
from tests.support.fixture_types import SignIn
from tests.support.responses import assert_refused, published

# Every call with a body, and a valid body of each; {bob} is bob's id.
BODIES: dict[tuple[str, str], dict[str, str]] = {
    ("post", "/users/register"): {
        "email": "dave@example.com",
        "username": "dave",
        "password": PASSWORD,
    },
    ("post", "/users/login"): {"email": "alice@example.com", "password": PASSWORD},
    ("post", "/users/refresh"): {"refresh": "x"},
    ("post", "/users/logout"): {"refresh": "x"},
    ("post", "/users/me/password"): {"password": PASSWORD, "new_password": "pass1234"},
    ("post", "/users/me/confirm"): {"password": PASSWORD},
    ("post", "/users/me/factors/authenticator"): {"code": "123456"},
    ("patch", "/users/me"): {"display_name": "Alice", "bio": "Writes."},
    ("delete", "/users/me"): {"password": PASSWORD},
    ("post", "/follow"): {"following_id": "{bob}"},
}

FIELDS = [(*call, field) for call, body in BODIES.items() for field in body]


@pytest.fixture
def client(sign_in: SignIn, alice: User, bob: User) -> APIClient:
    return sign_in(alice)


@pytest.fixture(autouse=True)
def nothing_changes(client: APIClient, alice: User, bob: User) -> Any:
    before = list(User.objects.order_by("id").values())
    yield
    assert list(User.objects.order_by("id").values()) == before
    assert not Follow.objects.exists()
    assert published() == []


def send(client: APIClient, method: str, address: str, raw: bytes, type: str) -> Any:
    return client.generic(method.upper(), address, raw, type)  # type: ignore[arg-type]


def changed(method: str, address: str, bob: User, **fields: Any) -> dict[str, Any]:
    body = {k: v.format(bob=bob.id) for k, v in BODIES[method, address].items()}
    return body | fields


@pytest.mark.parametrize(("method", "address", "field"), FIELDS)
def test_an_error_names_the_bad_field(
    client: APIClient, bob: User, method: str, address: str, field: str
) -> None:
    ask, others = partial(getattr(client, method), address), changed(method, address, bob)
    del others[field]
    for wrong_type in (None, 1, 1.5, True, [], ["a"], {}, {"a": "b"}):
        assert_refused(ask(others | {field: wrong_type}), 400, field)
    assert_refused(ask(others | {field: "a\x00b@example.com"}), 422, field)
    if method != "patch":  # the fields of a profile are optional
        assert_refused(ask(others), 400, field)
        assert_refused(ask(others | {field: ""}), 422, field)


@pytest.mark.parametrize(
    ("address", "field"),
    [("/users/login", "code"), ("/users/me/confirm", "code"), ("/users/me/confirm", "passkey")],
)
def test_an_error_names_the_bad_second_factor(client: APIClient, address: str, field: str) -> None:
    others = BODIES["post", address]
    for wrong_type in (None, 123456, True, ["a"], {"a": "b"}):
        assert_refused(client.post(address, others | {field: wrong_type}), 400, field)
    for wrong_text in ("123\x00456", "1" * 30_001):
        assert_refused(client.post(address, others | {field: wrong_text}), 422, field)


@pytest.mark.parametrize(("method", "address"), BODIES)
def test_an_error_names_the_unknown_field(
    client: APIClient, bob: User, method: str, address: str
) -> None:
    body = changed(method, address, bob, is_staff=True)
    assert_refused(getattr(client, method)(address, body), 400, "is_staff")


NOT_JSON = [
    b"{", b"{'a': 1}", b"\xff", b'{"email": "\\ud800"}', b'{"a": NaN}', b"[" * 2000,
    b"nonsense", b'{"a": 1} {"a": 1}',
]  # fmt: skip


@pytest.mark.parametrize(("method", "address"), BODIES)
def test_a_body_must_be_a_json_object(client: APIClient, method: str, address: str) -> None:
    for raw in NOT_JSON:
        assert_refused(send(client, method, address, raw, "application/json"), 400)
    for raw in (b"[]", b'"text"', b"7", b"true"):
        assert_refused(send(client, method, address, raw, "application/json"), 400, "body")
    for type in ("text/plain", "application/x-www-form-urlencoded", "multipart/form-data", "", "x"):
        assert_refused(send(client, method, address, b"a=b", type), 415)


@pytest.mark.in_process  # over a network, the client may see a reset connection instead
@pytest.mark.parametrize(("method", "address"), BODIES)
def test_a_body_of_10_megabytes_is_refused(client: APIClient, method: str, address: str) -> None:
    raw = b'{"email": "' + b"a" * 10_000_000 + b'"}'
    assert_refused(send(client, method, address, raw, "application/json"), 413)


@pytest.mark.parametrize("address", ["/user", "/users/", "/users/alice/", "/follow/", "/users/a/b"])
def test_an_unknown_address_is_not_found(client: APIClient, address: str) -> None:
    assert_refused(client.get(address), 404)
