"""A menu is a sheet on a phone, and gives the keyboard's focus back to its button."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.browser.test_chats import PHONE
from tests.browser.test_looks import edges
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import OpenBrowser

pytestmark = [pytest.mark.browser, pytest.mark.slow]

OPEN_MENU = "details.menu[open] > div"


def test_a_repost_returns_the_focus(open_browser: OpenBrowser) -> None:
    visitor = open_browser().register()
    tweet = visitor.post("Once more")
    visitor.page.goto(f"/@{visitor.username}")

    visitor.page.keyboard.press("j")
    visitor.page.keyboard.press("t")
    expect(tweet.get_by_role("button", name="Repost", exact=True)).to_be_focused()
    visitor.page.keyboard.press("Enter")

    expect(tweet.get_by_label("Repost or quote, 1 so far")).to_be_focused()


@pytest.mark.parametrize(
    ("item", "confirmation"),
    [
        ("Mute thread", "Thread muted"),
        ("Pin to profile", "Pinned to your profile"),
        ("Copy link", "Link copied"),
    ],
)
def test_an_item_confirms_and_returns_the_focus(
    open_browser: OpenBrowser, item: str, confirmation: str
) -> None:
    visitor = open_browser(permissions=["clipboard-write"]).register()
    tweet = visitor.post("Quiet, please")

    tweet.get_by_label("More").press("Enter")
    tweet.get_by_text(item).press("Enter")

    expect(visitor.page.locator(".toast")).to_have_text(confirmation)
    expect(tweet.get_by_label("More")).to_be_focused()


def test_a_closed_dialog_returns_the_focus(open_browser: OpenBrowser) -> None:
    visitor = open_browser().register()
    tweet = visitor.post("Keep me")
    tweet.get_by_label("More").press("Enter")
    tweet.get_by_text("Delete").press("Enter")
    expect(visitor.page.get_by_role("dialog").get_by_role("button", name="Delete")).to_be_visible()

    visitor.page.keyboard.press("Escape")

    expect(tweet.get_by_label("More")).to_be_focused()


@pytest.mark.parametrize("has_scripts", [True, False])
def test_a_phone_opens_a_sheet(open_browser: OpenBrowser, has_scripts: bool) -> None:
    visitor = open_browser(viewport=PHONE, java_script_enabled=has_scripts).register()
    page, sheet = visitor.page, visitor.page.locator(OPEN_MENU)
    tweet = visitor.post("From below")
    url = page.url

    tweet.get_by_label("More").click()

    expect(sheet.get_by_role("link").first).to_have_text("Edit")
    expect(sheet.get_by_role("separator")).to_have_count(3)
    sheet.get_by_text("Delete").click(trial=True)  # the navigation does not cover it
    assert (edges(sheet, "width"), edges(sheet, "bottom")) == ([PHONE["width"]], [PHONE["height"]])
    assert min(edges(sheet.get_by_role("link"), "height")) >= 44

    page.mouse.click(30, 30)

    expect(sheet).to_have_count(0)
    assert page.url == url


def test_a_mute_is_confirmed_without_scripts(open_browser: OpenBrowser) -> None:
    visitor = open_browser(java_script_enabled=False).register()
    tweet = visitor.post("Quiet, please")

    tweet.get_by_label("More").click()
    tweet.get_by_text("Mute thread").click()

    expect(visitor.page.locator("#messages")).to_have_text("Thread muted")


def test_an_open_menu_is_accessible(open_browser: OpenBrowser, shots: Path) -> None:
    visitor = open_browser(reduced_motion="reduce").register()

    visitor.post("For everybody").get_by_label("More").click()

    examine(visitor, shots / "tweet-menu")
