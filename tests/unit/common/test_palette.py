"""Every accent becomes readable in both themes."""

import re
from itertools import product
from pathlib import Path

import pytest
from django.contrib.staticfiles import finders

from common.site.palette import DARK, LIGHT, Theme, contrast, derive_palette


@pytest.mark.parametrize(("colour", "ratio"), [("#000000", 21), ("#767676", 4.54), ("#ff0000", 4)])
def test_the_contrast_with_white_is_that_of_wcag(colour: str, ratio: float) -> None:
    assert contrast(colour, "#ffffff") == pytest.approx(ratio, abs=0.01)


@pytest.mark.parametrize("theme", [LIGHT, DARK])
def test_each_of_4096_colours_becomes_readable(theme: Theme) -> None:
    for channels in product(range(0, 256, 17), repeat=3):
        accent, on_accent, tint = derive_palette(f"#{bytes(channels).hex()}", theme)

        assert min(contrast(accent, other) for other in (on_accent, tint, theme.quiet)) >= 4.5


def test_a_colour_changes_only_where_it_must() -> None:
    assert derive_palette("#ffcc00", DARK).accent == "#ffcc00"
    assert 4.5 < contrast(derive_palette("#ffcc00", LIGHT).accent, LIGHT.paper) < 5.6


def test_the_backgrounds_are_those_of_the_stylesheet() -> None:
    styles = Path(finders.find("web/base.css")).read_text().replace("#fff;", "#ffffff;")

    assert re.findall("--paper: (.+);", styles) == [LIGHT.paper, DARK.paper, DARK.paper]
    assert re.findall("--quiet: (.+);", styles) == [LIGHT.quiet, DARK.quiet, DARK.quiet]


@pytest.mark.parametrize("sheet", ["web/base.css", "twitter_project/admin.css"])
def test_the_chosen_dark_theme_equals_that_of_the_device(sheet: str) -> None:
    styles = Path(finders.find(sheet)).read_text()

    light, chosen, automatic = re.findall(r"color-scheme: \w+;([^}]+)}", styles)

    assert chosen == automatic
    assert re.findall(r"(--[\w-]+):", chosen) == re.findall(r"(--[\w-]+):", light)
