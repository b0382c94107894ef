"""Logging in and out, refreshing, and the verification of tokens."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import jwt
import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from django.conf import settings
from django.utils import timezone
from rest_framework.test import APIClient

from accounts import services
from accounts.models import SpentRefresh, User
from common.errors import Unauthenticated
from tests.support.factories import PASSWORD
from tests.support.features.sessions import claims, hello, log_in, log_out, refresh, sign
from tests.support.fixture_types import SignIn
from tests.support.responses import assert_refused

LEEWAY: timedelta = settings.SIMPLE_JWT["LEEWAY"]


@pytest.mark.parametrize("email", ["alice@example.com", "ALICE@example.com", " alice@example.com "])
def test_logging_in_returns_the_account_and_a_session(
    api: APIClient, alice: User, email: str
) -> None:
    body = log_in(api, email).json()
    assert set(body) == {"user", "token", "refresh"}
    assert body["user"]["email"] == "alice@example.com"
    assert hello(body["token"]).json() == {"message": "Hello, alice"}


@pytest.mark.core
def test_an_unknown_email_and_a_wrong_password_get_the_same_answer(
    api: APIClient, alice: User
) -> None:
    unknown = log_in(api, "bob@example.com")
    wrong = log_in(api, password="pass124")
    assert_refused(unknown, 401)
    assert unknown.content == wrong.content


def test_an_access_token_carries_user_name_and_epoch(api: APIClient, alice: User) -> None:
    token = log_in(api).json()["token"]
    assert jwt.get_unverified_header(token)["alg"] == "EdDSA"
    body = jwt.decode(token, options={"verify_signature": False})
    assert (body["user_id"], body["username"], body["epoch"]) == (str(alice.id), "alice", 0)
    assert body["exp"] - body["iat"] == 15 * 60


# Refreshing


@pytest.mark.core
def test_refreshing_returns_a_new_pair(api: APIClient, alice: User) -> None:
    first = log_in(api).json()
    second = refresh(api, first["refresh"]).json()
    assert set(second) == {"token", "refresh"}
    assert second["refresh"] != first["refresh"]
    assert hello(second["token"]).status_code == 200
    assert refresh(api, second["refresh"]).status_code == 200


def test_a_new_token_carries_the_current_username(api: APIClient, alice: User) -> None:
    first = log_in(api).json()["refresh"]
    User.objects.update(username="alicia")
    assert hello(refresh(api, first).json()["token"]).json() == {"message": "Hello, alicia"}


@pytest.mark.core
def test_an_access_token_cannot_refresh(api: APIClient, alice: User) -> None:
    token = log_in(api).json()["token"]
    assert_refused(refresh(api, token), 401)
    assert_refused(log_out(api, token), 401)


@pytest.mark.core
def test_a_refresh_token_is_not_an_access_token(api: APIClient, alice: User) -> None:
    assert_refused(hello(log_in(api).json()["refresh"]), 401)


@pytest.mark.core
@pytest.mark.parametrize("is_spent", [False, True])
@pytest.mark.parametrize("change", ["deleted", "suspended", "other epoch", "logged out"])
def test_a_refresh_token_ends_with_its_session(
    api: APIClient, alice: User, change: str, is_spent: bool
) -> None:
    token = log_in(api).json()["refresh"]
    if is_spent:
        refresh(api, token)
    if change == "deleted":
        services.delete_user(user_id=alice.id)
    elif change == "suspended":
        services.suspend(user_id=alice.id)
    elif change == "logged out":
        log_out(api, token)
    else:
        User.objects.update(session_epoch=1)
    assert_refused(refresh(api, token), 401)


# Logging out


def test_logging_out_is_idempotent(api: APIClient, alice: User) -> None:
    token = log_in(api).json()["refresh"]
    assert [log_out(api, token).status_code for _ in range(2)] == [204, 204]


# Invalid tokens


def foreign_key() -> Any:
    return Ed25519PrivateKey.generate()


BAD_TOKENS: dict[str, Callable[[User, str], str]] = {
    "garbage": lambda user, kind: "garbage",
    "not ASCII": lambda user, kind: "ÿ.ÿ.ÿ",
    "three dots": lambda user, kind: "...",
    "a deep header": lambda user, kind: deep_header(),
    "expired": lambda user, kind: sign(
        claims(user, token_type=kind, exp=timezone.now() - LEEWAY - timedelta(seconds=1))
    ),
    "no end": lambda user, kind: sign(
        {k: v for k, v in claims(user, token_type=kind).items() if k != "exp"}
    ),
    "unsigned": lambda user, kind: jwt.encode(claims(user, token_type=kind), "", algorithm="none"),
    "a foreign key": lambda user, kind: jwt.encode(
        claims(user, token_type=kind), foreign_key(), algorithm="EdDSA"
    ),
    "another algorithm": lambda user, kind: jwt.encode(
        claims(user, token_type=kind), "secret" * 10, algorithm="HS256"
    ),
    "a changed body": lambda user, kind: forge(sign(claims(user, token_type=kind))),
    "of no user": lambda user, kind: sign(claims(user, token_type=kind, user_id="tweet-3")),
    "of no epoch": lambda user, kind: sign(claims(user, token_type=kind, epoch="0")),
    "of no type": lambda user, kind: sign(claims(user, token_type=None)),
}


def forge(token: str) -> str:
    header, body, signature = token.split(".")
    other = jwt.utils.base64url_decode(body).replace(b"alice", b"carol")
    return ".".join([header, jwt.utils.base64url_encode(other).decode(), signature])


def deep_header() -> str:
    return jwt.utils.base64url_encode(b"[" * 3000).decode() + ".e30.AA"


@pytest.mark.parametrize("bad", BAD_TOKENS)
def test_a_bad_access_token_is_refused(alice: User, bad: str) -> None:
    response = hello(BAD_TOKENS[bad](alice, "access"))
    assert_refused(response, 401)
    assert response["WWW-Authenticate"].startswith("Bearer")


@pytest.mark.parametrize("bad", BAD_TOKENS)
def test_a_bad_refresh_token_is_refused(api: APIClient, alice: User, bad: str) -> None:
    token = BAD_TOKENS[bad](alice, "refresh")
    assert_refused(refresh(api, token), 401)
    assert_refused(log_out(api, token), 401)
    assert not SpentRefresh.objects.exists()


@pytest.mark.parametrize("header", ["Bearer a b", "Bearer", "Basic YTpi", "bearer", ""])
def test_a_malformed_header_is_refused(db: None, header: str) -> None:
    assert_refused(APIClient().get("/hello", HTTP_AUTHORIZATION=header), 401)


def test_the_unchanged_token_is_accepted(alice: User) -> None:
    """Proves that the changes above are the reason for the refusals."""
    assert hello(sign(claims(alice))).status_code == 200


@pytest.mark.parametrize("scheme", ["bearer", "BEARER", "bEaReR"])
def test_the_scheme_is_accepted_in_any_case(alice: User, scheme: str) -> None:
    header = f"{scheme} {sign(claims(alice))}"
    assert APIClient().get("/hello", HTTP_AUTHORIZATION=header).status_code == 200


# Changing the password


@pytest.mark.core
def test_a_wrong_old_password_changes_nothing_and_ends_no_session(
    sign_in: SignIn, alice: User
) -> None:
    client = sign_in(alice)
    change = {"password": "pass124", "new_password": "pass1234"}
    assert_refused(client.post("/users/me/password", change), 403, "password")
    alice.refresh_from_db()
    assert alice.session_epoch == 0
    assert alice.check_password(PASSWORD)


@pytest.mark.parametrize("new_password", ["", "123456", "x" * 129])
def test_a_new_password_of_invalid_length_is_refused(
    sign_in: SignIn, alice: User, new_password: str
) -> None:
    change = {"password": PASSWORD, "new_password": new_password}
    assert_refused(sign_in(alice).post("/users/me/password", change), 422, "new_password")


def test_the_slower_of_two_changes_fails_because_its_session_has_ended(alice: User) -> None:
    """Both passwords are right, but the faster change has raised the epoch."""
    alice.session_epoch = 0
    User.objects.update(session_epoch=1)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("accounts.services.auth.sessions.check_own_password", lambda **_: alice)
        with pytest.raises(Unauthenticated, match="session has ended"):
            services.change_password(
                user_id=alice.id, password=PASSWORD, new_password="pass1234", ip_address=""
            )


# Suspension


@pytest.mark.core
def test_a_restored_account_logs_in_and_its_old_sessions_stay_ended(
    api: APIClient, alice: User
) -> None:
    old = log_in(api).json()["refresh"]
    services.suspend(user_id=alice.id)
    services.restore(user_id=alice.id)
    assert log_in(api).status_code == 200
    assert_refused(refresh(api, old), 401)
