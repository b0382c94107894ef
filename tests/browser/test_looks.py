"""Layout and text as the browser draws them."""

import pytest
from playwright.sync_api import Locator, expect

from tests.support.visitors.browsing import OpenBrowser

pytestmark = [pytest.mark.browser, pytest.mark.slow]

OVERFLOW = "element => element.scrollWidth - element.clientWidth"
# The side of its box at which each line of a text stands.
SIDES = """element => {
  const range = new Range(), box = element.getBoundingClientRect();
  range.selectNodeContents(element);
  const lines = Map.groupBy([...range.getClientRects()].filter(it => it.width), it => it.top);
  const isLeft = it => it.left < box.left + 2;
  return [...lines.values()].map(line => line.some(isLeft) ? "left" : "right");
}"""


def style(element: Locator, name: str) -> str:
    return str(element.evaluate("(it, name) => getComputedStyle(it)[name]", name))


def edges(elements: Locator, name: str) -> list[float]:
    script = "(all, name) => all.map(it => it.getBoundingClientRect()[name])"
    return list(elements.evaluate_all(script, name))


@pytest.mark.demo
def test_a_wide_page_keeps_its_shape(open_browser: OpenBrowser) -> None:
    page = open_browser().page
    page.goto("/explore")
    expect(page.get_by_role("searchbox")).to_have_count(1)
    assert len(set(edges(page.locator(".act.like > .i"), "left"))) == 1

    button = page.get_by_role("link", name="Create account")
    colour = style(button, "backgroundColor")
    button.hover()
    assert style(button, "backgroundColor") == colour

    page.locator(".trend b").first.evaluate("it => it.append('W'.repeat(58))")
    assert page.locator("aside.more").evaluate(OVERFLOW) == 0

    page.emulate_media(forced_colors="active")
    link = page.locator(".side nav a").first
    assert style(link.locator(".i"), "backgroundColor") == style(link, "color")

    page.emulate_media(media="print")
    assert edges(page.locator("main"), "width") == edges(page.locator("body"), "width")


@pytest.mark.demo
def test_the_side_column_waits_for_no_request(open_browser: OpenBrowser) -> None:
    page = open_browser().page
    page.route("**/sidebar", lambda route: route.fulfill(status=204))

    for address in ("/explore", "/about"):
        page.goto(address)
        expect(page.get_by_role("region", name="Trends")).to_be_visible()


@pytest.mark.demo
def test_everything_is_in_reach_on_a_phone(open_browser: OpenBrowser) -> None:
    visitor = open_browser(viewport={"width": 360, "height": 740})
    page = visitor.page
    page.goto("/@bob")
    for name in ("Microblog", "Create account"):
        expect(page.get_by_role("link", name=name)).to_be_in_viewport()

    visitor.become("alice").page.goto("/tags/bread")
    page.evaluate("scrollTo(0, document.body.scrollHeight)")
    [bar], [post] = (edges(page.locator(name), "top") for name in (".side", ".side .compose"))
    assert max(edges(page.locator(".actions"), "bottom")) <= post < bar

    page.context.new_cdp_session(page).send("Page.setFontSizes", {"fontSizes": {"standard": 24}})
    for address in ("/home", "/explore", "/@bob"):
        page.goto(address)
        assert page.locator("html").evaluate(OVERFLOW) == 0, address
        assert max(edges(page.locator(".side nav a"), "right")) <= 360


def test_a_copied_tweet_has_whole_links(open_browser: OpenBrowser) -> None:
    text = "Read https://www.example.com/news/2026/12/23/a-long-story-about-nothing/ today"
    content = open_browser().register().post(text).locator(".content")

    content.select_text()

    assert content.evaluate("() => String(getSelection())") == text


def test_each_paragraph_has_its_own_direction(open_browser: OpenBrowser) -> None:
    visitor = open_browser().register()
    tweet = visitor.post("\n".join([f"@{visitor.username} מה שלומך?", "Fine", "שלום"]))
    sides = ["right", "left", "right"]
    assert tweet.locator(".content").evaluate(SIDES) == sides

    visitor.page.goto(f"/compose?quote={tweet.get_attribute('data-id')}")
    assert visitor.page.locator(".quoted .content").evaluate(SIDES) == sides


@pytest.mark.demo
@pytest.mark.long
def test_a_phone_has_the_further_pages_under_more(open_browser: OpenBrowser) -> None:
    page = open_browser(viewport={"width": 360, "height": 740}).log_in("alice").page
    bar = page.get_by_role("navigation", name="Main")
    expect(bar.get_by_role("link")).to_have_count(5)
    for name in ("Home", "Explore", "Post", "Notifications", "Messages"):
        expect(bar.get_by_role("link", name=name)).to_be_in_viewport(ratio=1)
    expect(bar.get_by_role("link", name="Lists")).to_have_count(0)

    bar.locator("summary").click()

    for name in ("Profile", "Groups", "Lists", "Bookmarks", "Drafts", "Settings", "Help", "About"):
        expect(bar.get_by_role("link", name=name)).to_be_in_viewport(ratio=1)
    bar.get_by_role("button", name="Log out").click()
    expect(bar.get_by_role("link", name="Log in")).to_be_visible()
