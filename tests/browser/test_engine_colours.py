"""The pages are legible in WebKit, in a WebKit without what iOS 15.8 lacks, and in Firefox."""

import pytest
from axe_playwright_python.base import AXE_SCRIPT
from selenium.webdriver import Keys

from accounts.auth import demo_password
from tests.support.engines.launching import ENGINES, Theme
from tests.support.engines.tabs import OpenTab, Tab

pytestmark = [
    pytest.mark.browser,
    pytest.mark.demo,
    # A new theme restarts the browser, so only the engine that lacks most runs both.
    pytest.mark.parametrize(
        ("engine", "theme"), [*((engine, "light") for engine in ENGINES), ("reduced", "dark")]
    ),
]

CONTRAST = """
  return axe.run({ runOnly: ["color-contrast"], preload: false }).then(({ violations }) =>
    violations.flatMap(({ nodes }) => nodes.map((node) => node.html + node.failureSummary)));"""
# An element stands out if it has a border, or a background that differs from the one behind it.
STANDS_OUT = """
  const isClear = (colour) => colour === "rgba(0, 0, 0, 0)";
  const background = (element) => {
    const colour = element && getComputedStyle(element).backgroundColor;
    return element && isClear(colour) ? background(element.parentElement) : colour;
  };
  const [element] = arguments, style = getComputedStyle(element);
  const behind = background(element.parentElement);
  const hasBorder = parseFloat(style.borderTopWidth) > 0
    && !isClear(style.borderTopColor) && style.borderTopColor !== behind;
  return hasBorder || background(element) !== behind;"""


def assert_legible(tab: Tab, theme: Theme, *selectors: str) -> None:
    """Asserts the theme, the text's contrast, and that the selectors' elements can be seen."""
    unseen = [selector for selector in selectors if not tab.run(STANDS_OUT, tab.find(selector))]
    assert unseen == []
    is_dark = tab.take_screenshot().convert("L").resize((1, 1)).tobytes()[0] < 128
    assert is_dark == (theme == "dark")
    tab.run(AXE_SCRIPT)
    assert tab.run(CONTRAST) == []


def log_in_as_admin(tab: Tab) -> None:
    tab.go("/admin/login/?next=/admin/")
    tab.type("username", "alice")
    tab.type("password", demo_password.PASSWORD + Keys.ENTER)
    tab.wait_for_page("/admin/")


def test_the_log_in_page_is_legible(open_tab: OpenTab, theme: Theme) -> None:
    tab = open_tab(theme=theme)

    tab.go("/login")

    assert_legible(tab, theme, "[name=email]", "[name=password]", "main form button.button")


def test_the_admin_is_legible(open_tab: OpenTab, theme: Theme) -> None:
    tab = open_tab(theme=theme)
    log_in_as_admin(tab)

    tab.go("/admin/accounts/user/")

    assert_legible(tab, theme, "#searchbar", "#changelist-search [type=submit]")
