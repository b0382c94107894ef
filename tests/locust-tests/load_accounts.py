"""The accounts that a load registers on a running site, and deletes at its end.

Registering costs a quarter of a second of the server's time by design, so a few accounts are
registered once, before the clock starts, and shared by all the simulated users.
"""

import random
import secrets
import sys
from dataclasses import dataclass, field
from typing import Any

import requests
from locust.env import Environment

WORDS = ["morning", "train", "bread", "query", "owl", "fog", "bass", "map", "tea", "storm"]
PASSWORD = "pass123"
_ACCOUNT_COUNT = 8


@dataclass
class Account:
    id: str
    email: str
    headers: dict[str, str]
    following: set[str] = field(default_factory=set)


accounts: list[Account] = []
tweet_ids: list[str] = []


def register_all(environment: Environment, **_: object) -> None:
    """Registers the accounts. Each follows half of the others, and posts one tweet."""
    environment.events.test_stop.add_listener(_delete_all)
    try:
        for _number in range(_ACCOUNT_COUNT):
            accounts.append(_register(environment))
        for account in accounts:
            others = [other for other in accounts if other is not account]
            for other in random.sample(others, _ACCOUNT_COUNT // 2):
                post(environment, "/follow", {"following_id": other.id}, account.headers)
                account.following.add(other.id)
            response = post(environment, "/tweet", {"content": make_sentence()}, account.headers)
            tweet_ids.append(response["tweet"]["id"])
    except requests.RequestException as error:
        reason = type(error).__name__
        sys.exit(f"{environment.host} does not serve the API ({reason}): `make run` starts one")


def _delete_all(environment: Environment, **_: object) -> None:
    """Deletes the accounts, and with them all that they wrote."""
    for account in accounts:
        requests.delete(
            f"{environment.host}/users/me",
            json={"password": PASSWORD},
            headers=account.headers,
            timeout=10,
        )


def make_sentence() -> str:
    return f"{' '.join(random.choices(WORDS, k=random.randint(4, 14)))} #load"


def _register(environment: Environment) -> Account:
    name = f"load-{secrets.token_hex(5)}"
    body = {"email": f"{name}@example.com", "username": name, "password": PASSWORD}
    response = post(environment, "/users/register", body, {})
    headers = {"Authorization": f"Bearer {response['token']}"}
    return Account(response["user"]["id"], body["email"], headers)


def post(
    environment: Environment, path: str, body: dict[str, str], headers: dict[str, str]
) -> dict[str, Any]:
    response = requests.post(f"{environment.host}{path}", json=body, headers=headers, timeout=10)
    if "RateLimit-Limit" in response.headers:
        sys.exit(f"{environment.host} limits how often one may ask: start it with RATE_LIMITS=off")
    response.raise_for_status()
    payload: dict[str, Any] = response.json()
    return payload
