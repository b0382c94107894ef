"""The details of OAuth that its RFCs demand, or that apps know from Mastodon."""

import re
from typing import Any, get_type_hints
from urllib.parse import parse_qs, urlsplit

import pytest
from django.test import Client

from accounts.models import User
from common.default_avatars import default_avatar_path
from tests.support.fixture_types import Rates
from tests.support.visitors.third_party import AppClient, app_of, authorize_url, check, register_app
from tests.unit.mastodon_api.logging_in import PKCE, VERIFIER, allow, ask_for_token, works
from tests.unit.mastodon_api.scenario import ENDPOINTS
from tests.unit.mastodon_api.test_visibility import has_status
from tests.unit.web.conftest import Visit
from web.views.auth.apps import describe_scopes

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("registered", "asked", "status"),
    [
        ("http://127.0.0.1/cb", "http://127.0.0.1:51004/cb", 302),
        ("http://127.0.0.1:80/cb", "http://127.0.0.1:51004/cb", 302),
        ("http://[::1]/cb", "http://[::1]:51004/cb", 302),
        ("http://127.0.0.1/cb", "http://127.0.0.1:51004/other", 422),
        ("http://127.0.0.1/cb", "http://127.0.0.1:51004/cb?more=1", 422),
        ("http://127.0.0.1@a.example/", "http://127.0.0.1:1@a.example/", 422),
        ("http://a.example/cb", "http://a.example:51004/cb", 422),
    ],
)
def test_a_loopback_uri_may_have_any_port(
    registered: str, asked: str, status: int, alice: User, visit: Visit
) -> None:
    url = authorize_url(register_app(redirect_uris=registered), redirect_uri=asked)

    assert visit(alice).post(url, {"allow": ""}).status_code == status


def test_the_code_may_go_into_the_fragment(alice: User, visit: Visit) -> None:
    app = register_app(redirect_uris="https://a.example/in?x=1")

    response = visit(alice).post(authorize_url(app, response_mode="fragment"), {"allow": ""})

    location = urlsplit(response["Location"])
    assert location.query == "x=1"
    assert ask_for_token(app, code=parse_qs(location.fragment)["code"][0]).status_code == 200


def read_fields(page: str) -> dict[str, str]:
    return dict(re.findall(r'<input type="hidden" name="(\w+)" value="([^"]*)">', page))


def test_the_form_for_an_app_cannot_act_on_the_site(alice: User, bob: User, visit: Visit) -> None:
    app, browser = register_app(redirect_uris="http://testserver/@bob/follow"), visit(alice)
    page = browser.post(authorize_url(app, response_mode="form_post"), {"refuse": ""})

    response = browser.post("/@bob/follow", read_fields(page.content.decode()))

    assert response.status_code == 403


def test_the_code_may_go_into_a_form(alice: User, visit: Visit) -> None:
    app = register_app(redirect_uris="https://a.example/in")
    url = authorize_url(app, response_mode="form_post", state='"><b>')

    page = visit(alice).post(url, {"allow": ""}).content.decode()

    fields = read_fields(page)
    assert '<form method="post" action="https://a.example/in">' in page
    assert fields.keys() == {"code", "state", "visitor"}
    assert "<b>" not in fields["state"]
    assert ask_for_token(app, code=fields["code"]).status_code == 200


@pytest.mark.core
@pytest.mark.parametrize(
    ("verifier", "survives"), [(VERIFIER, False), ("x" * 43, True)], ids=["right", "wrong"]
)
def test_a_second_use_of_a_code_revokes_its_token(
    verifier: str,
    survives: bool,
    alice: User,
    visit: Visit,
    django_capture_on_commit_callbacks: Any,
) -> None:
    """A thief who has only the code, and not its verifier, cannot log the app out."""
    app, browser = register_app(), visit(alice)
    other = ask_for_token(app, code=allow(browser, app)).json()
    code = allow(browser, app, **PKCE)
    first = ask_for_token(app, code=code, code_verifier=VERIFIER).json()

    with django_capture_on_commit_callbacks(execute=True):
        second = ask_for_token(app, code=code, code_verifier=verifier).json()

    assert second["error"] == "invalid_grant"
    assert works(AppClient(first["access_token"])) is survives
    assert works(AppClient(other["access_token"]))


@pytest.mark.parametrize("field", ["client_id", "client_secret"])
def test_an_unknown_client_gets_a_401(field: str) -> None:
    response = ask_for_token(register_app(), grant_type="client_credentials", **{field: "wrong"})

    assert (response.status_code, response.json()["error"]) == (401, "invalid_client")


@pytest.mark.parametrize(
    ("path", "body"), [("/oauth/token", "{"), ("/oauth/revoke", "{"), ("/oauth/revoke", "{}")]
)
def test_a_malformed_request_gets_the_error_of_the_rfc(path: str, body: str) -> None:
    response = check(Client().post(path, body, "application/json"))

    assert (response.status_code, response.json()["error"]) == (400, "invalid_request")
    assert response.json()["error_description"]


def test_the_metadata_says_that_a_revocation_needs_no_secret(guest: AppClient) -> None:
    metadata = guest.get("/.well-known/oauth-authorization-server")

    assert "none" in metadata["revocation_endpoint_auth_methods_supported"]
    assert metadata["response_modes_supported"] == ["query", "fragment", "form_post"]


def test_userinfo_names_the_user_but_no_email_address(alice: User, guest: AppClient) -> None:
    app = app_of(alice, "profile")
    url = guest.get("/.well-known/oauth-authorization-server")["userinfo_endpoint"]

    info = app.get(url)

    assert info == app.post(url)
    assert info == {
        "iss": "http://testserver/",
        "sub": f"http://testserver/users/{alice.id}",
        "name": "",
        "preferred_username": "alice",
        "profile": "http://testserver/@alice",
        "picture": "http://testserver" + default_avatar_path(alice.id, "alice"),
    }


@pytest.mark.parametrize("length", [43, 10], ids=["well formed", "malformed"])
def test_invalid_tokens_count_for_their_address(
    length: int, alices: AppClient, rates: Rates
) -> None:
    rates(read="3/hour")

    statuses = [AppClient(letter * length).ask("GET", "lists").status_code for letter in "abcd"]

    assert statuses == [401, 401, 401, 429]
    assert alices.get("lists") == []


def test_the_consent_names_messages_for_each_scope_that_reads_them() -> None:
    showing_statuses = {
        scope
        for function, scope, *_ in ENDPOINTS.values()
        if scope and has_status(get_type_hints(getattr(function, "func", function))["return"])
    }

    silent = {
        scope
        for scope in showing_statuses
        if "direct messages" not in str(describe_scopes([scope]))
    }

    # A list has no messages, and a search finds them only with `read:statuses`.
    assert silent == {"read:lists", "read:search"}
