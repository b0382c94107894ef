"""Both themes have their colours, also in browsers without the newer colour functions."""

import re

import pytest
from playwright.sync_api import Page, Route

from common.site.palette import DARK, LIGHT, derive_palette
from tests.browser.test_looks import style
from tests.support.visitors.browsing import OpenBrowser

pytestmark = [pytest.mark.browser, pytest.mark.slow]

WHITE, NIGHT = "rgb(255, 255, 255)", "rgb(18, 22, 27)"
YELLOW = "#ffcc00"
# The device's theme, the member's choice, the medium, and whether the page is then dark.
THEMES = [
    ("light", "auto", "screen", False),
    ("dark", "auto", "screen", True),
    ("dark", "light", "screen", False),
    ("light", "dark", "screen", True),
    ("dark", "auto", "print", False),
    ("dark", "dark", "print", False),
]


def misspell_functions(route: Route) -> None:
    response = route.fetch()
    route.fulfill(response=response, body=re.sub("light-dark|color-mix", "x", response.text()))


def open_in_old_browser(open_browser: OpenBrowser, path: str) -> Page:
    page = open_browser().page
    page.route(re.compile(r"\.css"), misspell_functions)
    page.goto(path)
    return page


def set_theme(page: Page, device: str, choice: str, medium: str) -> None:
    page.emulate_media(color_scheme=device, media=medium, reduced_motion="reduce")
    page.evaluate("choice => document.documentElement.dataset.theme = choice", choice)


def format_rgb(colour: str) -> str:
    return f"rgb{tuple(bytes.fromhex(colour[1:]))}"


@pytest.mark.parametrize("path", ["/login", "/admin/login/"])
def test_a_page_has_the_colours_of_its_theme(open_browser: OpenBrowser, path: str) -> None:
    page = open_in_old_browser(open_browser, path)

    for *theme, is_dark in THEMES:
        set_theme(page, *theme)

        field = page.locator("[type=password]")
        assert style(field, "backgroundColor") == (NIGHT if is_dark else WHITE), theme
        assert style(field, "borderTopWidth") == "1px", theme
        assert style(field, "colorScheme") == ("dark" if is_dark else "light"), theme


def test_the_title_bar_hides_the_text_below_it(open_browser: OpenBrowser) -> None:
    page = open_in_old_browser(open_browser, "/help")

    assert style(page.locator(".bar"), "backgroundColor") == WHITE


def test_the_sites_accent_follows_the_theme(open_browser: OpenBrowser) -> None:
    page = open_in_old_browser(open_browser, "/login")
    page.add_style_tag(url=f"/about/site.css?accent={YELLOW[1:]}")
    button = page.get_by_role("main").get_by_role("button", name="Log in", exact=True)

    for *theme, is_dark in THEMES:
        set_theme(page, *theme)

        palette = derive_palette(YELLOW, DARK if is_dark else LIGHT)
        assert style(button, "backgroundColor") == format_rgb(palette.accent), theme
        assert style(button, "color") == format_rgb(palette.on_accent), theme
