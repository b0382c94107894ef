"""The admin looks like the site, and its first page draws the last weeks."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Page, expect

from tests.support.visitors.browsing import OpenBrowser

pytestmark = [pytest.mark.browser, pytest.mark.demo]

LOOK = """(element) => {
  const style = getComputedStyle(element);
  return [style.backgroundColor, style.color, style.borderRadius, style.fontSize, style.fontFamily];
}"""
OVERFLOW = "document.documentElement.scrollWidth - innerWidth"


def enter_admin(page: Page) -> None:
    page.goto("/admin/")
    page.get_by_role("button", name="Continue as @alice").click()
    expect(page.get_by_role("heading", name="People")).to_be_visible()


@pytest.mark.parametrize("theme", ["light", "dark"])
def test_a_form_has_the_sites_button_and_field(open_browser: OpenBrowser, theme: str) -> None:
    page = open_browser(color_scheme=theme).become("alice").page
    page.goto("/settings/apps/token")
    button = page.get_by_role("button", name="Make the token").evaluate(LOOK)
    field = page.locator("#name").evaluate(LOOK)
    enter_admin(page)

    page.goto("/admin/accounts/invitation/add/")

    assert page.locator("[name=_save]").evaluate(LOOK) == button
    assert page.locator("[name=note]").evaluate(LOOK) == field


def test_the_first_page_loads_its_charts(open_browser: OpenBrowser) -> None:
    page = open_browser(viewport={"width": 320, "height": 800}).become("alice").page
    enter_admin(page)

    expect(page.locator("#activity rect")).to_have_count(24)
    page.locator("#activity summary").click()

    expect(page.locator("#activity").get_by_role("rowheader")).to_have_count(12)
    assert page.evaluate(OVERFLOW) == 0
    assert Axe().run(page, options={"preload": False}).response["violations"] == []
