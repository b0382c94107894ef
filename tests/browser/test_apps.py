"""Third-party apps log in through the browser, in each of the ways that they do it."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import Any

import httpx
import pytest
from playwright.sync_api import Page, expect

from deploy.local import ports
from deploy.local.conditions import wait_until
from tests.browser.steps import press
from tests.clients.oidc_provider import make_person, pass_provider, run_provider
from tests.support.servers.serving import FAST_SIGNUP_ENV, start
from tests.support.servers.site_proxies import describe_installation, run_caddy
from tests.support.visitors.accessibility import RULES, examine
from tests.support.visitors.app_session import fetch_token, register_app
from tests.support.visitors.browsing import PASSWORD, OpenBrowser
from tests.support.visitors.third_party import authorize_url
from twitter_project.installing.system_files import render

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow]

OUT_OF_BAND = "urn:ietf:wg:oauth:2.0:oob"


class WebApp(BaseHTTPRequestHandler):
    """`/forward` sends the browser on to another origin, as the servers of some apps do."""

    def do_GET(self) -> None:
        path, _, query = self.path.partition("?")
        self.send_response(302 if path == "/forward" else 200)
        self.send_header("Location", f"http://localhost:{self.server.server_port}/done?{query}")
        self.send_header("Content-Type", "text/html")
        self.end_headers()
        self.wfile.write(
            b"<title>App</title><script>opener?.postMessage(location.search, '*')</script>"
        )

    def log_message(self, *args: Any) -> None:
        pass


@pytest.fixture
def web_app() -> Iterator[str]:
    with ThreadingHTTPServer(("127.0.0.1", 0), WebApp) as server:
        Thread(target=server.serve_forever, args=[0.01]).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


def log_in(page: Page, username: str, password: str = "password") -> None:
    page.get_by_label("E-mail").fill(f"{username}@example.com")
    page.get_by_label("Password").fill(password)
    page.get_by_role("main").get_by_role("button", name="Log in", exact=True).click()


def find_user(site: str, app: dict[str, Any], text: str) -> str:
    """The name of the user for whom the code in the text stands."""
    token = fetch_token(site, app, re.findall(r"code=([\w-]+)", text)[0])
    url = f"{site}/api/v1/accounts/verify_credentials"
    return httpx.get(url, params={"access_token": token}).json()["username"]


def test_the_code_goes_to_an_apps_own_scheme(open_browser: OpenBrowser, demo: str) -> None:
    app, page = register_app(demo, "icecubesapp://"), open_browser().page
    session, opened = page.context.new_cdp_session(page), list[str]()
    session.send("Network.enable")
    session.on("Network.requestWillBeSent", lambda event: opened.append(event["request"]["url"]))
    page.goto(authorize_url(app))
    log_in(page, "carol")

    page.get_by_role("button", name="Allow").click(no_wait_after=True)

    wait_until(lambda: page.wait_for_timeout(10) or opened[-1].startswith("icecubesapp://"), 30)
    assert find_user(demo, app, opened[-1]) == "carol"


def test_the_code_follows_a_second_redirect(
    open_browser: OpenBrowser, demo: str, web_app: str
) -> None:
    app, visitor = register_app(demo, f"{web_app}/forward"), open_browser().register()
    visitor.page.goto(authorize_url(app, state="a b"))

    visitor.page.get_by_role("button", name="Allow").click()

    visitor.page.wait_for_url(re.compile(r"//localhost:\d+/done\?code=.*&state=a\+b"))
    assert find_user(demo, app, visitor.page.url) == visitor.username


def test_a_user_copies_the_code_and_later_removes_the_app(
    open_browser: OpenBrowser, demo: str, shots: Path, pytestconfig: pytest.Config
) -> None:
    app, visitor = register_app(demo, OUT_OF_BAND), open_browser().register()
    page = visitor.page
    themes = list(RULES)[: 2 if pytestconfig.getoption("--full") else 1]

    page.goto(authorize_url(app))
    examine(visitor, shots / "consent", themes)
    page.get_by_role("button", name="Allow").click()
    code = page.locator("code").inner_text()
    examine(visitor, shots / "consent-code", themes)
    assert find_user(demo, app, f"code={code}") == visitor.username

    page.goto("/settings/apps")
    examine(visitor, shots / "allowed-apps", themes)
    page.get_by_role("button", name="Remove").click()
    expect(page.get_by_text("The app can no longer use your account.")).to_be_visible()
    expect(page.get_by_text("Chirper")).to_have_count(0)


@contextmanager
def serve_over_https(folder: Path, site: str, **settings: str) -> Iterator[str]:
    """Runs the site behind Caddy. Yields its URL without TLS."""
    settings |= FAST_SIGNUP_ENV | {"DJANGO_SETTINGS_MODULE": "tests.support.https_settings"}
    server = start(
        "serve", folder, "--no-seed", NUM_PROXIES="1", PROXY_HEADERS="forwarded", **settings
    )
    port = httpx.URL(site).port
    installation = describe_installation(site, httpx.URL(server.address).port)
    caddyfile = render(installation)["caddy/Caddyfile"]
    with server, run_caddy(folder, caddyfile, port, https_port=port):
        wait_until(lambda: list(folder.glob(".local/share/caddy/certificates/*/*/*.json")))
        yield server.address


def open_popup(page: Page, web_app: str, url: str) -> Page:
    """The popup's message becomes the title of the app's page."""
    page.goto(web_app)
    page.evaluate("addEventListener('message', event => { document.title = event.data })")
    with page.expect_popup() as opened:
        page.evaluate("url => { open(url) }", url)
    return opened.value


@pytest.mark.long
def test_a_popup_over_https_reaches_its_opener(
    open_browser: OpenBrowser, web_app: str, tmp_path: Path
) -> None:
    """Only over HTTPS do the pages have the header that cuts a popup off."""
    site = f"https://localhost:{ports.find_free()}"
    with serve_over_https(tmp_path, site) as plain_url:
        visitor = open_browser(base_url=site, ignore_https_errors=True).register()
        page, app = visitor.page, register_app(plain_url, f"{web_app}/done")
        assert page.request.get("/home").headers["cross-origin-opener-policy"] == "same-origin"
        page.context.clear_cookies()

        popup = open_popup(page, web_app, site + authorize_url(app))
        log_in(popup, visitor.username, PASSWORD)
        press(popup, "Allow")

        expect(page).to_have_title(re.compile("code="))
        assert find_user(plain_url, app, page.title()) == visitor.username


@pytest.mark.long
def test_a_popup_keeps_its_opener_through_single_sign_on(
    open_browser: OpenBrowser, web_app: str, tmp_path: Path
) -> None:
    site, person = f"https://localhost:{ports.find_free()}", make_person()
    with (
        run_provider(tmp_path, site) as variables,
        serve_over_https(tmp_path, site, **variables) as plain_url,
    ):
        page = open_browser(base_url=site, ignore_https_errors=True).page
        app = register_app(plain_url, f"{web_app}/done")
        assert page.request.get("/about").headers["cross-origin-opener-policy"] == "same-origin"

        popup = open_popup(page, web_app, site + authorize_url(app))
        press(popup, "Log in with Acme ID", "link")
        press(popup, "Cancel")
        pass_provider(popup, person)
        press(popup, "Create account")
        press(popup, "Allow")

        expect(page).to_have_title(re.compile("code="))
        assert find_user(plain_url, app, page.title()) == person["preferred_username"]
