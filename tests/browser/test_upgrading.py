"""Pages that stay open while their site is restarted or upgraded."""

from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from playwright.sync_api import Page, Route, expect

from deploy.local import ports
from tests.browser.test_uploading import press
from tests.support.servers.serving import FAST_SIGNUP_ENV, start
from tests.support.visitors.browsing import PASSWORD, OpenBrowser

pytestmark = [pytest.mark.browser, pytest.mark.slow]

NOTICE = "The site was updated"
READ_VERSION = "document.forms.act.elements.version.value"


class Site:
    """A site that can restart as another version, on the same data and port."""

    def __init__(self, folder: Path, data: Path) -> None:
        self._folder, self._port = folder, ports.find_free()
        self.url = f"http://127.0.0.1:{self._port}"
        self.running = ExitStack()
        self.restart("1", copy_of=data)

    def restart(self, version: str, copy_of: Path | None = None) -> None:
        self.running.close()
        (self._folder / f"version_{version}.py").write_text(
            f"from {FAST_SIGNUP_ENV['DJANGO_SETTINGS_MODULE']} import *\n"
            f"SITE_VERSION = {version!r}\n"
        )
        environment = FAST_SIGNUP_ENV | {
            "PYTHONPATH": str(self._folder),
            "DJANGO_SETTINGS_MODULE": f"version_{version}",
        }
        server = start("serve", self._folder, port=self._port, copy_of=copy_of, **environment)
        self.running.enter_context(server)


@pytest.fixture
def own_site(tmp_path: Path, empty_data: Path) -> Iterator[Site]:
    """Name it before `open_browser`, so that the pages close before their site stops."""
    site = Site(tmp_path, empty_data)
    with site.running:
        yield site


def open_tab(page: Page, path: str) -> Page:
    tab = page.context.new_page()
    tab.goto(path)
    return tab


def test_open_pages_keep_their_texts_through_an_upgrade(
    own_site: Site, open_browser: OpenBrowser
) -> None:
    alice, bob = (open_browser(base_url=own_site.url).register() for _ in range(2))
    stranger = open_browser(base_url=own_site.url).page
    home, tweet = alice.page, alice.post("Teh bread")
    old_version = home.evaluate(READ_VERSION)
    edit = open_tab(home, tweet.locator("a.when").get_attribute("href"))
    edit.locator(".main-tweet details.menu:has(a[href$='/edit']) > summary").click()
    edit.locator(".main-tweet a[href$='/edit']").click()
    edit.locator("dialog textarea[name=content]").fill("The bread")
    profile = open_tab(home, "/settings/profile")
    profile.locator("[name=bio]").fill("I bake")
    profile.locator("[name=bio]").blur()
    schedule = open_tab(home, "/compose")
    schedule.locator("main textarea[name=content]").fill("Later")
    press(schedule, "Save draft")
    schedule.get_by_role("link", name="Schedule", exact=True).click()
    schedule.locator("[name=time]").fill("2031-03-03T10:17")
    schedule.locator("[name=zone]").select_option("Asia/Tokyo")
    chat = open_tab(home, f"/messages/@{bob.username}")
    chat.locator("#chat-box textarea").fill("Are you there?")
    home.get_by_label("What is happening?").fill("Half a thought")
    home.get_by_label("What is happening?").blur()
    stranger.goto("/login")
    stranger.get_by_label("E-mail").fill(bob.username)
    stranger.get_by_label("Password").fill(PASSWORD)

    own_site.restart("2")

    expect(home.locator("#act [name=version]")).not_to_have_value(old_version, timeout=60_000)
    expect(home.get_by_label("What is happening?")).to_have_value("Half a thought")

    warnings: list[str] = []
    chat.on("dialog", lambda dialog: (warnings.append(dialog.type), dialog.accept()))
    chat.locator("#chat-box textarea").press("Enter")
    expect(chat.locator("article.bubble")).to_have_count(1)
    expect(chat.locator("article.bubble")).to_contain_text("Are you there?")
    assert warnings == []

    edit.locator("dialog").get_by_role("button", name="Save").click()
    expect(edit.get_by_role("alert")).to_contain_text(NOTICE)
    expect(edit.locator("main textarea[name=content]")).to_have_value("The bread")

    assert profile.evaluate(READ_VERSION) == old_version
    profile.get_by_role("button", name="Save").click()
    expect(profile.get_by_role("alert")).to_contain_text(NOTICE)
    expect(profile.locator("[name=bio]")).to_have_value("I bake")

    schedule.get_by_role("button", name="Schedule", exact=True).click()
    expect(schedule.get_by_role("alert")).to_contain_text(NOTICE)
    expect(schedule.locator("[name=time]")).to_have_value("2031-03-03T10:17")
    expect(schedule.locator("[name=zone]")).to_have_value("Asia/Tokyo")

    stranger.get_by_label("Password").press("Enter")
    expect(stranger.get_by_role("alert")).to_contain_text(NOTICE)
    expect(stranger.get_by_label("E-mail")).to_have_value(bob.username)
    expect(stranger.get_by_label("Password")).to_be_empty()
    alice.problems.clear()  # the browser reports refused connections and requests


def test_a_page_works_on_after_a_restart(own_site: Site, open_browser: OpenBrowser) -> None:
    alice = open_browser(base_url=own_site.url).register()
    alice.page.goto("/home")
    alice.page.evaluate("window.isSamePage = true")

    own_site.restart("1")

    alice.post("Still here")
    assert alice.page.evaluate("window.isSamePage")
    alice.problems.clear()  # the browser reports refused connections


def test_a_page_that_stays_outdated_reloads_only_once(open_browser: OpenBrowser) -> None:
    """A server of another version responds to the ticket."""
    alice = open_browser().register()
    page, loads = alice.page, []

    def refuse(route: Route) -> None:
        route.continue_(headers=route.request.headers | {"x-page-version": "other"})

    page.route("/ticket", refuse)
    page.route_web_socket("**/live", lambda socket: socket.close())  # the page needs a new ticket
    page.on("load", loads.append)
    page.goto("/home")

    # The third ticket of a page follows the first by more than a second.
    page.wait_for_function(
        """() => performance.getEntriesByType("navigation")[0].type === "reload"
            && performance.getEntriesByName(`${location.origin}/ticket`).length >= 3"""
    )
    assert len(loads) == 2
    alice.problems.clear()  # the browser reports refused requests
