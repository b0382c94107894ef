"""A wrong or missing response starts no session, and the log names the check that failed."""

import json
import time
from contextlib import closing
from typing import Any

import pytest
from cryptography.hazmat.primitives.asymmetric import ed25519, rsa
from django.test import Client
from django.utils import timezone
from pytest_django import Settings

from accounts.models import (
    Follow,
    Identity,
    Login,
    PendingLogin,
    User,
)
from accounts.oidc.provider import fetch_configuration
from common.outgoing import client as outgoing
from common.resilience.breakers import FAILURE_THRESHOLD
from tests.support.servers.loopback_sites import Route, hang, respond
from tests.support.servers.small_provider import CLIENT_ID, DISCOVERY_PATH, SmallProvider, make_key
from tests.unit.accounts.auth.single_sign_on.steps import (
    arrive,
    is_signed_in,
)

pytestmark = pytest.mark.usefixtures("known_person")
ENDPOINTS = {
    "discovery": DISCOVERY_PATH,
    "code exchange": "/token",
    "keys": "/keys",
    "userinfo": "/userinfo",
}


@pytest.fixture
def known_person(provider: SmallProvider, alice: User) -> None:
    Identity.objects.create(user_id=alice.id, issuer=provider.url, subject="dora-1")


def assert_refused(browser: Client, caplog: pytest.LogCaptureFixture, check: str) -> None:
    assert not Login.objects.exists()
    assert browser.cookies["messages"]["samesite"] == "Lax"
    assert "try again" in browser.get("/login").text
    assert f"single sign-on failed: {check}" in caplog.text


def try_login(provider: SmallProvider) -> Client:
    browser = Client()
    if (url := browser.get("/login/sso")["Location"]) != "/login":
        browser.get(provider.authorize(url))
    return browser


@pytest.mark.parametrize(
    ("claims", "check"),
    [
        ({"iss": "https://other.example"}, "issuer"),
        ({"iss": "http://127.0.0.1"}, "issuer"),
        ({"iss": None}, "format"),
        ({"aud": "other"}, "audience"),
        ({"aud": [CLIENT_ID, "other"]}, "audience"),
        ({"azp": "other"}, "audience"),
        ({"aud": "other", "azp": CLIENT_ID}, "audience"),
        ({"nonce": "other"}, "nonce"),
        ({"nonce": None}, "nonce"),
        ({"exp": 1}, "expiry"),
        ({"exp": None}, "format"),
        ({"exp": []}, "format"),
        ({"iat": 2**40}, "clock"),
        ({"sub": None}, "format"),
        ({"sub": 7}, "format"),
        ({"sub": ""}, "subject"),
        ({"sub": "a\0"}, "subject"),
        ({"sub": "a" * 256}, "subject"),
    ],
)
def test_a_wrong_claim_is_refused(
    provider: SmallProvider, caplog: pytest.LogCaptureFixture, claims: dict[str, Any], check: str
) -> None:
    assert_refused(arrive(provider, **claims), caplog, check)
    assert not any(secret in caplog.text for secret in provider.secrets)


@pytest.mark.parametrize(("age", "is_accepted"), [(20, True), (70, False)])
def test_the_expiry_has_a_minute_of_leeway(
    provider: SmallProvider, age: int, is_accepted: bool
) -> None:
    assert is_signed_in(arrive(provider, exp=int(time.time()) - age)) is is_accepted


def test_several_audiences_are_accepted_with_our_azp(provider: SmallProvider) -> None:
    assert is_signed_in(arrive(provider, aud=[CLIENT_ID, "other"], azp=CLIENT_ID))


@pytest.mark.parametrize(
    ("algorithm", "key"), [("ES256", make_key()), ("HS256", "k" * 32), ("none", None)]
)
def test_a_wrong_signature_is_refused(
    provider: SmallProvider, caplog: pytest.LogCaptureFixture, algorithm: str, key: Any
) -> None:
    provider.algorithm, provider.key = algorithm, key
    provider.header["jku"] = f"{provider.url}/forged"
    assert_refused(arrive(provider), caplog, "signature")
    assert provider.count_requests("/forged") == 0


@pytest.mark.parametrize("algorithm", ["RS256", "PS256", "EdDSA"])
def test_a_key_without_an_id_is_found_among_others(provider: SmallProvider, algorithm: str) -> None:
    other_keys = [*provider.keys, {"kty": "RSA"}, {"kty": "RSA", "n": 1, "e": 1}, "nonsense"]
    key = (
        ed25519.Ed25519PrivateKey.generate()
        if algorithm == "EdDSA"
        else rsa.generate_private_key(65537, 2048)
    )
    provider.use_key(key, algorithm)
    provider.keys, provider.header = other_keys + provider.keys, {}
    assert is_signed_in(arrive(provider))


