"""A members-only site refuses strangers at every route and operation that is not listed here."""

import re
from collections.abc import Iterator
from itertools import product
from typing import Any

import pytest
from django.conf import settings as django_settings
from django.test import Client
from django.urls import get_resolver
from pytest_django import Settings

from accounts import services
from accounts.models import User
from common.errors import Unauthenticated
from grpc_services.people import acting
from grpc_services.servers import Server
from mastodon_api.sessions import forget_sessions
from operations import remote
from operations.declaring import Operation, operations_of
from tests.support.channels import network, reset_channels
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.factors import SITE_URL
from tests.support.visitors.third_party import AppClient, app_of, register_app
from tests.unit.access.test_permissions import revoke, to_readable, walk_routes
from tests.unit.accounts.auth.single_sign_on.conftest import provider  # noqa: F401 fixture
from tweets.services import post_tweet

# Every name and text of the members contains this word.
SECRET = "zanzibar"
METHODS = ("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS")

# The routes that serve strangers, without their trailing slashes.
OPEN_ROUTES = """
/ /login /signup /forgot /release /logout /settings /settings/theme /oauth/authorize /admin/login
/settings/language
/about /about/rules /about/privacy /about/contact /about/design /about/manifest.json /about/offline
/auth/edit /auth/password/new /terms /privacy-policy /login/code /login/passkey
/reclaim /login/sso /login/sso/back /login/sso/account /login/sso/link /login/sso/out /unsubscribe
/about/site.css /about/images/<kind>-<digest>.png /favicon.ico /robots.txt /help /help/<topic>
/sw.js /avatars/<colour>-<initials>.png /avatars/<user_id>/banner.png /your-data
/jsi18n/<code>.js /answer

/site /docs /schema /health /ready
/users/register /users/login /users/login/suspended /users/refresh /users/logout /users/forgot
/users/reset /users/email/release /suspension/actions /suspension/actions/<action_id>/answer

/oauth/token /oauth/revoke /.well-known/oauth-authorization-server /.well-known/nodeinfo
/nodeinfo/2.0 /api/v1/apps /api/v1/streaming/health /api/v1/instance /api/v2/instance
/api/v1/instance/rules /api/v1/instance/extended_description /api/v1/instance/privacy_policy
/api/v1/instance/languages /api/v1/instance/translation_languages /api/v1/instance/peers
/api/v1/custom_emojis /api/v1/directory /api/v1/trends/links /api/v1/accounts/<id>/endorsements
"""
OPEN_TO_APPS = {"/api/v1/apps/verify_credentials", "/api/v1/accounts"}
# These routes respond with 404 to every method. The files need their exact names.
MISSING_ROUTES = {
    *("/@<name>/rss", "/tags/<tag>/rss", "/api/<unknown>"),
    *("/static/<path>", "/media/files/<file_name>"),
}
OPEN_OPERATIONS = """
get_site get_site_profile get_site_image count_totals get_push_key get_public_profiles
register log_in log_in_suspended refresh_session log_out forgot_password reset_password
begin_login read_pending_login finish_login begin_passkey_check log_in_by_passkey read_reset_link
begin_sso read_sso_intent finish_sso get_sso_logout
read_new_identity register_identity link_identity link_identity_by_mail reclaim_account
release_email list_actions_suspended answer_action_suspended stop_mail stop_broadcast_mail
register_app read_app_request issue_app_token open_app_session revoke_app_token register_by_app
start_mailed_export find_mailed_export read_reclaim_link
stop_digest read_mailed_poll vote_in_mailed_poll
"""


@pytest.fixture(autouse=True)
def _members_only(settings: Settings) -> None:
    settings.MEMBERS_ONLY, settings.REGISTRATION = True, "closed"
    settings.SITE_URL = SITE_URL  # passkeys need it


@pytest.fixture
def values(db: None) -> dict[str, str]:
    """The path parameters that name a member and a tweet."""
    member = UserFactory.create(username="member", display_name=SECRET, bio=SECRET)
    friend = UserFactory.create(username=SECRET)
    services.follow(follower_id=friend.id, following_id=member.id)
    tweet = post_tweet(user_id=member.id, content=f"#snow #{SECRET}")
    return {"name": "member", "user_id": str(member.id), "tweet_id": str(tweet.id), "tag": "snow"}


