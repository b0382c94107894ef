"""The README's pictures: `make pictures` copies them to docs/pictures."""

from pathlib import Path

import pytest

from tests.support.visitors.browsing import OpenBrowser

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.long]

SIZES = {"phone": (360, 740), "thread": (1280, 960), "home": (1280, 960)}


@pytest.mark.parametrize("name", SIZES)
def test_the_readme_shows_the_product(open_browser: OpenBrowser, shots: Path, name: str) -> None:
    width, height = SIZES[name]
    theme = "dark" if name == "thread" else "light"
    alice = open_browser(
        viewport={"width": width, "height": height}, color_scheme=theme, locale="en-US"
    )
    page = alice.log_in("alice").page
    if name == "thread":
        page.goto("/explore?q=smallest+change")
        page.locator("article.tweet a.when").first.click()
    if name == "phone":
        page.goto("/g/sunday-ride")
    page.mouse.move(0, 0)  # nothing is hovered
    page.wait_for_load_state("networkidle")

    page.screenshot(path=shots / f"{name}.jpg", type="jpeg", quality=70)

    assert (shots / f"{name}.jpg").stat().st_size > 10_000