def test_discovery_and_keys_are_cached(provider: SmallProvider) -> None:
    assert is_signed_in(arrive(provider))
    assert is_signed_in(arrive(provider))
    assert provider.count_requests(DISCOVERY_PATH) == provider.count_requests("/keys") == 1


def test_a_new_key_is_loaded_at_most_once_a_minute(provider: SmallProvider) -> None:
    arrive(provider)
    provider.use_key(make_key())
    assert is_signed_in(arrive(provider))
    provider.use_key(make_key())
    assert not is_signed_in(arrive(provider))
    assert provider.count_requests("/keys") == 2


def test_the_issuer_is_spelled_as_in_discovery(provider: SmallProvider) -> None:
    provider.discovery["issuer"] += "/"
    assert is_signed_in(arrive(provider))
    assert not is_signed_in(arrive(provider, iss=provider.url))


@pytest.mark.parametrize(
    "fields",
    [
        {"userinfo_endpoint": None},
        {"token_endpoint_auth_methods_supported": ["client_secret_post"]},
    ],
)
def test_discovery_describes_how_providers_differ(
    provider: SmallProvider, fields: dict[str, Any]
) -> None:
    provider.discovery |= fields
    assert is_signed_in(arrive(provider))


@pytest.mark.parametrize(
    "fields",
    [
        {"issuer": "https://other.example"},
        {"token_endpoint": "http://provider.invalid/token"},
        {"authorization_endpoint": "javascript:alert(1)"},
        {"jwks_uri": None},
    ],
)
def test_a_wrong_discovery_document_is_refused(
    provider: SmallProvider, caplog: pytest.LogCaptureFixture, fields: dict[str, Any]
) -> None:
    provider.discovery |= fields
    assert_refused(try_login(provider), caplog, "discovery")


@pytest.mark.parametrize("check", ENDPOINTS)
@pytest.mark.parametrize(
    "route",
    [
        respond(500),
        respond(200, b"<html>"),
        respond(200, b"{}"),
        respond(302, headers={"Location": "/moved"}),
    ],
)
def test_a_broken_endpoint_is_named(
    provider: SmallProvider, caplog: pytest.LogCaptureFixture, check: str, route: Route
) -> None:
    provider.routes[ENDPOINTS[check]] = route
    assert_refused(try_login(provider), caplog, check)
    assert provider.count_requests("/moved") == 0


@pytest.mark.parametrize("userinfo", [{"sub": "other"}, {"padding": "a" * 1_000_000}])
def test_foreign_or_huge_userinfo_is_refused(
    provider: SmallProvider, caplog: pytest.LogCaptureFixture, userinfo: dict[str, str]
) -> None:
    provider.userinfo = userinfo
    assert_refused(arrive(provider), caplog, "userinfo")


def test_the_providers_time_includes_the_age_of_a_cached_response(provider: SmallProvider) -> None:
    body, start = json.dumps(provider.discovery).encode(), int(time.time())
    provider.routes[DISCOVERY_PATH] = respond(200, body, {"Age": "900"})
    assert start <= fetch_configuration().sent_at - 900 <= time.time()


@pytest.mark.usefixtures("each_provider")
def test_a_wrong_secret_is_named(
    provider: SmallProvider, settings: Settings, caplog: pytest.LogCaptureFixture
) -> None:
    settings.OIDC_CLIENT_SECRET += "x"
    assert_refused(arrive(provider), caplog, "code exchange")
    assert "OIDC_CLIENT_SECRET" in caplog.text


@pytest.mark.parametrize(
    ("secret", "error", "num_requests"),
    [
        ("a+b/c=", "invalid_client", 2),
        ("a+b/c=", "unauthorized_client", 2),
        ("a+b/c=", "invalid_grant", 1),
        ("abc", "invalid_client", 1),
    ],
)
def test_the_secret_is_sent_again_only_if_its_encoding_may_be_the_fault(
    provider: SmallProvider, settings: Settings, secret: str, error: str, num_requests: int
) -> None:
    settings.OIDC_CLIENT_ID, settings.OIDC_CLIENT_SECRET = "microblog", secret
    provider.routes["/token"] = respond(400, json.dumps({"error": error}).encode())
    arrive(provider)
    assert provider.count_requests("/token") == num_requests


