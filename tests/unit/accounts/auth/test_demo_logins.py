"""The demo's public password opens nothing in production."""

import pytest
from django.contrib.auth import authenticate
from django.test import Client
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts import demo
from accounts.auth import tokens
from accounts.auth.demo_password import PASSWORD, USERNAMES
from accounts.models import User
from accounts.services.auth.revocations import end_sessions_of_users
from tests.support.factories import UserFactory
from tests.support.visitors.third_party import app_of
from upkeep.doctor.demo import check_demo_accounts
from upkeep.seeding.demo import read


@pytest.fixture(autouse=True)
def _production(db: None, settings: Settings) -> None:
    settings.IS_PRODUCTION, settings.DEMO_LOGINS = True, False


def create(username: str, host: str = "example.com", password: str = PASSWORD) -> User:
    user: User = UserFactory.create(username=username, email=f"{username}@{host}")
    user.set_password(password)
    user.save(update_fields=["password"])
    return user


def try_logins(user: User, password: str = PASSWORD) -> set[bool]:
    """Tries the API, the page and the admin's backend."""
    form = {"email": user.email, "password": password}
    return {
        APIClient().post("/users/login", form).status_code == 200,
        APIClient().post("/users/login", form | {"email": user.username}).status_code == 200,
        Client().post("/login", form).status_code == 302,
        authenticate(username=user.get_username(), password=password) is not None,
    }


def test_the_list_has_everybody_in_the_demo() -> None:
    people, _ = read()

    assert {person.username for person in people} <= set(USERNAMES)


@pytest.mark.parametrize("username", ["alice", "node-7"])
def test_a_demo_account_logs_in_only_with_demo_logins(username: str, settings: Settings) -> None:
    user = create(username)
    assert try_logins(user) == {False}

    settings.DEMO_LOGINS = True
    assert try_logins(user) == {True}


@pytest.mark.parametrize(
    ("username", "host", "password"),
    [
        ("alice", "example.com", "a password of her own"),
        ("alice", "club.example", PASSWORD),
        ("dora", "example.com", PASSWORD),
    ],
)
def test_a_real_member_logs_in(username: str, host: str, password: str) -> None:
    assert try_logins(create(username, host, password), password) == {True}
    assert list(check_demo_accounts()) == []


def test_doctor_names_the_accounts_and_the_remedy() -> None:
    create("bob")
    create("alice")

    [finding] = check_demo_accounts()

    assert finding.text.endswith(": alice, bob")
    assert "changepassword" in finding.remedy
    assert demo.find_logins(["alice"]) == []


def test_doctor_counts_the_users_of_a_graph() -> None:
    for number in range(10, 32):
        create(f"node-{number}")

    [finding] = check_demo_accounts()

    assert finding.text.endswith("node-28, node-29, and 2 more")


def test_doctor_warns_of_demo_logins(settings: Settings) -> None:
    settings.DEMO_LOGINS = True

    [finding] = check_demo_accounts()

    assert ("DEMO_LOGINS" in finding.text, finding.is_warning) == (True, True)


def test_only_the_sessions_of_demo_accounts_end() -> None:
    alice, dora = create("alice"), create("dora")
    app, refresh = app_of(alice), [tokens.issue(user).refresh for user in (alice, dora)]

    end_sessions_of_users(demo.list_with_public_password())

    responses = [APIClient().post("/users/refresh", {"refresh": token}) for token in refresh]
    assert [response.status_code for response in responses] == [401, 200]
    assert app.refusal("GET", "accounts/verify_credentials")[0] == 401
