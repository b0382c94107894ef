"""An app registers, gets a user's consent, and exchanges the code for a token."""

from base64 import b64encode, urlsafe_b64decode
from collections.abc import Callable
from datetime import timedelta
from typing import Any
from urllib.parse import parse_qs, quote, urlsplit

import pytest
from django.test import Client
from django.utils import timezone
from pytest_django import Settings

from accounts import services
from accounts.auth import tokens
from accounts.models import App, AppCode, Grant, User
from accounts.operations import decide_app_request
from accounts.services.auth.apps import MAX_GRANTS
from common.errors import Unauthenticated
from common.ids import first_id_at
from grpc_services.people import acting
from tests.support.factories import PASSWORD
from tests.support.visitors.third_party import (
    REDIRECT_URI,
    AppClient,
    app_of,
    authorize_url,
    register_app,
)
from tests.unit.mastodon_api.logging_in import (
    OUT_OF_BAND,
    PKCE,
    VERIFIER,
    VERIFY,
    allow,
    ask_for_token,
    works,
)
from tests.unit.web.conftest import Visit

pytestmark = pytest.mark.django_db


def test_a_registration_has_the_same_push_key_each_time() -> None:
    first, second = register_app(website=""), register_app(redirect_uris="a://x\nb://y")

    assert first["vapid_key"] == second["vapid_key"]
    assert len(urlsafe_b64decode(first["vapid_key"])) == 65
    assert (first["website"], second["redirect_uris"]) == (None, ["a://x", "b://y"])
    assert first["client_secret"] not in str(App.objects.values())


@pytest.mark.parametrize(
    ("field", "value"),
    [
        ("redirect_uris", "javascript:alert(1)"),
        ("redirect_uris", "DATA:text/html,hello"),
        ("redirect_uris", "https://example.com/#fragment"),
        ("redirect_uris", "/relative"),
        ("redirect_uris", "app://\x07"),
        ("redirect_uris", ""),
        ("website", "javascript:alert(1)"),
        ("scopes", "read everything"),
        ("client_name", ""),
        ("client_name", "x" * 61),
    ],
)
def test_a_faulty_registration_is_refused(field: str, value: str, guest: AppClient) -> None:
    params = {"client_name": "Chirper", "redirect_uris": REDIRECT_URI, field: value}

    status, message = guest.refusal("POST", "apps", **params)

    assert (status, message.partition(":")[0]) == (422, field)


@pytest.mark.parametrize(
    ("uri", "start"),
    [
        ("icecubesapp://", "icecubesapp://?code="),
        ("https://a.example/in?x=1", "https://a.example/in?x=1&code="),
    ],
)
def test_the_code_goes_to_the_uri_as_it_was_registered(
    uri: str, start: str, alice: User, visit: Visit
) -> None:
    url = authorize_url(register_app(redirect_uris=uri), state="a b&c")

    location = visit(alice).post(url, {"allow": ""})["Location"]

    assert location.startswith(start)
    assert location.endswith("&state=a+b%26c")


@pytest.mark.core
def test_a_code_gives_a_token(alice: User, visit: Visit) -> None:
    app = register_app()
    code = allow(visit(alice), app, scope="read:statuses push", **PKCE)

    first = ask_for_token(app, code=code, code_verifier=VERIFIER).json()

    assert first["scope"] == "read:statuses push"
    assert AppClient(first["access_token"]).get(VERIFY)["name"] == "Chirper"
    assert Grant.objects.get().user == alice
    assert first["access_token"] not in str(Grant.objects.values())


def test_the_secret_may_be_in_the_header(alice: User, visit: Visit) -> None:
    app = register_app()
    basic = b64encode(f"{app['client_id']}:{app['client_secret']}".encode()).decode()
    form = {
        "grant_type": "authorization_code",
        "redirect_uri": REDIRECT_URI,
        "code": allow(visit(alice), app),
    }

    response = Client().post("/oauth/token", form, headers={"Authorization": f"Basic {basic}"})

    assert response.json()["token_type"] == "Bearer"


@pytest.mark.parametrize(
    ("changes", "error"),
    [
        ({"code_verifier": "x" * 43}, "invalid_grant"),
        ({"code_verifier": ""}, "invalid_request"),
        ({"redirect_uri": "myapp://other"}, "invalid_grant"),
        ({"client_secret": "wrong"}, "invalid_client"),
        ({"client_secret": ""}, "invalid_client"),
        ({"grant_type": "refresh_token"}, "unsupported_grant_type"),
        ({"grant_type": 'caf\u00e9"'}, "unsupported_grant_type"),
        ({"code": "x" * 5000}, "invalid_request"),
    ],
)
def test_a_code_is_bound_to_its_request(
    changes: dict[str, str], error: str, alice: User, visit: Visit
) -> None:
    app = register_app()
    params = {"code": allow(visit(alice), app, **PKCE), "code_verifier": VERIFIER}

    assert ask_for_token(app, **params | changes).json()["error"] == error


