"""A form is tapped again while the network is slow."""

import pytest
from playwright.sync_api import Page, Route, expect

from tests.browser.test_moderation import enter_admin
from tests.support.visitors.browsing import OpenBrowser

pytestmark = [pytest.mark.browser, pytest.mark.long]

# Playwright cannot act on a page whose navigation is pending, so the page taps by itself. It asks
# for /tapped afterwards.
TAP_TWICE = """button => {
  addEventListener("beforeunload", () => setTimeout(() => {
    button.click();
    setTimeout(() => fetch("/tapped"), 200);
  }), { once: true });
  setTimeout(() => button.click());
}"""


def count_posts(page: Page, button: str, path: str) -> int:
    """Taps the button, and again before the next page arrives. Counts the POSTs to `path`."""
    held: list[Route] = []
    posted_urls: list[str] = []
    page.on("request", lambda request: request.method == "POST" and posted_urls.append(request.url))
    page.route(
        "**/*",
        lambda route: (
            held.append(route) if route.request.is_navigation_request() else route.fallback()
        ),
    )
    page.route("**/tapped", lambda route: route.fulfill(status=204))
    with page.expect_request("**/tapped"):
        page.locator(button).evaluate(TAP_TWICE)
    with page.expect_event("load"):
        held[-1].continue_()
    return sum(url.endswith(path) for url in posted_urls)


@pytest.mark.demo
def test_the_admin_sends_a_form_once(open_browser: OpenBrowser) -> None:
    visitor, path = open_browser(), "/admin/accounts/invitation/add/"
    visitor.page.goto(path)
    with visitor.page.expect_event("load"):
        enter_admin(visitor)

    assert count_posts(visitor.page, "[name=_save]", path) == 1
    expect(visitor.page.get_by_text("Send this link")).to_be_visible()


@pytest.mark.parametrize(
    ("path", "label"), [("/lists", "Name of a new list"), ("/settings/filters", "Word, phrase")]
)
def test_the_site_sends_a_form_once(open_browser: OpenBrowser, path: str, label: str) -> None:
    page = open_browser().register().page
    page.goto(path)
    page.get_by_label(label).fill("Choir")

    assert count_posts(page, f"form.form[action='{path}'] button.button", path) == 1
    expect(page.get_by_role("main")).to_contain_text("Choir")