def test_a_provider_that_hangs_gets_no_more_requests(
    provider: SmallProvider, settings: Settings, caplog: pytest.LogCaptureFixture
) -> None:
    settings.OIDC_TIMEOUT_SECONDS = 0.1
    settings.OIDC_ISSUER += "/hanging"
    provider.otherwise = hang
    for _ in range(FAILURE_THRESHOLD + 1):
        browser = try_login(provider)
    assert "We cannot reach School" in browser.get("/login").text
    assert caplog.text.count("TimeoutError") == FAILURE_THRESHOLD


@pytest.mark.core
def test_a_callback_works_once_and_only_in_its_browser(
    provider: SmallProvider, caplog: pytest.LogCaptureFixture
) -> None:
    browser, other_browser, copy = Client(), Client(), Client()
    callback = provider.authorize(browser.get("/login/sso")["Location"])
    other_browser.get(callback)
    assert_refused(other_browser, caplog, "state: the browser sent no cookie")
    other_browser.get("/login/sso")
    other_browser.get(callback)
    assert_refused(other_browser, caplog, "state: it does not belong")
    copy.cookies["login"] = browser.cookies["login"].value
    browser.get(callback)
    copy.get(callback)
    assert is_signed_in(browser)
    assert not is_signed_in(copy)


def test_going_back_after_the_login_is_no_error(provider: SmallProvider) -> None:
    browser = Client()
    callback = provider.authorize(browser.get("/login/sso")["Location"])
    browser.get(callback)
    assert "You are still logged in as @alice" in browser.get(callback, follow=True).text


def test_a_wrong_state_does_not_spend_the_login(
    provider: SmallProvider, caplog: pytest.LogCaptureFixture
) -> None:
    browser = Client()
    callback = provider.authorize(browser.get("/login/sso")["Location"])
    browser.get(callback + "x")
    assert_refused(browser, caplog, "state")
    assert browser.get(callback)["Location"] == "/home"


def test_a_stolen_code_fails_in_another_login(
    provider: SmallProvider, caplog: pytest.LogCaptureFixture
) -> None:
    stolen = provider.authorize(Client().get("/login/sso")["Location"])
    thief = Client()
    own = provider.authorize(thief.get("/login/sso")["Location"])
    thief.get(f"{stolen.partition('&')[0]}&{own.partition('&')[2]}")
    assert_refused(thief, caplog, "code exchange")


def test_a_login_expires(provider: SmallProvider, caplog: pytest.LogCaptureFixture) -> None:
    browser = Client()
    callback = provider.authorize(browser.get("/login/sso")["Location"])
    PendingLogin.objects.update(expires_at=timezone.now())
    browser.get(callback)
    assert_refused(browser, caplog, "state: the log-in has expired")


@pytest.mark.parametrize("error", ["access_denied", "invalid_scope"])
def test_a_refusal_by_the_provider_keeps_the_destination(
    provider: SmallProvider, caplog: pytest.LogCaptureFixture, error: str
) -> None:
    browser = Client()
    callback = provider.authorize(browser.get("/login/sso?next=/likes")["Location"])
    assert browser.get(f"{callback}&error={error}")["Location"] == "/login?next=%2Flikes"
    assert_refused(browser, caplog, f"authorization: no code, but '{error}'")


@pytest.mark.parametrize(
    ("next", "location"), [("/oauth/authorize", "/oauth/authorize"), ("//other.example", "/home")]
)
@pytest.mark.usefixtures("each_provider")
def test_the_login_returns_only_to_our_pages(
    provider: SmallProvider, next: str, location: str
) -> None:
    response = provider.visit(Client(), f"next={next}")
    assert response["Location"] == location
    assert response["Cross-Origin-Opener-Policy"] == "unsafe-none"


@pytest.mark.parametrize(("site", "follows"), [("same-origin", True), ("cross-site", False)])
def test_only_our_own_link_follows_somebody(
    provider: SmallProvider, bob: User, site: str, follows: bool
) -> None:
    provider.visit(Client(headers={"Sec-Fetch-Site": site}), "follow=bob")
    assert Follow.objects.filter(following=bob).exists() is follows


def test_other_requests_still_cannot_reach_the_provider(provider: SmallProvider) -> None:
    assert is_signed_in(arrive(provider))
    with closing(outgoing.Client()) as client, pytest.raises(outgoing.Refused):
        client.get(f"{provider.url}/keys", {}, max_bytes=1000).result()


@pytest.mark.parametrize("path", ["", "/back", "/account", "/out"])
def test_a_site_without_a_provider_lacks_the_pages(settings: Settings, path: str) -> None:
    settings.OIDC_ISSUER = ""
    assert Client().get(f"/login/sso{path}").status_code == 404