@pytest.mark.core
def test_another_app_cannot_use_a_code(alice: User, visit: Visit) -> None:
    code = allow(visit(alice), register_app())

    assert ask_for_token(register_app(), code=code).json()["error"] == "invalid_grant"


@pytest.mark.parametrize(
    "end",
    [
        lambda user: AppCode.objects.update(expires_at=timezone.now()),
        lambda user: services.end_sessions(user_id=user.id),
        lambda user: services.delete_user(user_id=user.id),
    ],
)
def test_a_code_ends_with_its_time_or_the_sessions(
    end: Callable[[User], object], alice: User, visit: Visit
) -> None:
    app = register_app()
    code = allow(visit(alice), app)
    end(alice)

    assert ask_for_token(app, code=code).json()["error"] == "invalid_grant"


def test_a_token_that_is_revoked_but_not_yet_refused_allows_no_app(alice: User) -> None:
    url, token = authorize_url(register_app()), tokens.issue(alice).token
    User.objects.filter(id=alice.id).update(session_epoch=1)
    parameters = {name: value for name, [value] in parse_qs(urlsplit(url).query).items()}

    with acting(token=token, address="127.0.0.1"), pytest.raises(Unauthenticated):
        decide_app_request(parameters, allow=True)


@pytest.mark.parametrize(
    "fault",
    [
        {"redirect_uri": "myapp://callback/other"},
        {"redirect_uri": 'caf\u00e9"'},
        {"client_id": "unknown"},
        {"response_type": "token"},
        {"scope": "read write"},
        {"scope": "read:everything"},
        {"code_challenge": VERIFIER, "code_challenge_method": "plain"},
        {"code_challenge": VERIFIER},
        {"code_challenge": "x" * 128 + "\n", "code_challenge_method": "S256"},
        {"response_mode": "web_message"},
    ],
)
def test_a_faulty_request_gets_a_page_and_no_redirect(
    fault: dict[str, str], alice: User, visit: Visit
) -> None:
    url = authorize_url(register_app(scopes="read"), **fault)

    for response in (Client().get(url), visit(alice).post(url, {"allow": ""})):
        assert response.status_code == 422
        assert "request is faulty" in response.content.decode()


def test_the_page_names_app_account_destination_and_scopes(alice: User, visit: Visit) -> None:
    app = register_app(
        client_name="<b>Chirper",
        redirect_uris="https://bank.example@evil.example/in",
        scopes="read:lists push",
    )

    response = visit(alice).get(authorize_url(app))

    page = response.content.decode()
    for text in (
        "&lt;b&gt;Chirper",
        "@alice",
        "<b>evil.example</b>",
        "Read your lists",
        "Receive your notifications, with the beginning of each post or direct message",
    ):
        assert text in page
    assert "form-action" not in response["Content-Security-Policy"]
    assert "frame-ancestors 'none'" in response["Content-Security-Policy"]
    assert "Access-Control-Allow-Origin" not in response
    assert not AppCode.objects.exists()


def test_a_refusal_tells_the_app(alice: User, visit: Visit) -> None:
    response = visit(alice).post(authorize_url(register_app(), state="s"), {"refuse": ""})

    query = parse_qs(urlsplit(response["Location"]).query)
    assert (query["error"], query["state"], "code" in query) == (["access_denied"], ["s"], False)


@pytest.mark.parametrize("uri", [OUT_OF_BAND, f"{OUT_OF_BAND}:auto"])
def test_out_of_band_the_page_shows_the_code(uri: str, alice: User, visit: Visit) -> None:
    app = register_app(redirect_uris=uri)

    page = visit(alice).post(authorize_url(app), {"allow": ""}).content.decode()

    code = page.partition('class="code">')[2].partition("<")[0]
    assert ask_for_token(app, code=code).status_code == 200


def test_a_form_of_another_site_allows_nothing(alice: User, visit: Visit) -> None:
    browser = visit(alice)
    browser.handler.enforce_csrf_checks = True

    response = browser.post(
        authorize_url(register_app()), {"allow": ""}, headers={"Sec-Fetch-Site": "cross-site"}
    )

    assert (response.status_code, AppCode.objects.exists()) == (403, False)


