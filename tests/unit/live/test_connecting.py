"""Clients that may connect, and connections that end."""

import pytest
from django.test import Client as HTTPClient

from accounts import services
from accounts.auth import tokens
from accounts.models import User
from common.live import presence, tickets
from deploy.local.conditions import wait_until
from tests.support.features.live import Client, Closed, LiveProcess


@pytest.fixture
def alice_token(alice: User) -> str:
    return tokens.issue(alice).token


@pytest.mark.core
def test_a_client_without_a_token_is_refused(process: LiveProcess, transport: str) -> None:
    assert Client(process, None, transport=transport).status == 401


def test_a_browser_sends_its_token_as_a_protocol(process: LiveProcess, alice_token: str) -> None:
    protocols = f"live, token.{alice_token}"
    client = Client(process, None, headers={"sec-websocket-protocol": protocols})

    assert client.opening["subprotocol"] == "live"
    assert client.next()["event"] == "subscribed"


def test_events_never_begin_for_a_client_that_left_without_a_word(
    process: LiveProcess, alice: User, bob: User
) -> None:
    gone = Client(process, alice, says_nothing=True)
    gone.drop()
    with pytest.raises(EOFError):
        gone.next()

    assert Client(process, bob, says_nothing=True).next()["event"] == "subscribed"

    assert gone.next_if_any() is None


def with_ticket(process: LiveProcess, transport: str, ticket: str) -> Client:
    headers = {"authorization": f"Ticket {ticket}"}
    if transport == "websocket":
        headers = {"sec-websocket-protocol": f"live, ticket.{ticket}"}
    return Client(process, None, transport=transport, headers=headers)


@pytest.mark.core
def test_a_ticket_connects_once(process: LiveProcess, transport: str, alice_token: str) -> None:
    ticket = tickets.issue(alice_token)

    assert with_ticket(process, transport, ticket).next()["event"] == "subscribed"
    assert with_ticket(process, transport, ticket).status == 401


def test_a_ticket_expires_and_cannot_be_forged(
    process: LiveProcess, transport: str, alice_token: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    ticket = tickets.issue(alice_token)
    forged = f"{ticket[:-1]}{'A' if ticket[-1] != 'A' else 'B'}"
    assert with_ticket(process, transport, forged).status == 401

    monkeypatch.setattr(tickets, "LIFETIME_SECONDS", -1)
    assert with_ticket(process, transport, ticket).status == 401


@pytest.mark.parametrize(
    ("origin", "status"),
    [
        ("http://localhost", {101, 200}),
        ("https://evil.example", {403}),
        ("http://localhost:81", {403}),
        ("null", {403}),
    ],
)
def test_pages_of_other_sites_cannot_connect(
    process: LiveProcess, transport: str, alice: User, origin: str, status: set[int]
) -> None:
    assert Client(process, alice, transport=transport, headers={"origin": origin}).status in status


@pytest.mark.parametrize(
    ("site_url", "origin", "status"),
    [
        ("https://example.com:8443", "https://example.com:8443", {101, 200}),
        ("https://Example.com:443", "https://example.com", {101, 200}),
        ("https://example.com", "http://example.com", {403}),
        ("https://example.com", "https://example.com:8443", {403}),
    ],
)
def test_pages_of_the_site_connect_through_a_proxy_that_changes_the_host(
    process: LiveProcess, alice: User, settings, site_url: str, origin: str, status: set[int]
) -> None:
    settings.SITE_URL = site_url

    assert Client(process, alice, headers={"origin": origin}).status in status


def test_pages_that_may_call_the_api_connect(process: LiveProcess, alice: User, settings) -> None:
    settings.CORS_ALLOWED_ORIGINS = ["http://localhost:5173"]

    assert Client(process, alice, headers={"origin": "http://localhost:5173"}).status in {101, 200}


def test_a_refused_origin_is_logged_with_the_expected_host(
    process: LiveProcess, alice: User, caplog: pytest.LogCaptureFixture
) -> None:
    Client(process, alice, headers={"origin": "https://other.example"})

    assert "'https://other.example': expected the host localhost or SITE_URL" in caplog.text


def test_a_user_has_twenty_connections_at_most(
    process: LiveProcess, alice: User, bob: User
) -> None:
    clients = [Client(process, alice) for _ in range(presence.MAX_CONNECTIONS)]
    assert {client.status for client in clients} == {101}
    assert Client(process, alice).status == 429
    assert Client(process, bob).status == 101

    clients[0].drop()
    wait_until(lambda: Client(process, alice).status == 101)


@pytest.mark.parametrize("end", ["new password", "suspension"])
def test_a_connection_ends_with_its_session(
    process: LiveProcess, transport: str, alice: User, bob: User, end: str
) -> None:
    client = Client(process, alice, transport=transport)
    other = Client(process, bob, transport=transport)
    client.next()
    other.next()
    if end == "suspension":
        services.suspend(user_id=alice.id)
    else:
        services.set_password(user_id=alice.id, new_password="pass1234")

    with pytest.raises(Closed) as closed:
        client.next()

    assert closed.value.code == (4401 if transport == "websocket" else None)


def test_a_server_without_live_updates_says_so(alice_token: str, transactional_db: None) -> None:
    headers = {"authorization": f"Bearer {alice_token}", "upgrade": "websocket"}
    for path in ("/live", "/live/events"):
        answer = HTTPClient().get(path, headers=headers)
        assert (answer.status_code, answer.json()["error"]["code"]) == (503, "unavailable")
        assert f"send {path} to run_live_server" in answer.json()["error"]["message"]
