"""Members of two real sites find each other and talk, on phones."""

import json
import re
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Page, expect

from deploy.local.conditions import wait_until
from tests.browser.conftest import watch_errors
from tests.browser.test_push import GRANT, SUPPLY_SUBSCRIPTION
from tests.support.factories import PASSWORD
from tests.support.features.push import Device
from tests.support.samples.media import photo
from tests.support.servers.certificates import Authority
from tests.support.servers.loopback_sites import Site
from tests.support.servers.two_sites import MODERATOR, OurSite, two_sites
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import OpenBrowser, Visitor

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.long]

PHONE = {"width": 390, "height": 740}
WAIT_SECONDS = 60


class Member:
    def __init__(self, open_phone: OpenBrowser, site: OurSite, shots: Path) -> None:
        self.visitor = open_phone(site).sign_up()
        self.page, self._shots = self.visitor.page, shots
        self.handle = f"@{self.visitor.username}@{site.host}"

    def search(self, query: str) -> None:
        self.page.goto("/explore")
        self.page.get_by_role("main").get_by_label("Search posts and people").fill(query)
        with self.page.expect_navigation():
            self.page.keyboard.press("Enter")

    def reply(self, text: str) -> None:
        self.page.get_by_label("Post your reply").fill(text)
        self.page.locator("#reply").get_by_role("button", name="Reply", exact=True).click()
        expect(self.visitor.tweet(text)).to_be_visible()

    def send(self, text: str) -> None:
        self.page.get_by_label("Message", exact=True).fill(text)
        self.page.get_by_role("button", name="Send", exact=True).click()
        expect(self.page.locator("#message-list")).to_contain_text(text)

    def look(self, name: str) -> None:
        examine(self.visitor, self._shots / f"two-sites-{name}")
        self.page.set_viewport_size(PHONE)


@pytest.fixture
def sites(tmp_path: Path, empty_data: Path, peer_authority: Authority) -> Iterator[list[OurSite]]:
    with two_sites(tmp_path, empty_data, peer_authority) as sites:
        yield sites


@pytest.fixture
def open_phone(sites, browser, chromium) -> Iterator[OpenBrowser]:
    """Opens browsers. The test fails if one logs an error, or contacts another host."""
    problems: list[str] = []

    def open_phone(site: OurSite) -> Visitor:
        def check(url: str) -> None:
            if urlsplit(url).netloc not in (site.host, ""):
                problems.append(f"a page of {site.host} has contacted {url}")

        context = phones.new_context(
            base_url=site.url,
            viewport=PHONE,
            ignore_https_errors=True,
            permissions=["notifications"],
        )
        context.on("request", lambda request: check(request.url))
        page = context.new_page()
        page.on("websocket", lambda socket: check(socket.url))
        watch_errors(page, problems)
        return Visitor(page, problems)

    # Without this flag, Chromium refuses a service worker from the test authority's sites.
    flags = [*chromium["args"], "--ignore-certificate-errors"]
    with browser.browser_type.launch(**chromium | {"args": flags}) as phones:
        yield open_phone
    assert problems == []


def open_when_it_has(page: Page, path: str, text: str) -> None:
    wait_until(lambda: text in page.request.get(path).text(), WAIT_SECONDS)
    page.goto(path)


def press(page: Page, name: str | re.Pattern[str]) -> None:
    with page.expect_navigation():
        page.get_by_role("button", name=name, exact=True).click()


def open_admin(open_phone: OpenBrowser, site: OurSite) -> Page:
    site.add_moderator()
    page = open_phone(site).page
    page.goto("/admin/")
    page.get_by_label("Username or e-mail address").fill(MODERATOR)
    page.get_by_label("Password").fill(PASSWORD)
    press(page, "Log in")
    expect(page).to_have_url(f"{site.url}/admin/")
    return page


def test_members_of_two_sites_talk(sites, open_phone, peer_authority, shots) -> None:
    here, there = sites
    alice, dora = Member(open_phone, here, shots), Member(open_phone, there, shots)
    path = dora.visitor.post("Who rows?").locator("a.when").get_attribute("href")

    alice.search(f"@nobody@{there.host}")
    expect(alice.page.get_by_text("No person or post arrived")).to_be_visible()
    alice.look("nobody")
    find_and_follow(alice, dora)
    see_a_picture_arrive(alice, dora)
    with Site(peer_authority) as push_service:
        reply_and_get_a_push(alice, dora, there.url + path, push_service)
        exchange_messages(alice, dora)
    report(alice, dora, open_admin(open_phone, there))
    suspend_and_lift(alice, dora, open_admin(open_phone, here), there.ip)


