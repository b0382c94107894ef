"""Which pages are open to everyone, and what bad requests get."""

import pytest
from django.test import Client
from django.urls import URLPattern, get_resolver
from pytest_django import Settings

from accounts.models import User
from tests.support.factories import PASSWORD, TweetFactory
from tests.support.features.factors import SITE_URL
from tests.support.rollback import rolled_back
from tests.support.visitors.third_party import authorize_url, register_app
from tests.unit.accounts.auth.single_sign_on.conftest import provider  # noqa: F401 fixture
from tests.unit.web.conftest import Visit
from web import urls

OPEN = {
    "about/rules", "about/privacy", "about/contact", "release", "unsubscribe", "answer",
    "help", "help/<slug:topic>", "reclaim", "your-data",
    "", "about", "about/design", "explore", "forgot", "login", "logout", "settings",
    "settings/language",
    "settings/theme", "sidebar", "signup", "t/<tweet:tweet_id>",
    "tags/<str:tag>", "tags/<str:tag>/rss", "@<username:name>", "@<username:name>/replies",
    "@<username:name>/rss", "@<username:name>/followers", "@<username:name>/following",
    "@<username:name>/<tweet:tweet_id>", "@<username:name>/<tweet:tweet_id>/quotes",
    "@<username:name>/<tweet:tweet_id>/history", "@<username:name>/<tweet:tweet_id>/likes",
    "@<username:name>/<tweet:tweet_id>/reposts", "@<username:name>/media",
    "avatars/<slug:colour>-<str:initials>.png", "avatars/<int:user_id>/banner.png",
    "about/manifest.json", "about/offline", "sw.js", "jsi18n/<slug:code>.js",
    "about/site.css", "about/images/<slug:kind>-<slug:digest>.png", "favicon.ico", "robots.txt",
    "auth/edit", "auth/password/new", "terms", "privacy-policy", "login/code", "login/passkey",
    "login/sso", "login/sso/back", "login/sso/account", "login/sso/link", "login/sso/out",
}  # fmt: skip
ROUTES = [str(route.pattern) for route in urls.urlpatterns]


def fill(route: str, author: User) -> str:
    tweet = TweetFactory.create(user_id=author.id, content="hello")
    values = {
        "<int:job_id>": "1",
        "<int:announcement_id>": "1",
        "<slug:kind>-<slug:digest>": "icon-0",
        "<slug:colour>-<str:initials>": "b04a4a-AB",
        "<int:app_id>": "1",
        "<int:passkey_id>": "1",
        "<int:session_id>": "1",
        "<int:user_id>": str(author.id),
        "<username:name>": author.username,
        "<tweet:tweet_id>": str(tweet.id),
        "<draft:draft_id>": "1",
        "<int:media_id>": "1",
        "<slug:extension>": "pdf",
        "<int:filter_id>": "1",
        "<int:list_id>": "1",
        "<int:chat_id>": "1",
        "<int:request_id>": "1",
        "<str:names>": author.username,
        "<str:tag>": "bread",
        "<slug:slug>": "juniors",
        "<slug:code>": "en",
        "<slug:topic>": "writing",
        "<str:action>": "like" if route.startswith("t/") else "follow",
    }
    for name, value in values.items():
        route = route.replace(name, value)
    return authorize_url(register_app()) if route.startswith("oauth/") else f"/{route}"


def is_sent_to_log_in(route: str, alice: User) -> bool:
    with rolled_back():
        client, url = Client(), fill(route, alice)
        response = client.get(url)
        if response.status_code == 404:  # only a form calls it
            response = client.post(url)
    assert response.status_code in ((422,) if route == "answer" else (200, 302)), route  # no link
    return response.get("Location", "").startswith("/login?next=")


@pytest.mark.core
@pytest.mark.usefixtures("provider")
def test_only_open_pages_answer_without_a_session(alice: User, settings: Settings) -> None:
    settings.SITE_URL = SITE_URL  # passkeys need it
    closed = {route for route in ROUTES if is_sent_to_log_in(route, alice)}

    assert closed == set(ROUTES) - set(OPEN)


def test_no_page_stands_at_an_address_of_the_api() -> None:
    """The API's routes are fixed, so no page may stand at one of them."""
    api = {
        str(pattern.pattern)
        for pattern in get_resolver().url_patterns
        if isinstance(pattern, URLPattern) and not pattern.callback.__module__.startswith("web.")
    }
    assert api.isdisjoint(ROUTES)


def test_an_unknown_address_is_a_page_for_browsers_alone(db: None) -> None:
    browser = Client(headers={"accept": "text/html,application/xhtml+xml,*/*;q=0.8"})

    page, json = browser.get("/nowhere"), Client().get("/nowhere")

    assert (page.status_code, json.status_code) == (404, 404)
    for address in ("/nowhere", "/@alice/media", "/logout"):
        assert "There is nothing here" in browser.get(address).content.decode()
    assert "style-src 'self'" in page["Content-Security-Policy"]
    assert json.json()["error"]["code"] == "not_found"


def test_a_slash_at_the_end_leads_to_the_page(db: None) -> None:
    browser = Client(headers={"accept": "text/html,*/*;q=0.8"})

    assert browser.get("/explore/")["Location"] == "/explore"
    assert browser.get("/nowhere/").status_code == 404
    assert Client().get("/feed/").status_code == 404


@pytest.mark.core
@pytest.mark.parametrize(
    "headers",
    [
        {"sec-fetch-site": "cross-site", "origin": "https://evil.example"},
        {"sec-fetch-site": "same-site", "origin": "http://other.testserver"},
        {"origin": "https://evil.example"},  # browsers name the site over plain HTTP only so
        {"origin": "null"},
    ],
)
def test_a_form_from_another_site_is_refused(
    headers: dict[str, str], alice: User, visit: Visit
) -> None:
    client = visit(alice)
    client.handler.enforce_csrf_checks = True
    form = {"content": "Hello"}

    forged = client.post("/compose", form, headers=headers | {"accept": "text/html"})
    own = client.post("/compose", form, headers={"origin": "http://testserver"})

    assert (forged.status_code, own.status_code) == (403, 302)
    assert "came from another site" in forged.content.decode()


@pytest.mark.core
@pytest.mark.parametrize("target", ["https://evil.example/", "//evil.example", "/\\evil.example"])
def test_log_in_leads_to_no_other_site(alice: User, target: str) -> None:
    form = {"email": alice.email, "password": PASSWORD, "next": target}

    answer = Client().post("/login", form)

    assert answer["Location"] == "/home"
