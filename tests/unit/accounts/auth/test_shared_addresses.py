"""The default rate limits tell a school behind one IP address from an attacker."""

from collections import Counter
from typing import Any

import pytest
from rest_framework.test import APIClient

from accounts.models import Invitation, User
from common.http.throttling import count_ip_address
from common.limits.rates import Rate
from tests.support.factories import PASSWORD
from tests.support.fixture_types import Rates
from twitter_project.settings.http import RATES

pytestmark = pytest.mark.django_db

SCHOOL = "10.0.0.1"
DEFAULTS = {scope: rate for scope, rate in RATES.items() if rate and scope != "address"}


@pytest.fixture(autouse=True)
def closed_site(rates: Rates, settings: Any) -> None:
    settings.REGISTRATION = "closed"
    rates(**DEFAULTS)


def log_in(api: APIClient, name: str, password: str = PASSWORD, *, at: str = SCHOOL) -> int:
    body = {"email": f"{name}@example.com", "password": password}
    return api.post("/users/login", body, REMOTE_ADDR=at).status_code


def register(api: APIClient, name: str, **fields: str) -> int:
    body = {"email": f"{name}@example.com", "username": name, "password": PASSWORD, **fields}
    return api.post("/users/register", body, REMOTE_ADDR=SCHOOL).status_code


def use_up_the_address(api: APIClient, rates: Rates) -> None:
    rates(**DEFAULTS | {"guess_address": "5/day"})
    assert [log_in(api, f"nobody{n}", f"guess{n}") for n in range(6)] == [401] * 5 + [429]


def test_five_hundred_typos_lock_nobody_out(api: APIClient, alice: User) -> None:
    assert {log_in(api, f"pupil{n}", f"typo{n}") for n in range(500)} == {401}
    assert log_in(api, "alice") == 200


def test_one_password_is_limited_over_all_accounts_even_where_they_log_in(
    api: APIClient, alice: User
) -> None:
    assert log_in(api, "alice") == 200
    assert Counter(log_in(api, f"pupil{n}", "Summer27") for n in range(45)) == {401: 40, 429: 5}
    assert log_in(api, "alice", "Summer27") == 429
    assert log_in(api, "alice") == 200


def test_a_pupil_locks_out_neither_regulars_nor_newcomers(
    api: APIClient, alice: User, bob: User, rates: Rates
) -> None:
    assert log_in(api, "alice") == 200
    use_up_the_address(api, rates)
    assert [log_in(api, "alice", f"typo{n}") for n in range(5)] == [401] * 5
    assert log_in(api, "alice") == 200
    assert [log_in(api, "bob", "typo"), log_in(api, "bob")] == [401, 200]


def test_spare_attempts_are_few(api: APIClient, alice: User, bob: User, rates: Rates) -> None:
    assert log_in(api, "alice") == 200
    use_up_the_address(api, rates)
    assert [log_in(api, "bob", f"guess{n}") for n in range(4)] == [401] * 3 + [429]


def test_a_strangers_address_has_no_spare_attempts(
    api: APIClient, alice: User, bob: User, rates: Rates
) -> None:
    assert log_in(api, "alice", at="10.0.0.2") == 200
    use_up_the_address(api, rates)
    assert log_in(api, "bob") == 429


def test_an_account_on_an_open_site_earns_no_spare_attempts(
    api: APIClient, alice: User, bob: User, rates: Rates, settings: Any
) -> None:
    settings.REGISTRATION = "open"
    assert log_in(api, "alice") == 200
    use_up_the_address(api, rates)
    assert [log_in(api, "bob"), log_in(api, "alice")] == [429, 200]


def test_an_invitation_admits_as_many_as_it_says(api: APIClient, rates: Rates) -> None:
    rates(**DEFAULTS)
    code = Invitation.objects.create(max_uses=100).code
    statuses = [register(api, f"pupil{n}", invitation=code) for n in range(101)]
    assert statuses == [200] * 100 + [422]


def test_an_invitation_does_not_lift_the_limit_on_probing_for_accounts(
    api: APIClient, alice: User, rates: Rates
) -> None:
    rates(**DEFAULTS | {"register": "2/hour"})
    code = Invitation.objects.create().code
    assert [register(api, "alice", invitation=code) for _ in range(3)] == [409, 409, 429]
    assert register(api, "pupil", invitation=code) == 429


@pytest.mark.parametrize("path", ["/login", "/register", "/api/v2/instance"])
def test_the_ways_in_do_not_count_as_ordinary_anonymous_requests(
    client: Any, rates: Rates, path: str
) -> None:
    rates(read="1/hour", write="1/hour", entry="50/hour")
    assert 429 not in {client.get(path).status_code for _ in range(3)}


@pytest.mark.parametrize("scope", ["entry", "register", "application", "app", "forgot", "confirm"])
def test_each_limit_by_address_admits_five_hundred_at_once(scope: str) -> None:
    verdicts = [count_ip_address(scope, SCHOOL) for _ in range(500)]
    assert all(verdict and not verdict.wait for verdict in verdicts)


@pytest.mark.parametrize("scope", ["application", "app", "forgot", "confirm", "guess_address"])
def test_the_large_buckets_refill_slowly(scope: str) -> None:
    rate = Rate.parse(DEFAULTS[scope])
    assert rate.tokens * 3600 / rate.seconds < 50