def find_and_follow(alice: Member, dora: Member) -> None:
    alice.search(dora.handle)
    alice.page.get_by_role("button", name=f"Follow {dora.handle}").click()
    expect(alice.page.get_by_role("button", name=f"Unfollow {dora.handle}")).to_be_visible()
    alice.look("found")


def see_a_picture_arrive(alice: Member, dora: Member) -> None:
    alice.page.goto("/home")
    file = {"name": "boat.jpg", "mimeType": "image/jpeg", "buffer": photo()}
    dora.page.get_by_label("What is happening?").click()
    dora.page.locator(".composer [type=file]").first.set_input_files(file)
    dora.visitor.post("My new boat")

    alice.page.get_by_role("button", name="new post").click()
    picture = alice.visitor.tweet("My new boat").locator(".gallery img")
    picture.scroll_into_view_if_needed()
    expect(picture).not_to_have_js_property("naturalWidth", 0)
    alice.look("home")


def reply_and_get_a_push(alice: Member, dora: Member, url: str, push_service: Site) -> None:
    device = Device(f"{push_service.url}/alice")
    alice.page.add_init_script(GRANT + SUPPLY_SUBSCRIPTION % json.dumps(device.subscription))
    alice.page.goto("/settings/notifications")
    alice.page.get_by_role("button", name="Turn on").click()
    expect(alice.page.get_by_text("This device gets push notifications")).to_be_visible()

    alice.search(url)
    expect(alice.page.get_by_text("Open the original post")).to_have_attribute("href", url)
    alice.reply("I do, on Sundays")
    open_when_it_has(dora.page, "/notifications", "I do, on Sundays")
    dora.look("notifications")
    with dora.page.expect_navigation():
        dora.visitor.tweet("I do, on Sundays").locator("a.when").click()
    dora.reply("Come along")

    wait_until(lambda: push_service.received, WAIT_SECONDS)
    push = device.decrypt(push_service.received[0])
    assert push["title"] == f"{dora.handle} replied to you"
    alice.page.goto(push["url"])
    expect(alice.page.locator("#focus")).to_contain_text("Come along")
    alice.look("thread")


def exchange_messages(alice: Member, dora: Member) -> None:
    alice.page.goto(f"/{dora.handle}")
    with alice.page.expect_navigation():
        alice.page.get_by_role("link", name="Message", exact=True).click()
    alice.send("At nine?")
    open_when_it_has(dora.page, "/messages", "At nine?")
    with dora.page.expect_navigation():
        dora.page.get_by_role("link", name="At nine?").click()
    dora.send("Buy my oars first")
    expect(alice.page.locator("#message-list")).to_contain_text("Buy my oars first")
    alice.look("chat")


def report(alice: Member, dora: Member, their_admin: Page) -> None:
    page = alice.page
    page.get_by_label("Options of this chat").click()
    page.get_by_role("link", name=f"Report {dora.handle}").click()
    page.get_by_role("radio", name="Spam").check()
    page.get_by_label("Anything else?").fill("She sells oars")
    page.get_by_label("Also send this report").check()
    alice.look("report")
    page.get_by_role("button", name="Send report").click()
    expect(page.get_by_text("The moderators have your report")).to_be_visible()

    open_when_it_has(their_admin, "/admin/moderation/case/", dora.visitor.username)
    their_admin.get_by_role("link", name=dora.visitor.username).first.click()
    expect(their_admin.get_by_text("She sells oars").first).to_be_visible()


def suspend_and_lift(alice: Member, dora: Member, admin: Page, domain: str) -> None:
    admin.goto("/admin/federation/domainrule/add/")
    admin.locator("[name=domain]").fill(domain)
    admin.get_by_label("Severity").select_option("suspend")
    press(admin, "Save")
    expect(admin.get_by_text("This suspends 1 follow")).to_be_visible()
    press(admin, "Save")
    wait_until(lambda: "My new boat" not in alice.page.request.get("/home").text(), WAIT_SECONDS)

    admin.locator("#result_list").get_by_role("link", name=domain).click()
    admin.get_by_role("button", name="Delete").click()
    press(admin, re.compile("Yes"))
    open_when_it_has(alice.page, "/home", "My new boat")
    dora.visitor.post("Back on the water")
    open_when_it_has(alice.page, "/home", "Back on the water")
