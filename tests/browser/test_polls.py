"""Polls between two open pages."""

import pytest
from playwright.sync_api import expect

from tests.support.visitors.browsing import OpenBrowser

pytestmark = [pytest.mark.browser, pytest.mark.slow, pytest.mark.long]

LIVE = 30_000  # milliseconds


@pytest.mark.parametrize("has_scripts", [True, False])
@pytest.mark.parametrize("is_multiple", [True, False])
def test_a_vote_shows_results_and_reaches_the_author(
    open_browser: OpenBrowser, has_scripts: bool, is_multiple: bool
) -> None:
    alice, bob = open_browser().register(), open_browser(java_script_enabled=has_scripts).register()
    alice.page.goto("/home")
    form = alice.page.locator("form.composer")
    form.locator("[name=content]").fill("What do you drink?")
    form.get_by_title("Poll").click()
    form.get_by_label("Option 1").fill("Tea")
    form.get_by_label("Option 2").fill("Coffee")
    form.get_by_label("Allow several choices").set_checked(is_multiple)
    alice.page.reload()
    expect(form.get_by_label("Option 2")).to_have_value("Coffee")
    form.get_by_role("button", name="Post", exact=True).click()
    expect(alice.page.locator("div.poll b")).to_have_text(["0%", "0%"], timeout=LIVE)
    expect(form.get_by_label("Option 2")).to_have_value("")

    bob.page.goto(f"/@{alice.username}")
    bob.page.locator("div.poll").get_by_text("Coffee").click()
    if is_multiple:
        bob.page.get_by_role("button", name="Vote").click()

    for visitor in (bob, alice):
        expect(visitor.page.locator("div.poll b")).to_have_text(["0%", "100%"], timeout=LIVE)
