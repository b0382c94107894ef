"""The navigation, the floating Post button, and the sizes that a finger needs."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.test_chats import PHONE
from tests.browser.test_looks import OVERFLOW, edges, style
from tests.support.visitors.browsing import OpenBrowser

pytestmark = [pytest.mark.browser, pytest.mark.slow]

TOUCH = {"viewport": PHONE, "has_touch": True, "is_mobile": True}
# iOS zooms into these fields.
SMALL_FIELDS = """() => [...document.querySelectorAll("input, select, textarea")]
  .filter(it => !/hidden|checkbox|radio|file|submit|button|range/.test(it.type))
  .filter(it => !it.closest(".composer") && parseFloat(getComputedStyle(it).fontSize) < 16)
  .map(it => it.outerHTML)"""
SCROLL = """async top => {
  scrollBy(0, top);
  await new Promise(done => addEventListener("scroll", done, {once: true}));
}"""


@pytest.mark.parametrize("width", [320, 390])
def test_a_phones_navigation_has_labels(open_browser: OpenBrowser, width: int) -> None:
    page = open_browser(viewport={"width": width, "height": 740}).register().page
    page.goto("/home")
    labels = page.locator(".side nav > a:not(.compose) > span, .side summary > span")
    house = page.locator(".side .i.home")
    filled = style(house, "maskImage")

    expect(labels).to_have_text(["Home", "Explore", "Notifications", "Messages", "More"])
    assert min(edges(labels, "width")) > 20
    lefts, rights = edges(labels, "left"), edges(labels, "right")
    assert all(right < left for right, left in zip(rights, [*lefts[1:], width], strict=True))
    page.goto("/explore")
    assert style(house, "maskImage") != filled


@pytest.mark.parametrize(("width", "height"), [(390, 56), (1280, 0)])
def test_a_token_has_the_navigations_height(
    open_browser: OpenBrowser, width: int, height: int
) -> None:
    page = open_browser(viewport={"width": width, "height": 740}).page
    page.goto("/help")
    main = page.locator("main")

    main.evaluate("it => it.style.marginTop = 'var(--navigation-height, 1px)'")

    assert style(main, "marginTop") == f"{height}px"
    assert edges(page.locator(".side"), "height") == [height or 740]


def test_the_name_of_notifications_has_the_number(open_browser: OpenBrowser) -> None:
    reader, writer = open_browser().register(), open_browser().register()
    reader.page.goto("/home")

    writer.post(f"Hello @{reader.username}")

    expect(reader.page.get_by_role("link", name="Notifications 1 unread")).to_be_visible()


@pytest.mark.demo
def test_a_tweets_buttons_fit_a_finger(open_browser: OpenBrowser) -> None:
    page = open_browser(**TOUCH | {"viewport": {"width": 820, "height": 1180}}).page
    page.goto("/tags/bread")
    buttons = page.locator(".act")

    assert min(edges(buttons, "width") + edges(buttons, "height")) >= 44
    assert set(edges(buttons.locator(".i"), "width")) == {20}


@pytest.mark.demo
def test_the_floating_button_gives_way_to_reading(open_browser: OpenBrowser) -> None:
    page = open_browser(viewport=PHONE).become("alice").page
    button = page.locator(".side .compose")
    page.goto("/explore")
    with page.expect_response(re.compile("floating_button")):
        page.evaluate(SCROLL, 50)
    page.evaluate("url => import(url).then(() => {})", find_module(page, "floating_button"))

    page.evaluate(SCROLL, 200)
    expect(button).to_have_css("opacity", "0")
    page.evaluate(SCROLL, -50)
    expect(button).to_have_css("opacity", "1")
    page.evaluate(SCROLL, 200)
    button.focus()
    expect(button).to_have_css("opacity", "1")

    for path in (page.locator("a.when").first.get_attribute("href"), "/help", "/help/reading"):
        page.goto(path)
        expect(button).to_be_hidden()


def find_module(page: Page, name: str) -> str:
    script = "name => performance.getEntries().find(it => it.name.includes(name))?.name"
    return str(page.wait_for_function(script, arg=name).json_value())


def test_only_urls_are_underlined(open_browser: OpenBrowser) -> None:
    visitor = open_browser().register()
    tweet = visitor.post(f"@{visitor.username} #snow https://example.com/tags/")
    visitor.page.mouse.move(0, 0)

    looks = [
        (style(link, "textDecorationLine"), style(link, "fontWeight"))
        for link in tweet.locator(".content a").all()
    ]

    assert looks == [("none", "600"), ("none", "600"), ("underline", "400")]


def test_buttons_and_links_of_the_frame_are_spaced(open_browser: OpenBrowser) -> None:
    page = open_browser().page
    page.goto("/help")
    buttons = page.locator(".side .button")
    rows = edges(page.locator(".more footer a"), "top")

    assert edges(buttons, "top")[1] - edges(buttons, "bottom")[0] >= 8
    assert rows.count(rows[-1]) == 3


@pytest.mark.demo
def test_no_field_makes_an_iphone_zoom(open_browser: OpenBrowser) -> None:
    page = open_browser(**TOUCH).become("alice").page
    page.goto("/admin/")
    page.get_by_role("button", name="Continue as @alice").click()
    expect(page.get_by_role("heading", name="People")).to_be_visible()
    paths = ["/admin/accounts/user/", "/admin/accounts/invitation/add/", "/settings/filters"]

    for path in paths:
        page.goto(path)
        assert page.evaluate(SMALL_FIELDS) == [], path

    page.goto("/docs")
    page.get_by_role("button", name="Authorize").first.click()
    expect(page.locator(".modal-ux input").first).to_be_visible()
    assert page.evaluate(SMALL_FIELDS) == []


def test_the_api_page_links_its_schema_where_its_script_fails(open_browser: OpenBrowser) -> None:
    page = open_browser().page
    page.route(re.compile(r"\.js$"), lambda route: route.fulfill(content_type="text/javascript"))

    page.goto("/docs")

    expect(page.get_by_role("link", name="OpenAPI schema")).to_be_visible()


@pytest.mark.parametrize("has_scripts", [True, False])
def test_a_file_field_has_one_button(open_browser: OpenBrowser, has_scripts: bool) -> None:
    page = open_browser(java_script_enabled=has_scripts).register().page
    page.route(  # older browsers do not know this media feature
        re.compile(r"\.css"),
        lambda route: route.fulfill(
            content_type="text/css", body=route.fetch().text().replace("(scripting", "(x")
        ),
    )

    page.goto("/settings/data")

    expect(page.locator(".chooser > span")).to_be_visible(visible=has_scripts)
    expect(page.locator(".chooser > input")).to_have_css("opacity", "0" if has_scripts else "1")


def test_the_admin_has_the_sites_header(open_browser: OpenBrowser) -> None:
    page = open_browser(viewport=PHONE).page

    page.goto("/admin/login/")

    expect(page.locator("#site-name img")).to_be_visible()
    expect(page.locator("#header")).to_have_css("background-color", "rgb(255, 255, 255)")
    assert page.locator("html").evaluate(OVERFLOW) == 0


def test_a_tap_on_text_opens_the_thread_at_once(open_browser: OpenBrowser) -> None:
    visitor = open_browser(**TOUCH).register()
    text = visitor.post("Tap me").locator(".content")
    visitor.page.evaluate("""() => {
      window.setTimeout = () => {};
      // Safari's clicks do not tell a finger from a mouse.
      addEventListener("click", it => Object.defineProperty(it, "pointerType", {}), true);
    }""")

    text.tap()

    expect(visitor.page.locator("#focus")).to_be_visible()
