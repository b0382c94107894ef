"""A chat works on an old phone, and looks like a messenger."""

import re
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Route, expect

from tests.browser.test_chats import (
    DESKTOP,
    IS_ON_TOP,
    PHONE,
    SEND,
    allow,
    box,
    open_menu,
    said,
    say,
    send,
    url_of,
)
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import OpenBrowser, Visitor
from tests.support.visitors.intercepting import intercept

pytestmark = [pytest.mark.browser, pytest.mark.slow, pytest.mark.long]

TOUCH = {"viewport": PHONE, "has_touch": True, "is_mobile": True}


@pytest.fixture
def alice(open_browser: OpenBrowser) -> Visitor:
    return open_browser(**TOUCH, permissions=["clipboard-read", "clipboard-write"]).register()


@pytest.fixture
def bob(open_browser: OpenBrowser) -> Visitor:
    return open_browser().register()


def height_of(element: Locator) -> float:
    return element.evaluate("element => element.offsetHeight")


def misspell_popover(route: Route) -> None:
    response = route.fetch()
    route.fulfill(response=response, body=response.text().replace("popover", "unknown"))


@pytest.mark.parametrize("viewport", [PHONE, DESKTOP], ids=["phone", "desktop"])
@pytest.mark.parametrize("has_scripts", [True, False], ids=["scripts", "no scripts"])
def test_menus_open_on_a_press_without_popovers(
    open_browser: OpenBrowser, bob: Visitor, has_scripts: bool, viewport: dict[str, int]
) -> None:
    alice = open_browser(
        viewport=viewport, has_touch=True, java_script_enabled=has_scripts
    ).register()
    page = alice.page
    send(bob, alice, "Hello")
    page.route(re.compile(r"/messages/@|/messages\..*css"), misspell_popover)
    page.goto(url_of(bob))
    expect(page.get_by_text("Hide chat")).to_be_hidden()
    expect(page.get_by_text("Report message")).to_be_hidden()

    open_menu(page, "Hello").get_by_role("button", name="Like").tap()
    expect(page.get_by_role("link", name="Likes 1")).to_be_visible()
    page.get_by_label("Options of this chat").tap()
    page.get_by_role("button", name="Mute chat").tap()

    expect(page.get_by_label("This chat is muted")).to_be_visible()
    allow(alice, "WebSocket")  # Chromium keeps a rewritten page from connecting to loopback


def test_messages_come_and_go_without_abort_signal_timeout(alice: Visitor, bob: Visitor) -> None:
    alice.page.add_init_script("delete AbortSignal.timeout")
    alice.page.goto(url_of(bob))

    say(alice.page, "hello")
    alice.page.get_by_role("button", name="Send", exact=True).tap()
    expect(said(alice.page)).to_have_text(["hello"])
    send(bob, alice, "hello to you")

    expect(said(alice.page)).to_have_text(["hello", "hello to you"])


def test_a_request_without_a_response_is_given_up(alice: Visitor, bob: Visitor) -> None:
    page = alice.page
    page.clock.install()
    page.goto(url_of(bob))
    intercept(page, SEND, lambda route: None)
    box(page).fill("hello")
    with page.expect_request(SEND):
        page.get_by_role("button", name="Send", exact=True).tap()

    page.clock.fast_forward(15_000)

    expect(page.locator("#outbox")).to_contain_text("No connection")
    allow(alice, "ERR_")


def test_the_field_fits_a_typed_a_restored_and_a_sent_text(alice: Visitor, bob: Visitor) -> None:
    page = alice.page
    page.goto(url_of(bob))
    one_line = height_of(box(page))

    box(page).fill("one\ntwo\nthree")
    three_lines = height_of(box(page))
    assert three_lines > 2 * one_line
    page.reload()
    expect(box(page)).to_have_js_property("offsetHeight", three_lines)
    box(page).press("Control+Enter")

    expect(box(page)).to_have_js_property("offsetHeight", one_line)


def test_the_text_of_a_message_is_copied_from_its_menu(
    alice: Visitor, bob: Visitor, shots: Path
) -> None:
    page, text = alice.page, 'The "gate" code is <4711>\nSee you & Tom'
    send(bob, alice, text)
    page.goto(url_of(bob))
    summary = page.get_by_label("Options of this message")
    expect(summary).to_have_css("opacity", "1")

    open_menu(page, "gate").get_by_role("button", name="Copy text").tap()

    expect(page.get_by_text("Text copied")).to_be_visible()
    expect(summary).to_be_focused()
    assert page.evaluate("navigator.clipboard.readText()") == text
    summary.tap()
    examine(alice, shots / "message-menu")


def test_send_is_a_round_button_that_leaves_room_for_the_field(
    alice: Visitor, bob: Visitor
) -> None:
    alice.page.goto(url_of(bob))

    button = alice.page.get_by_role("button", name="Send", exact=True).bounding_box()

    assert button["width"] == button["height"] == 44
    assert box(alice.page).bounding_box()["width"] > 260


@pytest.mark.parametrize("width", [PHONE["width"], 700, DESKTOP["width"]])
def test_every_menu_is_in_reach_and_as_high_as_its_items(
    open_browser: OpenBrowser, bob: Visitor, width: int
) -> None:
    alice = open_browser(viewport={"width": width, "height": 600}).register()
    page = alice.page
    send(bob, alice, "Hi.", "Their long one. " * 20)
    send(alice, bob, "My long one. " * 20, "Ok.")
    page.goto(url_of(bob))
    box(page).fill("A draft\nthat makes\nthe list\nshorter")

    for text in ("Hi.", "Their long", "My long", "Ok."):
        menu = open_menu(page, text)
        expect(menu.get_by_role("button", name="Copy text")).to_be_in_viewport(ratio=1)
        items = menu.locator("> *").all()
        for item in items:
            expect(item).to_be_in_viewport(ratio=0.99)
            assert item.evaluate(IS_ON_TOP)
        assert height_of(menu) < 60 * len(items)
        page.keyboard.press("Escape")