def request_all(client: Client, values: dict[str, str], prefix: str = "") -> dict[str, set[str]]:
    """Sends every method to every route. Returns the outcomes of each route."""
    outcomes: dict[str, set[str]] = {}
    cookies = client.cookies.output(attrs=[], header="", sep=";")
    patterns = [pattern for pattern, _ in walk_routes(get_resolver(), "")]
    for pattern, method in product(patterns, METHODS):
        route = f"/{to_readable(pattern)}"
        if not route.startswith(prefix):
            continue
        client.cookies.load(cookies)
        response = client.generic(method, fill(route, values), "{}", "application/json")
        assert SECRET not in response.serialize().decode(errors="replace"), (method, route)
        assert response["X-Robots-Tag"] == "noindex", (method, route)
        if outcome := classify(method, response):
            outcomes.setdefault(route.rstrip("/") or "/", set()).add(outcome)
    return outcomes


def fill(route: str, values: dict[str, str]) -> str:
    values = values | {
        "id": values["user_id" if "/accounts/" in route else "tweet_id"],
        "app_label": "accounts",
        "code": "en",
        "colour": "b04a4a",
        "kind": "icon",
        "topic": "who-sees-what",
    }
    path = re.sub(r"<(\w+)>", lambda match: values.get(match[1], "1"), route)
    return f"{path}?q=snow&acct={values['name']}&ids={values['tweet_id']}&id[]={values['user_id']}"


def classify(method: str, response: Any) -> str | None:
    is_preflight = method == "OPTIONS" and response.content in (b"", b"{}")
    if response.status_code == 405 or is_preflight:
        return None
    if response.status_code == 401 or re.match(
        r"/(admin/|login\?next=)", response.get("Location", "")
    ):
        return "refused"
    return "missing" if response.status_code == 404 else "open"


def find_open(outcomes: dict[str, set[str]]) -> set[str]:
    return {route for route, kinds in outcomes.items() if "open" in kinds}


@pytest.mark.slow
@pytest.mark.usefixtures("provider")
def test_a_stranger_cannot_tell_whether_a_user_or_tweet_exists(values: dict[str, str]) -> None:
    unknown = {"name": "nobody", "user_id": "1", "tweet_id": "1", "tag": "rain"}

    assert request_all(Client(), unknown) == request_all(Client(), values)


@pytest.mark.core
@pytest.mark.usefixtures("provider")
def test_only_the_listed_routes_serve_a_stranger(values: dict[str, str]) -> None:
    outcomes = request_all(Client(), values)

    assert find_open(outcomes) == set(OPEN_ROUTES.split())
    assert {route for route, kinds in outcomes.items() if kinds == {"missing"}} == MISSING_ROUTES


def test_an_app_without_a_user_is_a_stranger(values: dict[str, str]) -> None:
    app = register_app()
    credentials = {name: app[name] for name in ("client_id", "client_secret")}
    token = AppClient().post(
        "/oauth/token",
        grant_type="client_credentials",
        scope="read write follow push",
        **credentials,
    )

    outcomes = request_all(AppClient(token["access_token"]).client, values, "/api/")

    assert find_open(outcomes) - set(OPEN_ROUTES.split()) == OPEN_TO_APPS


@pytest.mark.parametrize("prefix", ["/api/", "/@", "/t", "/explore", "/sidebar"])
def test_a_suspended_member_reads_nothing(prefix: str, values: dict[str, str], bob: User) -> None:
    client = app_of(bob).client
    client.post("/login", {"email": bob.email, "password": PASSWORD})
    assert SECRET in client.get("/@member").text
    services.suspend(user_id=bob.id)
    revoke()
    forget_sessions()

    outcomes = request_all(client, values, prefix)  # fails if a response has a member's text

    assert any("refused" in kinds for kinds in outcomes.values())


def list_operations() -> list[Operation[Any, Any]]:
    return [
        operation
        for service in django_settings.GRPC_CHANNELS
        for operation in operations_of(service)
    ]


@pytest.mark.core
def test_only_the_listed_operations_are_for_strangers() -> None:
    names = {operation.name for operation in list_operations() if operation.is_for_strangers}

    assert names == set(OPEN_OPERATIONS.split())


@pytest.fixture
def _over_grpc(settings: Settings) -> Iterator[None]:
    server = Server(*settings.GRPC_CHANNELS, address="127.0.0.1:0")
    server.start()
    settings.GRPC_CHANNELS = dict.fromkeys(settings.GRPC_CHANNELS, network(server.port))
    reset_channels()
    yield
    server.stop()
    reset_channels()


@pytest.mark.usefixtures("db", "_over_grpc")
@pytest.mark.parametrize("without_viewer", [False, True])
def test_a_grpc_server_refuses_all_other_operations(without_viewer: bool) -> None:
    with acting(token=None, address="127.0.0.1", without_viewer=without_viewer):
        for operation in list_operations():
            if operation.name not in OPEN_OPERATIONS.split():
                with pytest.raises(Unauthenticated):
                    remote.call(operation.service, operation.kind, operation.name, {})