def test_every_step_of_a_log_in_keeps_the_opener_of_a_popup(alice: User) -> None:
    browser, url = Client(), authorize_url(register_app())
    form = {"email": alice.email, "password": PASSWORD, "next": url}

    steps = [
        browser.get(url, secure=True),
        browser.get(f"/signup?next={quote(url)}", secure=True),
        browser.post("/login", form, secure=True),
        browser.get(url, secure=True),
        browser.post(url, {"allow": ""}, secure=True),
    ]

    assert [step.status_code for step in steps] == [302, 200, 302, 200, 302]
    assert {step["Cross-Origin-Opener-Policy"] for step in steps} == {"unsafe-none"}
    assert Client().get("/login", secure=True)["Cross-Origin-Opener-Policy"] == "same-origin"


def test_the_user_can_change_to_another_account(alice: User, visit: Visit) -> None:
    browser, url = visit(alice), authorize_url(register_app())

    response = browser.post(url, {"switch": ""}, follow=True)

    assert parse_qs(response.request["QUERY_STRING"])["next"] == [url]
    assert "<h1>Log in</h1>" in response.content.decode()


def test_passwords_work_only_if_the_operator_allows_them(alice: User, settings: Settings) -> None:
    app, params = register_app(scopes="read"), {"grant_type": "password", "username": alice.email}
    assert (
        ask_for_token(app, **params, password=PASSWORD).json()["error"] == "unsupported_grant_type"
    )
    assert (
        "password"
        not in AppClient().get("/.well-known/oauth-authorization-server")["grant_types_supported"]
    )

    settings.OAUTH_PASSWORD_GRANT = True

    assert ask_for_token(app, **params, password="wrong").json()["error"] == "invalid_grant"
    assert (
        ask_for_token(app, **params, password=PASSWORD, scope="write").json()["error"]
        == "invalid_scope"
    )
    assert ask_for_token(app, **params, password=PASSWORD).json()["scope"] == "read"


@pytest.mark.parametrize(
    "end",
    [
        lambda user, app: AppClient().post("/oauth/revoke", token=app.token),
        lambda user, app: services.remove_app(user_id=user.id, app_id=App.objects.get().id),
        lambda user, app: services.end_sessions(user_id=user.id),
        lambda user, app: services.set_password(user_id=user.id, new_password="another one"),
        lambda user, app: services.suspend(user_id=user.id),
        lambda user, app: services.delete_user(user_id=user.id),
    ],
    ids=["revoked", "removed", "logged out", "new password", "suspended", "deleted"],
)
def test_a_remembered_token_ends(
    end: Callable[[User, AppClient], object],
    alice: User,
    alices: AppClient,
    django_capture_on_commit_callbacks: Any,
) -> None:
    assert works(alices)

    with django_capture_on_commit_callbacks(execute=True):
        end(alice, alices)

    assert not works(alices)


def test_an_outage_is_no_reason_to_log_in_again(
    alices: AppClient, accounts_down: Callable[[], None]
) -> None:
    accounts_down()

    assert alices.refusal("GET", VERIFY)[0] == 503


@pytest.mark.core
def test_our_own_api_refuses_an_apps_token(alices: AppClient) -> None:
    assert alices.client.get("/users/me").status_code == 401


def test_the_settings_list_and_remove_an_app(
    alice: User, bob: User, alices: AppClient, visit: Visit
) -> None:
    remove = f"/settings/apps/{App.objects.get().id}/remove"
    assert remove in visit(alice).get("/settings/apps").content.decode()

    visit(bob).post(remove)
    assert works(alices)
    page = visit(alice).post(remove, follow=True).content.decode()

    assert "No app can use your account" in page
    assert not Grant.objects.exists()


def test_a_new_token_replaces_the_longest_unused_one(alice: User) -> None:
    oldest, app = app_of(alice), App.objects.get()

    for _ in range(MAX_GRANTS):
        services.create_grant(app=app, user=alice, scope="read")

    assert (Grant.objects.count(), works(oldest)) == (MAX_GRANTS, False)


def test_only_old_apps_without_any_token_are_pruned(alice: User) -> None:
    old_id = first_id_at(timezone.now() - timedelta(days=31))
    for id, name in enumerate(("unused", "used"), old_id):
        App.objects.create(id=id, client_id=name, name=name, redirect_uris=[])
    register_app(client_name="new")
    services.revoke_app_token(
        services.create_grant(app=App.objects.get(name="used"), user=alice, scope="read")
    )

    services.prune_apps()

    assert set(App.objects.values_list("name", flat=True)) == {"used", "new"}
