"""Listing and ending one's sessions."""

from typing import Any

import pytest
from django.test import Client, RequestFactory
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts import services
from accounts.auth import tokens
from accounts.mail import texts
from accounts.models import Login, User
from accounts.selectors.auth.sessions import find_ended_sessions
from accounts.services import removal
from common.http.devices import describe_device
from common.http.revocation import revocations
from grpc_services.clients.sessions import Session
from tests.support.factories import PASSWORD
from tests.support.features.factors import Enrolment, client_of, enrol
from tests.support.features.sessions import hello, log_in, log_out, refresh
from tests.support.responses import assert_refused
from tests.support.visitors.third_party import AppClient, register_app
from tests.unit.accounts.auth.factors.steps import (
    CREDENTIALS,
    age_logins,
    begin_login,
)

FIREFOX = "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0"


def list_sessions(session: dict[str, Any]) -> list[dict[str, Any]]:
    return client_of(session).get("/users/me/sessions").json()["sessions"]


@pytest.mark.parametrize(
    ("user_agent", "name"),
    [
        (FIREFOX, "Firefox on Linux"),
        (
            "Mozilla/5.0 (Linux; Android 10; K) Chrome/140.0 Mobile Safari/537.36",
            "Chrome on Android",
        ),
        ("Mozilla/5.0 (Windows NT 10.0) Chrome/140.0 Safari/537.36 Edg/140.0", "Edge on Windows"),
        ("Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) Safari/604.1", "Safari on iPhone"),
        ("curl/8.5.0", "curl"),
        ("<b>This device</b>", ""),
    ],
)
def test_a_device_is_named_in_fixed_words(user_agent: str, name: str) -> None:
    assert describe_device(RequestFactory().get("/", HTTP_USER_AGENT=user_agent)) == name


def test_the_list_has_pages_and_api_and_marks_the_current_one(alice: User, api: APIClient) -> None:
    session = log_in(api).json()
    Client().post("/login", CREDENTIALS, HTTP_USER_AGENT=FIREFOX)

    listed = [(row["device"], row["method"], row["current"]) for row in list_sessions(session)]

    assert listed == [("Firefox on Linux", "password", False), (None, "password", True)]


def test_the_cursor_leads_to_older_sessions(alice: User, api: APIClient) -> None:
    client = client_of(log_in(api).json())
    log_in(api)
    cursor = client.get("/users/me/sessions?limit=1").json()["next"]
    page = client.get(f"/users/me/sessions?limit=1&cursor={cursor}").json()
    assert ([row["current"] for row in page["sessions"]], page["next"]) == ([True], None)


@pytest.mark.core
def test_ending_a_session_stops_its_tokens_and_pushes(alice: User, api: APIClient) -> None:
    mine, other = log_in(api).json(), log_in(api).json()
    push_session = Session(alice.id, 0, tokens.read_refresh(other["refresh"]).family)

    client_of(mine).delete(f"/users/me/sessions/{list_sessions(mine)[0]['id']}")

    services.restore_revocations()
    revocations.reset()
    assert_refused(hello(other["token"]), 401)
    assert_refused(refresh(api, other["refresh"]), 401)
    assert find_ended_sessions([push_session]) == [push_session]
    assert [row["current"] for row in list_sessions(mine)] == [True]


@pytest.mark.core
def test_nobody_ends_the_session_of_another(alice: User, bob: User, api: APIClient) -> None:
    [row] = list_sessions(log_in(api).json())
    assert_refused(
        client_of(log_in(api, bob.email).json()).delete(f"/users/me/sessions/{row['id']}"), 404
    )


def test_a_session_without_a_row_gets_an_unconfirmed_one(alice: User, api: APIClient) -> None:
    session = refresh(api, tokens.issue(alice).refresh).json()
    assert [row["method"] for row in list_sessions(session)] == ["unknown"]
    assert not client_of(session).get("/users/me/factors").json()["confirmed"]


def test_a_row_that_outlasts_its_log_out_is_not_listed(alice: User, api: APIClient) -> None:
    session, row = log_in(api).json(), Login.objects.get()
    log_out(api, session["refresh"])
    row.save()
    assert len(list_sessions(log_in(api).json())) == 1


def test_only_unused_sessions_expire(alice: User, api: APIClient) -> None:
    session, _ = log_in(api).json(), log_in(api)
    age_logins(days=15)
    session = refresh(api, session["refresh"]).json()
    assert [row["current"] for row in list_sessions(session)] == [True]
    assert services.prune_logins() == 1


def test_confirming_the_address_does_not_confirm_the_session(alice: User, app: Enrolment) -> None:
    age_logins(minutes=11)
    User.objects.update(email_state="unconfirmed")
    link = texts.make_link(alice.id, alice.email)
    session = app.client.post("/users/me/email/confirm", {"link": link}).json()
    successor, predecessor = list_sessions(session)
    assert successor["started_at"] == predecessor["started_at"]
    assert not client_of(session).get("/users/me/factors").json()["confirmed"]


def test_the_password_grant_leaves_no_row(alice: User, settings: Settings) -> None:
    settings.OAUTH_PASSWORD_GRANT = True
    registration = register_app()
    form = {name: registration[name] for name in ("client_id", "client_secret")}
    form |= {"grant_type": "password", "username": "alice", "password": PASSWORD}
    assert AppClient().ask("POST", "/oauth/token", **form).status_code == 200
    assert not Login.objects.exists()


def test_an_access_token_needs_no_query(app: Enrolment, django_assert_num_queries: Any) -> None:
    with django_assert_num_queries(0):
        assert app.client.get("/hello").status_code == 200


def test_a_late_refusal_of_a_script_deletes_no_newer_cookie(alice: User) -> None:
    browser = begin_login()
    enrol(alice)
    services.restore_revocations()
    revocations.reset()

    response = browser.get("/settings/sessions", headers={"HX-Request": "true"})

    assert (response.status_code, list(response.cookies)) == (401, [])
    assert browser.get("/login").status_code == 200


def test_logging_in_again_after_an_ended_session_keeps_the_target(alice: User) -> None:
    browser = begin_login()
    assert browser.get("/login?next=//other.example")["Location"] == "/home"
    enrol(alice)
    services.restore_revocations()
    revocations.reset()
    path = "/login?next=/settings/sessions"
    assert browser.get(path, follow=True).redirect_chain[-1] == (path, 302)


def test_a_deleted_accounts_sessions_go_in_batches(
    alice: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(removal, "PRUNE_BATCH_SIZE", 3)
    begin_login()
    for id, epoch in enumerate([0, 0, 1, 1, 1, 1, 2]):
        Login.objects.create(id=id, user_id=1, family=str(id), epoch=epoch)
    counts = []
    while removal.remove_relations(user_id=1):
        counts.append(Login.objects.filter(user_id=1).count())
    assert counts == [4, 1, 0]
    assert Login.objects.get().user_id == alice.id
