"""The files that a page loads, and the links that it prefetches."""

from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Locator, Page, expect

from deploy.local.conditions import wait_until
from tests.support.visitors.browsing import OpenBrowser, Visitor, post_form

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow]

MAX_BLOCKING_FILES = 4
PAGES = ["/home", "/explore", "/@alice", "/notifications", "/drafts", "/messages/@alice"]
LIST_FILES = "performance.getEntriesByType('resource').map((file) => file.toJSON())"
NEXT_FRAME = "new Promise((done) => requestAnimationFrame(() => setTimeout(done, 0, true)))"


@pytest.fixture
def carol(open_browser: OpenBrowser) -> Visitor:
    return open_browser().register()


@pytest.mark.parametrize("path", PAGES)
def test_few_files_block_the_first_paint(carol: Visitor, path: str) -> None:
    carol.page.goto(path)

    files = carol.page.evaluate(LIST_FILES)

    blocking = [file["name"] for file in files if file["renderBlockingStatus"] == "blocking"]
    assert 0 < len(blocking) <= MAX_BLOCKING_FILES, blocking


@pytest.mark.parametrize("path", ["/home", "/explore", "/messages/@alice"])
def test_a_page_preloads_exactly_the_modules_that_it_imports(carol: Visitor, path: str) -> None:
    page = carol.page
    page.goto(path)
    tags = page.locator("script, [rel=modulepreload]")
    named = tags.evaluate_all("(tags) => tags.map((tag) => tag.src || tag.href)")

    without_preloads = page.request.get(path).text().replace('rel="modulepreload"', "")
    page.route(path, lambda route: route.fulfill(body=without_preloads, content_type="text/html"))
    page.route_web_socket("**/live", lambda socket: None)  # events load more modules
    page.goto(path)

    imported = [file["name"] for file in page.evaluate(LIST_FILES) if file["name"].endswith(".js")]
    assert sorted(named) == sorted(imported)


class Prefetches:
    """Presses links, and records the status of each path that Chromium prefetches."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.statuses: dict[str, str] = {}
        session = page.context.new_cdp_session(page)
        session.on("Preload.prefetchStatusUpdated", self._record)
        session.send("Preload.enable")

    def _record(self, event: dict[str, str]) -> None:
        self.statuses[urlsplit(event["prefetchUrl"]).path] = event["status"]

    def hold(self, link: Locator) -> None:
        link.hover()
        names = f"{LIST_FILES}.map((file) => file.name).join()"
        wait_until(lambda: "/prefetch.js" in self.page.evaluate(names))
        self.page.evaluate("import('/static/web/prefetch.js')")  # waits until it has run
        self.page.mouse.down()
        self.page.evaluate(NEXT_FRAME)

    def hold_until_ready(self, link: Locator) -> str:
        path = link.get_attribute("href") or ""
        self.hold(link)
        wait_until(lambda: self.page.evaluate(NEXT_FRAME) and self.statuses.get(path) == "Ready")
        return path

    def release_elsewhere(self) -> None:
        self.page.mouse.move(1, 1, steps=3)
        self.page.mouse.up()


@pytest.mark.parametrize("link", ["a.when", "a.name", "a[href^='/tags/']"])
def test_a_pressed_link_opens_from_its_prefetch(carol: Visitor, link: str) -> None:
    page, tweet = carol.page, carol.post("Fresh #bread")

    path = Prefetches(page).hold_until_ready(tweet.locator(link))
    page.mouse.up()

    page.wait_for_url(path)
    delivery = page.evaluate("performance.getEntriesByType('navigation')[0].deliveryType")
    assert delivery == "navigational-prefetch"


@pytest.mark.parametrize("link", ["[href='/notifications']", "[href='/messages']", "a.reply"])
def test_other_links_are_not_prefetched(carol: Visitor, link: str) -> None:
    tweet, prefetches = carol.post("Hello"), Prefetches(carol.page)

    prefetches.hold(carol.page.locator(link).first)
    prefetches.release_elsewhere()

    profile = prefetches.hold_until_ready(tweet.locator("a.name"))
    assert list(prefetches.statuses) == [profile]


def test_an_abandoned_prefetch_does_not_hide_a_later_write(carol: Visitor) -> None:
    page, profile = carol.page, carol.post("Hello").locator("a.name")
    prefetches = Prefetches(page)
    path = prefetches.hold_until_ready(profile)
    prefetches.release_elsewhere()
    post_form(page, "/compose", form={"content": "From another tab"})

    profile.click()

    page.wait_for_url(path)
    expect(carol.tweet("From another tab")).to_be_visible()
