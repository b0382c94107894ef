"""A refresh may be repeated for 30 seconds. Any other reuse of its token ends the session.

Requests are limited per session.
"""

from datetime import timedelta
from typing import Any

import pytest
from django.db.models.functions import Now
from rest_framework.test import APIClient

from accounts import services
from accounts.auth import tokens
from accounts.models import SpentRefresh, User
from common.http.revocation import revocations
from tests.support.features.sessions import claims, hello, log_in, log_out, refresh, sign
from tests.support.fixture_types import Rates
from tests.support.responses import assert_refused


def age_spent_tokens(seconds: int) -> None:
    SpentRefresh.objects.update(spent_at=Now() - timedelta(seconds=seconds))


def assert_works(api: APIClient, pair: dict[str, str]) -> None:
    revocations.reset()
    assert hello(pair["token"]).status_code == 200
    assert refresh(api, pair["refresh"]).status_code == 200


def assert_ended(api: APIClient, pair: dict[str, str]) -> None:
    revocations.reset()
    assert_refused(hello(pair["token"]), 401)
    assert_refused(refresh(api, pair["refresh"]), 401)


# Spent tokens


@pytest.mark.core
def test_a_repeated_refresh_gets_the_same_successor(api: APIClient, alice: User) -> None:
    first = log_in(api).json()
    lost = refresh(api, first["refresh"]).json()
    age_spent_tokens(29)
    again = refresh(api, first["refresh"]).json()
    successors = [tokens.read_refresh(pair["refresh"]) for pair in (lost, again)]
    assert successors[0].jti == successors[1].jti
    assert hello(lost["token"]).status_code == 200
    assert_works(api, again)


@pytest.mark.core
@pytest.mark.django_db(transaction=True)
def test_reuse_after_the_successor_is_spent_ends_the_session(api: APIClient, alice: User) -> None:
    first = log_in(api).json()
    second = refresh(api, first["refresh"]).json()
    third = refresh(api, second["refresh"]).json()
    assert_refused(refresh(api, first["refresh"]), 401)
    assert_ended(api, third)


@pytest.mark.core
@pytest.mark.django_db(transaction=True)
def test_later_reuse_of_a_spent_token_ends_only_its_session(
    api: APIClient, alice: User, bob: User, caplog: pytest.LogCaptureFixture
) -> None:
    other, bobs = log_in(api).json(), log_in(api, "bob@example.com").json()
    first = log_in(api).json()
    second = refresh(api, first["refresh"]).json()
    third = refresh(api, second["refresh"]).json()
    age_spent_tokens(31)

    assert_refused(refresh(api, first["refresh"]), 401)

    assert f"a spent refresh token of user {alice.id} was used again" in caplog.text
    assert_ended(api, third)
    assert_refused(hello(first["token"]), 401)
    assert_works(api, other)
    assert_works(api, bobs)
    assert_works(api, log_in(api).json())


@pytest.mark.core
@pytest.mark.django_db(transaction=True)
def test_a_log_out_ends_the_access_token_too(api: APIClient, alice: User) -> None:
    ended, other = log_in(api).json(), log_in(api).json()
    log_out(api, ended["refresh"])
    revocations.reset()
    assert_refused(hello(ended["token"]), 401)
    assert_works(api, other)


@pytest.mark.core
def test_reuse_of_a_logged_out_token_is_refused(api: APIClient, alice: User) -> None:
    first = log_in(api).json()["refresh"]
    log_out(api, first)
    age_spent_tokens(31)
    assert_refused(refresh(api, first), 401)
    assert log_out(api, first).status_code == 204


@pytest.mark.parametrize("seconds", [0, 31])
def test_logging_out_with_a_spent_token_ends_only_its_session(
    api: APIClient, alice: User, seconds: int
) -> None:
    other, first = log_in(api).json(), log_in(api).json()["refresh"]
    second = refresh(api, first).json()["refresh"]
    age_spent_tokens(seconds)
    assert log_out(api, first).status_code == 204
    assert_refused(refresh(api, second), 401)
    assert_works(api, other)


def test_an_ended_family_is_kept_until_its_last_token_has_expired(
    api: APIClient, alice: User
) -> None:
    first = log_in(api).json()["refresh"]
    refresh(api, first)
    age_spent_tokens(31)
    refresh(api, first)
    spent, ended = SpentRefresh.objects.order_by("expires_at")
    assert ended.jti.startswith("family:")
    assert ended.expires_at >= spent.expires_at
    assert services.prune_spent_refreshes() == 0


def test_a_request_needs_no_query_to_check_the_family(
    api: APIClient, alice: User, django_assert_num_queries: Any
) -> None:
    token = log_in(api).json()["token"]
    with django_assert_num_queries(0):
        assert hello(token).status_code == 200


# Malformed tokens


@pytest.mark.parametrize("family", [None, 1, ["a"], {"a": "b"}])
def test_a_family_that_is_not_a_string_is_refused(api: APIClient, alice: User, family: Any) -> None:
    assert_refused(hello(sign(claims(alice, family=family))), 401)
    assert_refused(refresh(api, sign(claims(alice, token_type="refresh", family=family))), 401)


# Rate limits


def test_sessions_behind_one_address_share_no_limit(
    api: APIClient, alice: User, bob: User, rates: Rates
) -> None:
    pairs = [log_in(api).json(), log_in(api).json(), log_in(api, "bob@example.com").json()]
    rates(write="2/hour")
    for pair in pairs:
        first = refresh(api, pair["refresh"])
        second = refresh(api, first.json()["refresh"])
        assert [first.status_code, second.status_code] == [200, 200]
        third = refresh(api, second.json()["refresh"])
        assert_refused(third, 429)
        assert int(third["Retry-After"]) > 0


def test_a_session_is_limited_over_all_addresses(api: APIClient, alice: User, rates: Rates) -> None:
    token = log_in(api).json()["refresh"]
    rates(write="2/hour")
    statuses = [
        api.post("/users/refresh", {"refresh": token}, REMOTE_ADDR=f"10.0.0.{n}").status_code
        for n in range(3)
    ]
    assert statuses == [200, 200, 429]


def test_logging_out_is_limited_per_session(api: APIClient, alice: User, rates: Rates) -> None:
    here, there = (log_in(api).json()["refresh"] for _ in range(2))
    rates(write="2/hour")
    assert [log_out(api, here).status_code for _ in range(3)] == [204, 204, 429]
    assert log_out(api, there).status_code == 204


@pytest.mark.parametrize("address", ["/users/refresh", "/users/logout"])
@pytest.mark.parametrize(
    ("body", "status"),
    [
        ("{", 400),
        ("[]", 400),
        ('"x"', 400),
        ("{}", 400),
        ('{"refresh": 1}', 400),
        ('{"refresh": ["a"]}', 400),
        ('{"refresh": ""}', 422),
        ('{"refresh": "made up"}', 401),
    ],
)
def test_a_body_without_a_valid_token_is_limited_per_address(
    api: APIClient, db: None, rates: Rates, address: str, body: str, status: int
) -> None:
    rates(write="2/hour")

    def send(at: str) -> int:
        response: Any = api.generic("POST", address, body, "application/json", REMOTE_ADDR=at)
        return int(response.status_code)

    assert [send("10.0.0.1") for _ in range(3)] == [status, status, 429]
    assert send("10.0.0.2") == status
